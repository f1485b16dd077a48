package ties

import (
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
)

const providerFile = "WITH f (payment_id, available) AS (VALUES ('p1', 5)) "

var readsFile = regexp.MustCompile(`\bf\b`)

// A receipt with two rows of NULLs is wrong, unless its statement may have had another meaning.
func TestCompareReceipt(t *testing.T) {
	run := newRunner(t)
	for want, texts := range map[string][]string{
		"undecided": {
			"SELECT balance AS available FROM accounts WHERE available > 50",
			"SELECT count(*) FROM f WHERE EXISTS (SELECT 1 FROM accounts WHERE available < 10)",
			"SELECT count(*) FROM f WHERE EXISTS " +
				"(SELECT available FROM accounts WHERE available < 10)",
			"SELECT (SELECT available - balance FROM accounts) FROM f",
			"SELECT 1 FROM f a WHERE EXISTS (SELECT 1 FROM accounts a WHERE a.available < 9)",
			"SELECT count(*) FROM f a WHERE EXISTS (SELECT 1 FROM f b WHERE EXISTS " +
				"(SELECT 1 FROM transfers WHERE payment_id = a.payment_id))",
			"SELECT memo AS tags FROM postings WHERE tags IS NULL",
			"SELECT count(*) FROM f NATURAL JOIN transfers",
			"SELECT count(*) FROM (SELECT DISTINCT * FROM transfers)",
			"SELECT * FROM (SELECT * FROM transfers, f) s",
			"SELECT count(*) FROM (SELECT * FROM accounts EXCEPT SELECT * FROM accounts)",
			"SELECT count(*) FROM ((SELECT * FROM accounts) EXCEPT (SELECT * FROM accounts))",
			"WITH g AS (SELECT 1 FROM prices), prices AS (SELECT 1) SELECT count(*) FROM g",
		},
		"wrong": {
			"SELECT name, available FROM accounts WHERE available > 50",
			"SELECT balance AS available FROM accounts WHERE accounts.available > 50",
			"SELECT sum(available) AS available FROM accounts WHERE available > 50",
			"SELECT balance AS total FROM accounts WHERE total > 50",
			"SELECT memo AS reference FROM postings WHERE reference = 'a'",
			"SELECT count(*) FROM f JOIN transfers t ON t.payment_id = f.payment_id",
			"SELECT count(*) FROM f JOIN transfers USING (payment_id)",
			"SELECT payment_id FROM f WHERE available > 1",
			"SELECT * FROM accounts",
			"SELECT DISTINCT * FROM transfers, accounts",
			"SELECT count(*) FROM (SELECT * FROM accounts WHERE balance > 0)",
			"SELECT count(*) FROM f NATURAL JOIN currencies",
			"WITH prices AS (SELECT 1) SELECT count(*) FROM prices",
			// Release 0.8.0 gave these wrong rows, and 0.9.0 the right ones.
			"SELECT payment_id FROM f WHERE payment_id NOT IN (SELECT payment_id FROM transfers)",
			"SELECT (SELECT sum(available) FROM accounts) FROM f",
			"SELECT payment_id FROM f WHERE NOT EXISTS " +
				"(SELECT 1 FROM transfers WHERE amount > 0 AND payment_id = f.payment_id)",
		},
	} {
		for _, text := range texts {
			q := juno.Query{Text: text}
			if readsFile.MatchString(text) {
				q.Text = providerFile + text
			}
			rows, err := run(q)
			if err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			row := make([]juno.Value, len(rows.Columns()))
			r := &juno.QueryReceipt{Columns: rows.Columns(), Rows: [][]juno.Value{row, row}}
			_ = rows.Close()
			if got := outcome(CompareReceipt(run, q, r)); got != want {
				t.Errorf("%s is %s, want %s", text, got, want)
			}
		}
	}
}

func TestMeaningBelowRulesJournal(t *testing.T) {
	for text, want := range map[string]string{
		"SELECT memo AS date FROM transfers WHERE date > 'a'": "the name date",
		"SELECT sum(amount) FROM transfers WHERE date > 'a'":  "",
		postgres + "SELECT 1 << 40":                           "the dialect postgres",
	} {
		s, err := parse.Parse(text, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := newSurvey(s, true).changedMeaning(true)
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestAddedColumnsExist(t *testing.T) {
	for _, tables := range []map[string]string{addedColumns, journalColumns} {
		for table, columns := range tables {
			for column := range strings.FieldsSeq(columns) {
				if schema.Ledger(table).Column(column) < 0 {
					t.Errorf("%s has no column %s", table, column)
				}
			}
		}
	}
}

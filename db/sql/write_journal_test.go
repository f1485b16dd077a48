package sql

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
)

// The root package writes these commands without the parser: they have to be its canonical texts.
func TestInsertBecomesJournalCommand(t *testing.T) {
	const (
		transfer = "INSERT INTO transfers (source, target, amount, currency, memo, reference, " +
			"date) VALUES ('a', 'b\"', 1.50, 'USD', "
		account = "INSERT INTO accounts (name, kind, owner, floor, ceiling, currency) " +
			"VALUES ('a', "
		postings = `debit "a" 1.5 USD, credit "b\"" 1.5 USD`
	)
	for _, c := range []struct{ statement, want string }{
		{transfer + "NULL, NULL, NULL)", "Post " + postings},
		{
			transfer + "'x##CODE\n\\', 'r\"', '2026-01-31')",
			`Post ref "r\"" date 2026-01-31 memo "x\u{23}#CODE\n\\" ` + postings,
		},
		{transfer + "'', NULL, DATE '2026-01-31')", "Post date 2026-01-31 " + postings},
		{transfer + "'', NULL, CAST('2026-01-31' AS DATE))", "Post date 2026-01-31 " + postings},
		{transfer + "'', NULL, '2026-01-31 +01')", "Post date 2026-01-31 " + postings},
		{transfer + "'', '', NULL)", "error reference"},
		{transfer + "'', NULL, '2026-02-30')", "error is not a date"},
		{transfer + "'', NULL, '2026-01-31T23:00:00Z')", "error is not a date"},
		{account + "NULL, NULL, NULL, NULL, NULL)", `Open "a"`},
		{
			account + "'asset', 'ann', -5, 7.5, 'USD')",
			`Open "a" owner "ann" kind asset floor -5 USD ceiling 7.5 USD`,
		},
		{account + "NULL, NULL, 'none', NULL, 'USD')", `Open "a" floor none`},
		{account + "NULL, NULL, 0, NULL, NULL)", `Open "a" floor 0`},
		{account + "NULL, NULL, NULL, 5, NULL)", "error needs the column currency"},
		{account + "NULL, NULL, 1, NULL, 'USD floor none')", "error capital letters"},
		{account + "'asset floor none', NULL, NULL, NULL, NULL)", "error want one of asset"},
		{"INSERT INTO accounts (name, currency) VALUES ('a', 'USD')", "error without min, max"},
		{`CALL /* x */ Open "a" -- it's` + "\n;", `Open "a"`},
		{`CALL Open "a"; Open "b"`, "error syntax error near"},
	} {
		w, err := ParseWrite(c.statement, nil)
		if cause, refused := strings.CutPrefix(c.want, "error "); refused {
			if err == nil || !strings.Contains(err.Error(), cause) {
				t.Errorf("%s: got %v, want %q", c.statement, err, cause)
			}
			continue
		}
		if err != nil || len(w.Texts) != 1 || w.Texts[0] != c.want {
			t.Errorf("%s: got %+v, %v, want %s", c.statement, w, err, c.want)
			continue
		}
		parsed, failed := journal.Parse(c.want)
		if failed != nil || parsed.String() != c.want ||
			juno.CommandLanguage(c.want) != juno.LanguageJournal {
			t.Errorf("%s is not canonical: %v", c.want, failed)
		}
	}
}

func TestInsertTakesEveryKind(t *testing.T) {
	for kind := journal.Asset; kind <= journal.Expense; kind++ {
		_, err := ParseWrite("INSERT INTO accounts (name, kind) VALUES ('a', ?)",
			juno.Args(juno.TextValue(kind.String())))
		if err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

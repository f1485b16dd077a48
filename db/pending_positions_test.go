package db

import (
	"slices"
	"strings"
	"testing"

	"juno"
	sqlquery "juno/internal/query"
)

// positionQueries have $t for a table, and $second for what orders the rows of one entry.
const positionQueries = `SELECT log_index FROM $t ORDER BY log_index
SELECT log_index FROM $t ORDER BY log_index DESC LIMIT 30
SELECT log_index FROM $t ORDER BY 1 NULLS FIRST
SELECT log_index FROM $t ORDER BY 1 DESC NULLS LAST LIMIT 3
SELECT log_index, $second FROM $t ORDER BY log_index, $second
SELECT log_index, $second FROM $t ORDER BY log_index DESC, $second DESC
SELECT log_index, $second FROM $t ORDER BY log_index DESC, $second
SELECT log_index, $second FROM $t WHERE log_index IS NULL ORDER BY log_index, $second
SELECT DISTINCT log_index FROM $t ORDER BY log_index DESC
SELECT DISTINCT log_index, $second FROM $t ORDER BY 2, 1
SELECT log_index, $second, count(*) FROM $t GROUP BY log_index, $second ORDER BY 1, 2
SELECT count(*), count(log_index), min(log_index), max(log_index) FROM $t
SELECT max(log_index) FROM $t
SELECT min(log_index) FROM $t
SELECT count(*) FROM $t WHERE log_index IS NULL
SELECT count(*) FROM $t WHERE log_index IS NOT NULL
SELECT count(*) FROM $t WHERE log_index > 5
SELECT count(*) FROM $t WHERE log_index = last_index() + 1
SELECT count(*) FROM $t WHERE log_index IS NULL OR log_index = 4 OR log_index = 6
SELECT count(*) FROM $t WHERE log_index NOT IN (4, 6)
SELECT count(*) FROM log WHERE log_index + 0 NOT IN (SELECT log_index FROM $t)
SELECT count(*) FROM $t a JOIN $t b USING (log_index)
SELECT count(*), count(b.log_index) FROM $t a FULL JOIN $t b ON a.log_index = b.log_index
SELECT count(*) FROM log a LEFT JOIN $t b USING (log_index) WHERE b.log_index IS NULL
SELECT b.log_index FROM log a LEFT JOIN $t b USING (log_index) ORDER BY 1 DESC
SELECT log_index, rank() OVER (ORDER BY log_index DESC) FROM $t ORDER BY 1, 2`

// TestPendingPositionsAreNull: a table with uncommitted rows answers as a copy of it does, of which
// the planner knows no key and no order.
func TestPendingPositionsAreNull(t *testing.T) {
	_, e := exampleBooks(t)
	const two = `tag "k" "v" debit "assets:bank" 2 USD, credit "tax" 1 USD, credit "equity" 1 USD`
	w := sqlquery.Writes{Client: "alice", Steps: stepsOf("Group { Post "+two+"; Post "+two+" }",
		"Post "+two, `Open "new"`, "Group { Post "+two+"; Post "+two+" }",
		payment(`ref "last"`, "assets:bank", "new", 7))}
	ask := func(dialect, text string) string {
		answer, _ := answerOf(t, e, w.Attach(juno.Query{Text: text, Dialect: dialect}))
		if strings.HasPrefix(answer, "error") {
			t.Errorf("%s: %s", text, answer)
		}
		return answer
	}
	for table, second := range map[string]string{
		"transfers": "op", "postings": "op", "operations": "op", "journal": "entry",
		"journal_tags": "entry", "accounts_history": "name", "diffs": "item",
		"entry_references": "reference",
	} {
		texts := slices.Collect(strings.Lines(positionQueries))
		switch table {
		case "transfers":
			texts = append(texts,
				"SELECT count(*) FROM $t WHERE source = 'assets:bank' OR target = 'tax'",
				"SELECT count(*) FROM $t WHERE transfer_id = (last_index() + 1)::text || '.0'")
			fallthrough
		case "postings", "journal":
			texts = append(texts, "SELECT committed_at FROM $t ORDER BY 1 DESC",
				"SELECT count(*) FROM $t WHERE committed_at IS NULL",
				"SELECT count(*) FROM $t WHERE committed_at > '2000-01-01T00:00:00.000Z'")
		}
		for _, dialect := range []string{juno.DialectJuno, juno.DialectPostgres} {
			for _, text := range texts {
				text = strings.ReplaceAll(text, "$second", second)
				got := ask(dialect, strings.ReplaceAll(text, "$t", table))
				want := ask(dialect, "WITH c AS (SELECT * FROM "+table+" UNION ALL SELECT * FROM "+
					table+" WHERE FALSE LIMIT 999) "+strings.ReplaceAll(text, "$t", "c"))
				if got != want {
					t.Errorf("%s, %s: %s\n got %q\nwant %q", table, dialect, text, got, want)
				}
			}
		}
	}
	const newest = "SELECT reference, log_index, transfer_id, committed_at, as_of FROM transfers " +
		"ORDER BY log_index DESC LIMIT 1"
	for _, dialect := range []string{juno.DialectJuno, juno.DialectPostgres} {
		if got := ask(dialect, newest); got != "last|||||\n" {
			t.Errorf("%s: the newest transfer: %q", dialect, got)
		}
		if got := ask(dialect, "EXPLAIN "+newest); !strings.Contains(got, "backward") {
			t.Errorf("%s: all transfers are sorted:\n%s", dialect, got)
		}
	}
}

package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// positionQueries have $t for a table, and $second for what orders the rows of one entry.
const positionQueries = `SELECT log_index FROM $t ORDER BY log_index
SELECT log_index FROM $t ORDER BY log_index DESC LIMIT 30
SELECT log_index FROM $t ORDER BY 1 NULLS FIRST
SELECT log_index FROM $t ORDER BY 1 DESC NULLS LAST LIMIT 3
SELECT log_index, $second FROM $t ORDER BY log_index, $second
SELECT log_index, $second FROM $t ORDER BY log_index DESC, $second DESC
SELECT log_index, $second FROM $t ORDER BY log_index DESC, $second
SELECT DISTINCT log_index FROM $t ORDER BY log_index DESC
SELECT DISTINCT log_index, $second FROM $t ORDER BY 2, 1
SELECT log_index, $second, count(*) FROM $t GROUP BY log_index, $second ORDER BY 1, 2
SELECT count(*), count(log_index), min(log_index) < max(log_index) FROM $t
SELECT min(log_index) FROM $t
SELECT count(*) FROM $t WHERE log_index > 5
SELECT count(*) FROM $t WHERE log_index NOT IN (4, 6)
SELECT count(*) FROM $t a JOIN $t b USING (log_index)
SELECT count(*), count(b.log_index) FROM $t a FULL JOIN $t b ON a.log_index = b.log_index
SELECT count(*) FROM journal WHERE log_index + 0 NOT IN (SELECT log_index FROM $t)
SELECT count(*) FROM journal a LEFT JOIN $t b USING (log_index) WHERE b.log_index IS NULL
SELECT b.log_index FROM journal a LEFT JOIN $t b USING (log_index) ORDER BY 1 DESC
SELECT log_index FROM $t a FULL JOIN journal b USING (log_index) ORDER BY 1
WITH c AS (SELECT log_index i FROM $t) SELECT i FROM c JOIN journal ON i = log_index ORDER BY 1
SELECT $second FROM $t WHERE log_index = (SELECT max(log_index) FROM $t) ORDER BY 1
SELECT log_index FROM $t UNION SELECT log_index FROM journal ORDER BY 1 DESC
SELECT log_index FROM $t INTERSECT SELECT log_index FROM journal ORDER BY 1
SELECT log_index, count(*) FROM $t GROUP BY ROLLUP (log_index) ORDER BY 1
SELECT lag(log_index) OVER (ORDER BY log_index) FROM $t ORDER BY log_index, 1
SELECT log_index, rank() OVER (ORDER BY log_index DESC) FROM $t ORDER BY 1, 2`

var bothDialects = []string{juno.DialectJuno, juno.DialectPostgres}

// TestProvisionalPositions: every clause treats uncommitted rows as it does after their commit.
func TestProvisionalPositions(t *testing.T) {
	testenv.Slow(t)
	const two = `tag "k" "v" debit "plain" 2 USD, credit "income" 1 USD, credit "income" 1 USD`
	w := sqlquery.Writes{Steps: stepsOf("Group { Post "+two+"; Post "+two+" }",
		"Post "+two, `Open "new"`, "Group { Post "+two+"; Post "+two+" }",
		payment(`ref "last"`, "plain", "new", 7))}
	var queries []string
	for table, second := range map[string]string{
		"transfers": "op", "postings": "op", "operations": "op", "journal": "entry",
		"journal_tags": "entry", "accounts_history": "name", "diffs": "item",
		"entry_references": "reference",
	} {
		texts := strings.NewReplacer("$second", second, "$t", table).Replace(positionQueries)
		for _, dialect := range bothDialects {
			for text := range strings.Lines(texts) {
				r := sqlquery.Request{Query: juno.Query{Text: text}}
				r.Set(sqlquery.Settings{Dialect: dialect})
				queries = append(queries, r.Text)
			}
		}
	}
	if !newRehearsal(t, randomBooks(1, 5)).commitWrites(w, queries) {
		t.Fatal("refused")
	}
}

// outputCases read $t, which has the committed transfer a at index $i, and b and c after it. An
// answer has ; after each row.
const outputCases = `SELECT reference FROM transfers WHERE log_index IS NULL => b;c;
SELECT reference FROM $t WHERE log_index IS NULL => b;c;
SELECT reference FROM $t WHERE log_index IS NOT NULL => a;
SELECT max(log_index) - $i FROM transfers WHERE log_index IS NOT NULL => 0;
SELECT reference FROM transfers WHERE log_index IS NULL OR log_index = $i ORDER BY 1 => a;b;c;
SELECT log_index::text, as_of::text FROM transfers WHERE reference = 'b' => |;
SELECT fixed(log_index - $i, 0), fixed(amount, 1) FROM $t => 0|1.0;|2.0;|3.0;
SELECT log_index - $i FROM $t EXCEPT SELECT 7 => $refused
SELECT log_index::text FROM $t INTERSECT SELECT log_index::text FROM journal => $refused
SELECT n FROM $t, unnest(ARRAY[log_index - $i]) u(n) => $refused
WITH RECURSIVE r(n) AS (SELECT max(log_index) FROM $t UNION SELECT n - 2 FROM r WHERE n > 3) ` +
	`SELECT n FROM r => $refused
WITH RECURSIVE r(n) AS (SELECT $i::bigint UNION SELECT log_index FROM r JOIN transfers ` +
	`ON log_index = n + 1) SELECT n - $i FROM r => 0;;;
SELECT count(*) FROM (SELECT log_index - $i FROM $t EXCEPT SELECT 0) s => 2;
SELECT reference FROM $t, unnest(ARRAY[log_index - $i]) u(n) WHERE n = 1 => b;
SELECT n FROM $t, unnest(ARRAY[amount]) u(n) => 1;2;3;
SELECT count(*) FROM transfers WHERE transfer_id = ($i + 1)::text || '.0' => 0;
SELECT count(DISTINCT transfer_id), count(DISTINCT payment_id) FROM $t => 3|3;
SELECT reference, log_index - $i FROM $t ORDER BY 2 DESC => c|;b|;a|0;
SELECT r, n FROM (SELECT reference r, log_index - $i n FROM $t) s WHERE n <> 1 => a|0;c|;
SELECT DISTINCT (log_index - $i)::text FROM $t ORDER BY 1 DESC => ;;0;
SELECT log_index - $i FROM $t UNION SELECT log_index - $i FROM $t ORDER BY 1 => 0;;;
SELECT n - $i FROM (SELECT log_index n FROM $t UNION ALL SELECT $i + 1) s => 0;;;1;
SELECT min(log_index) - $i, max(log_index) FROM $t => 0|;
SELECT sum(log_index), sum(log_index - $i) FILTER (WHERE reference = 'a') FROM $t => |0;
SELECT sum(log_index - $i) OVER (ORDER BY log_index) FROM $t => 0;;;
SELECT array_agg(log_index - $i ORDER BY log_index) FROM $t => {0,NULL,NULL};
SELECT coalesce(log_index, $i - 1) - $i FROM $t => 0;-1;-1;
SELECT coalesce(max(log_index), 0) - $i FROM $t => ;
SELECT CASE WHEN log_index > $i THEN amount ELSE 0 END FROM $t => 0;2;3;
SELECT (SELECT log_index - $i FROM journal WHERE reference = t.reference) FROM $t => 0;;;
SELECT n FROM $t, LATERAL (SELECT log_index - $i n) s WHERE n < 2 => 0;;
SELECT log_index - $i, count(*) FROM $t GROUP BY ROLLUP (1) ORDER BY 2, 1 => 0|1;|1;|1;|3;
WITH RECURSIVE r(a, b, n) AS (SELECT max(log_index), 7::bigint, 1 FROM $t ` +
	`UNION ALL SELECT b, a, n + 1 FROM r WHERE n < 3 AND a > 0) SELECT b + 0 FROM r => 7;;7;
SELECT reference FROM transfers WHERE committed_at < now() => b;c;
SELECT reference FROM transfers WHERE committed_at <= now() => b;c;
SELECT reference FROM $t WHERE committed_at > now() => a;`

// TestProvisionalPositionsInResults: no result shows a provisional index. The transaction began
// before all committed entries.
func TestProvisionalPositionsInResults(t *testing.T) {
	d := randomBooks(1, 0)
	at := d.text("%s", payment(`ref "a"`, "plain", "income", 1)).Index
	e := newRehearsal(t, d).engine
	w := sqlquery.Writes{Client: "alice", Steps: stepsOf(
		payment(`ref "b"`, "plain", "income", 2), payment(`ref "c"`, "plain", "income", 3))}
	cases := strings.ReplaceAll(outputCases, "$t",
		"(SELECT * FROM transfers WHERE log_index >= $i) t")
	cases = strings.ReplaceAll(cases, "$i", fmt.Sprint(at))
	cases = strings.ReplaceAll(cases, "$refused", "error: "+
		"a result is computed from log indexes that are not known before COMMIT "+
		"(run the query before the transaction's first write, or after COMMIT)")
	for _, dialect := range bothDialects {
		ask := func(text string) string {
			r := sqlquery.Request{Query: juno.Query{Text: text}, Writes: &w}
			r.Set(sqlquery.Settings{Dialect: dialect, TransactionTime: "2001-01-01T00:00:00Z"})
			answer, _ := answerOf(t, e, r.Encode())
			return strings.ReplaceAll(answer, "|\n", ";")
		}
		for line := range strings.SplitSeq(cases, "\n") {
			text, want, _ := strings.Cut(line, " => ")
			if got := ask(text); got != want {
				t.Errorf("%s: %s\n got %s\nwant %s", dialect, text, got, want)
			}
		}
		for clause, want := range map[string]string{
			"ORDER BY log_index DESC LIMIT 1": "backward", "WHERE log_index IS NULL": "log_index>",
		} {
			got := ask("EXPLAIN SELECT * FROM transfers " + clause)
			if !strings.Contains(got, want) {
				t.Errorf("%s: %s reads all transfers:\n%s", dialect, clause, got)
			}
		}
	}
}

func TestJoinWithEvidenceWarns(t *testing.T) {
	_, e := exampleBooks(t)
	for table, want := range map[string]int{
		"commands USING (log_index)": 1, "log USING (log_index)": 1,
		"journal USING (log_index, entry)": 0,
	} {
		q := juno.Query{Text: "SELECT 1 FROM transfers JOIN " + table}
		rows, err := e.Query(t.Context(), attach(q, "alice", `Open "new"`))
		if err != nil {
			t.Fatal(err)
		}
		if got := rows.(sqlquery.Warned).Warnings(); len(got) != want {
			t.Errorf("%s: %q, want %d warnings", table, got, want)
		}
		rows.Close()
	}
}

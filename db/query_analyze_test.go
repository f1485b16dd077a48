package db

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

var measuredTime = regexp.MustCompile(` time=\d+\.\d{3} ms`)

// analyze returns the lines of EXPLAIN ANALYZE without their times, or its error.
func (w *world) analyze(ctx context.Context, text string) string {
	plan, err := w.askOnce(ctx, juno.Query{Text: "EXPLAIN ANALYZE " + text})
	return fmt.Sprint(measuredTime.ReplaceAllString(plan, ""), err)
}

func TestAnalyzeCountsEachStep(t *testing.T) {
	w := newWorld(t, 0, 0)
	const ten = "(SELECT value AS n FROM generate_series(1, 10))"
	for _, c := range []struct {
		text, step  string
		rows, loops int
	}{
		{"SELECT 1", "SCAN CONSTANT ROW", 1, 1},
		{"SELECT * FROM log WHERE log_index <= 7", "SCAN log (log_index<=)", 7, 1},
		{"SELECT n % 3 FROM TEN GROUP BY 1 HAVING count(*) = 3", "GROUP", 2, 1},
		{"SELECT DISTINCT n % 4 FROM TEN", "DISTINCT", 4, 1},
		{"SELECT n FROM TEN ORDER BY -n", "SORT", 10, 1},
		{"SELECT n FROM TEN ORDER BY -n LIMIT 2", "SORT", 2, 1},
		{"SELECT sum(n) OVER () FROM TEN", "WINDOW", 10, 1},
		{"SELECT n FROM TEN EXCEPT SELECT 3", "EXCEPT", 9, 1},
		{"SELECT 1 FROM TEN a JOIN TEN b ON a.n * 2 = b.n + 0", "HASH JOIN", 5, 10},
		{"SELECT 1 FROM TEN a FULL JOIN TEN b ON a.n * 2 = b.n", "FULL JOIN", 15, 1},
		{"SELECT term FROM TEN LEFT JOIN log ON log_index = n", "SCAN log (log_index=)", 10, 10},
		{"SELECT (SELECT n WHERE n > 6) FROM TEN", "CORRELATED SUBQUERY", 4, 10},
		{"WITH t AS TEN SELECT 1 FROM t a, t b", "MATERIALIZE", 10, 1},
		{
			"WITH c(n) AS (SELECT 1 UNION SELECT n + 1 FROM c WHERE n < 6) SELECT n FROM c",
			"RECURSIVE UNION", 6, 1,
		},
	} {
		plan := w.analyze(t.Context(), strings.ReplaceAll(c.text, "TEN", ten))
		want := fmt.Sprintf("%s (actual rows=%d loops=%d)", c.step, c.rows, c.loops)
		if !strings.Contains(plan, want) {
			t.Errorf("%s: want %s in\n%s", c.text, want, plan)
		}
	}
	for options, want := range map[string]error{
		"ANALYZE": juno.ErrLocal, "(VERBOSE, ANALYZE true)": juno.ErrLocal, "(ANALYZE off)": nil,
	} {
		q := juno.Query{Text: "EXPLAIN " + options + " SELECT 1", Shared: true}
		if _, err := w.askOnce(t.Context(), q); !errors.Is(err, want) {
			t.Errorf("%s for a quorum: %v, want %v", q.Text, err, want)
		}
	}
}

func TestAnalyzeCountsNoHiddenRow(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(testenv.Size(t, 1, 6)) {
		a, b := newWorld(t, seed, 0), newWorld(t, seed, 1)
		for _, text := range probes(t, a, b) {
			count, err := a.askOnce(a.reader(t, false),
				juno.Query{Text: "SELECT count(*) FROM (" + text + ")"})
			count, _, _ = strings.Cut(count, "|")
			x, y := a.analyze(a.reader(t, false), text), b.analyze(b.reader(t, false), text)
			counted := err == nil && strings.HasSuffix(x, "<nil>")
			if x != y || counted && !strings.Contains(x, "RESULT (actual rows="+count+" ") {
				t.Fatalf("seed %d: %s has %s rows\n%s\n%s", seed, text, count, x, y)
			}
		}
	}
}

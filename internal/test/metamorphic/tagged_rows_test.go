package metamorphic

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestTaggedRows requires that a row with tags is the same payment as its Post, in every front end
// with SQL. The earlier releases that run the drawn scripts lack the column.
func TestTaggedRows(t *testing.T) {
	testenv.Slow(t)
	const insert = "INSERT INTO transfers (source, target, amount, currency, reference, tags) " +
		`VALUES ('x', 'y', 1, 'XXX', '%s', '{"order": "%d"}') ON CONFLICT DO NOTHING`
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.create()
		must(runGo(w, operator, []string{`Open "x" floor none`, `Open "y"`}))
		for _, f := range []front{shellFront, programFront, postgresFront} {
			must(f.run(w, operator, []string{
				fmt.Sprintf(insert, f.name, 17), fmt.Sprintf(insert, f.name, 18),
			}))
			must(runHTTP(w, operator, []string{fmt.Sprintf(
				`Post ref %q tag "order" "17" debit "x" 1 XXX, credit "y" 1 XXX`, f.name)}))
		}
		got := w.ask("SELECT value FROM journal_tags")
		if !slices.Equal(got, []string{"17", "17", "17"}) {
			sameResults.failf("three tagged payments have the tags %q", got)
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

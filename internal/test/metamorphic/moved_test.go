package metamorphic

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// TestMovedLedger requires that a row in minor units is booked once, with its tags, whatever
// happens between the loads. The earlier releases that run the drawn scripts lack the flags.
func TestMovedLedger(t *testing.T) {
	testenv.Slow(t)
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.create()
		file := "payment_id,date,source,target,amount_cents,currency,metadata\n"
		load := func(unit string) ([]byte, error) {
			return w.importFile(operator, ".csv", file, "--create", "--payments", "wallets",
				"--columns", "metadata=tags", "--unit", unit)
		}
		var want []string
		for i, event := range []func(*world, *instance){restart, loseState, scrub} {
			file += fmt.Sprintf(`pay-%d,2024-01-31,x,y,1%[1]d5,USD,"{""n"": %[1]d}"`+"\n", i)
			want = append(want, fmt.Sprintf("pay-%d 1.%[1]d5 %[1]d", i))
			must(load("minor"))
			event(w, w.nodes[0])
			if _, err := load("1"); err == nil {
				sameResults.failf("the file was accepted in a second unit")
			}
		}
		got := w.ask("SELECT concat_ws(' ', payment_id, amount, tags->>'n') FROM transfers")
		if !slices.Equal(got, want) {
			sameResults.failf("the payments are %q, want %q", got, want)
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

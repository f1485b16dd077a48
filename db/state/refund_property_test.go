package state

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"juno"
)

// A reference and a log index name each payment of a pending entry, however many captures it had
// and however it ended. Each is refunded once, in any order.
func TestEveryCaptureIsRefundableByIndex(t *testing.T) {
	type payment struct {
		reference string
		index     juno.Index
		amount    int
	}
	rapid.Check(t, func(t *rapid.T) {
		l := books(t, juno.RulesVersion())
		do := func(format string, args ...any) {
			line := fmt.Sprintf(format, args...)
			if got, want := l.scriptLine(line); !matches(got, want) {
				t.Fatalf("%s\n got %s\nwant %s", line, got, want)
			}
		}
		do(`ops> Group { Open "ann" floor none; Open "shop" owner "bob" }`)
		do(`ops> Post ref "p" pending for 9 seconds then capture ` +
			`debit "ann" 20 USD, credit "shop" 20 USD`)
		var paid []payment
		rest := 20
		for i, amount := range rapid.SliceOfN(rapid.IntRange(1, 5), 0, 3).Draw(t, "captures") {
			reference, clause := "p", ""
			if rapid.Bool().Draw(t, "named") {
				reference, clause = fmt.Sprint(i), fmt.Sprintf(`ref "%d"`, i)
			}
			do(`ops> Capture "p" %s amount %d USD keep`, clause, amount)
			paid, rest = append(paid, payment{reference, l.last, amount}), rest-amount
		}
		end := rapid.SampledFrom([]string{"open", "Void", "Capture", "due"}).Draw(t, "end")
		if end == "due" {
			do("wait 10")
			do("step Capture p")
		} else if end != "open" {
			do(`ops> %s "p"`, end)
		}
		if end == "due" || end == "Capture" {
			paid = append(paid, payment{"p", l.last, rest})
		}
		for _, p := range rapid.Permutation(paid).Draw(t, "order") {
			of := rapid.SampledFrom([]string{"", `of "ops"`}).Draw(t, "client")
			do("bob> Reverse %q %s index %d", p.reference, of, p.index)
			do("moved shop>ann %d", p.amount)
			do("bob> Reverse %q %s index %d => E-REVERSED", p.reference, of, p.index)
		}
	})
}

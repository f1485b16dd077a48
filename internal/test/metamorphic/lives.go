package metamorphic

import (
	"fmt"
	"slices"
	"strings"
)

// checkLives requires that each entry has its lines as they were written, whether it is a payment,
// a capture or a refund, and that its refunds less those that came back are what the model has.
func (w *world) checkLives() {
	if w.shortened {
		return
	}
	lines := w.ask(`SELECT reference, row_number() OVER (PARTITION BY reference
		ORDER BY op, side DESC), account, currency, iif(side = 'D', -100, 100) * amount
		FROM postings WHERE reference IS NOT NULL`)
	refunded := w.ask("SELECT reference, refunded * 100 FROM journal WHERE refunded IS NOT NULL")
	for name, e := range w.model.entries {
		if e.group || !w.model.used[name] {
			continue // no journal entry has the reference
		}
		own := func(rows []string) []string {
			return slices.DeleteFunc(slices.Clone(rows),
				func(row string) bool { return !strings.HasPrefix(row, name.reference+"|") })
		}
		var want []string
		for i, p := range e.lines {
			want = append(want,
				fmt.Sprintf("%s|%d|%s|%s|%d", name.reference, i+1, p.account, p.currency, p.amount))
		}
		if got := own(lines); want != nil && !slices.Equal(got, normalize(want)) {
			paymentLife.failf("the postings are %q, want %q", got, want)
		}
		want = []string{fmt.Sprint(name.reference, "|", e.refunded())}
		got := own(refunded)
		// An entry in several currencies has no such sum.
		if (len(got) > 0 || !e.many && !e.whole) && !slices.Equal(got, want) {
			paymentLife.failf("refunded is %q, want %q", got, want)
		}
	}
}

package db

import (
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"juno"
)

// Reads of a few entries get their results, whether or not the bits of their blocks are known yet.
func TestScatteredReadsFindEveryResult(t *testing.T) {
	w := treeWriter()
	w.text(`Open "shop"`)
	for i := range 900 {
		w.text(`Post debit "shop" %d USD, credit "bank" %[1]d USD`, i%3*1000+1)
		w.text(`Post debit "bank" 1 USD, credit "shop" 1 USD`)
	}
	l := mustOpen(t, w.options(t.TempDir()))
	for piece := range slices.Chunk(w.log.entries, 700) {
		mustApply(t, l, piece...)
		e := mustEngine(t, l)
		const rows = "SELECT log_index, status, error_code FROM commands WHERE log_index "
		all, err := outcome(t.Context(), e, juno.Query{Text: rows + "> 0"})
		want := slices.Collect(strings.Lines(all))
		if err != nil || !strings.Contains(all, "refused") {
			t.Fatalf("%.200s: %v", all, err)
		}
		for _, i := range rand.New(rand.NewSource(1)).Perm(int(l.Applied())) {
			end := min(i+1+i%4, int(l.Applied()))
			text := fmt.Sprint(rows, "BETWEEN ", i+1, " AND ", end)
			got, _ := outcome(t.Context(), e, juno.Query{Text: text})
			if !strings.HasPrefix(got, strings.Join(want[i:end], "")) {
				t.Fatalf("%q, want %q", got, want[i:end])
			}
		}
	}
}

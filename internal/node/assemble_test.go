package node

import (
	"reflect"
	"testing"
)

// The compiler accepts a part that lacks one of its functions, and the node would crash at the
// first call, which may come only with a rare fault.
func TestEveryPartGetsWhatItNeeds(t *testing.T) {
	l, err := readDirectory(newLedger(t, true), &Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, needs := range []any{l.check.checkNeeds, l.backfill.backfillNeeds, l.prover} {
		for field, value := range reflect.ValueOf(needs).Fields() {
			if value.IsZero() {
				t.Errorf("assemble does not set %T.%s", needs, field.Name)
			}
		}
	}
}

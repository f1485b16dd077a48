package postgres

import (
	"testing"

	"juno"
)

// Some rows are in the ledger, so no failure of another row may promise that nothing was applied.
func TestUnknownOutcomeComesBeforeItsCause(t *testing.T) {
	for _, cause := range []error{
		juno.ErrBusy, juno.ErrHalted, juno.ErrSigner, &juno.QueryError{Offset: -1},
	} {
		err := juno.Unanswered([]juno.Outcome{{Index: 1}, {Err: cause}})
		if got := responseTo(err).Code; got != "08007" {
			t.Errorf("%v: got %v", err, got)
		}
	}
}

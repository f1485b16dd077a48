package verify

import (
	"errors"
	"fmt"

	"juno"
)

// ErrNotApplied says that a receipt proves its entry, but not that the command was applied. The
// command was refused, or the receipt has no proven result.
var ErrNotApplied = errors.New("the receipt does not prove that the command was applied")

// RequireApplied returns an ErrNotApplied if the entry has a proven refusal, or is a command
// without a proven result. The report is then not Verified. A missing result counts as a refusal,
// because anybody can cut a refusal out of a receipt.
func (r *Report) RequireApplied() error {
	switch {
	case r.claimed != nil:
		r.unapplied = fmt.Errorf("%w: too few voters have signed its result", ErrNotApplied)
	case r.Result == nil && r.Command != nil:
		r.unapplied = fmt.Errorf("%w: it has no result", ErrNotApplied)
	case r.Result != nil && r.Result.Status != juno.StatusOK:
		r.unapplied = fmt.Errorf("%w: it was refused with %s", ErrNotApplied, r.Result.Code)
	}
	return r.unapplied
}

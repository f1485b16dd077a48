package known

import (
	"errors"

	"juno"
)

// check is the value of Finding.Check in the findings of this package.
const check = "known"

// Finding converts outcome, the result of Evidence.Check, to a finding. found describes what
// the evidence has instead of the wanted hash. An undecided finding has 0 Items, by which
// IsUndecided recognizes it.
func Finding(want juno.Pos, found string, outcome error) juno.Finding {
	f := juno.Finding{Check: check, From: want.Index, To: want.Index + 1, Items: 1, OK: true}
	switch {
	case errors.Is(outcome, ErrUndecided):
		f.Items = 0
		f.Fail(want.Index, want.Hash.String(), found, outcome.Error())
	case outcome != nil:
		f.Fail(want.Index, want.Hash.String(), found, "this is not the history that you know")
	}
	return f
}

// IsUndecided reports whether a check has failed because it had no hash to compare.
func IsUndecided(f *juno.Finding) bool { return f.Check == check && !f.OK && f.Items == 0 }

// Undecided returns an ErrUndecided if some checks have failed, and all of those are undecided.
// Otherwise it returns nil.
func Undecided(all []juno.Finding) (first error) {
	for i := range all {
		switch f := &all[i]; {
		case f.OK:
		case !IsUndecided(f):
			return nil
		case first == nil:
			first = undecidedError(f.Detail)
		}
	}
	return first
}

// undecidedError is an ErrUndecided whose text is the detail of a finding.
type undecidedError string

// Error implements error.
func (e undecidedError) Error() string { return string(e) }

// Unwrap returns ErrUndecided.
func (undecidedError) Unwrap() error { return ErrUndecided }

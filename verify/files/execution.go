package files

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/audit"
	"juno/verify"
)

// errUnconfirmed says that the comparison of state/ has not met all recorded state hashes: it did
// not run, or not to the end, or one of them is wrong. The audit then executes the log itself, and
// says what is wrong. So only a ledger that is in order is executed once.
var errUnconfirmed = errors.New("the state hashes are not confirmed")

// execution makes the finding audit.CheckState of the replay that state/ is compared with. Its
// methods do nothing if it is nil.
type execution struct {
	base     juno.Index // the entry after which it begins
	recorded []audit.RecordedState
	held     juno.Pos // the last entry of the audit
	place    int      // of the finding
	// reached has the positions and state hashes that the replay has reported.
	reached map[juno.Index]standing
}

type standing struct {
	pos   juno.Pos
	state juno.Hash
}

// newExecution stands in for the replay of an audit.
func newExecution(o *audit.Options) *execution {
	return &execution{
		base: o.StateAt.Index, recorded: slices.Clone(o.Recorded),
		reached: make(map[juno.Index]standing),
	}
}

// audited notes the findings of the audit, and how far it has come.
func (x *execution) audited(findings []juno.Finding, held juno.Pos) {
	if x == nil {
		return
	}
	x.place, x.held = len(findings), held
	x.recorded = slices.DeleteFunc(x.recorded, func(r audit.RecordedState) bool {
		return r.Index < x.base || r.Index > held.Index
	})
}

// Stops implements optional.WatchedLog.
func (x *execution) Stops() []juno.Index {
	if x == nil {
		return nil
	}
	stops := map[juno.Index]bool{x.held.Index: true}
	for _, r := range x.recorded {
		stops[r.Index] = true
	}
	return slices.Sorted(maps.Keys(stops))
}

// Reached implements optional.WatchedLog.
func (x *execution) Reached(pos juno.Pos, state juno.Hash) {
	x.reached[pos.Index] = standing{pos, state}
}

// conclude adds the finding to a verdict, or returns errUnconfirmed.
func (x *execution) conclude(v *verify.Verdict) error {
	if x == nil {
		return nil
	}
	// The replay reads the files again, so it must end at the entry that the audit ended at.
	end, ended := x.reached[x.held.Index]
	if !ended || end.pos != x.held {
		return errUnconfirmed
	}
	for _, r := range x.recorded {
		if got, met := x.reached[r.Index]; !met || got.state != r.Hash {
			return errUnconfirmed
		}
	}
	f := juno.Finding{
		Check: audit.CheckState, From: x.base + 1, To: x.held.Index + 1,
		Items: uint64(x.held.Index - x.base), OK: true,
	}
	if f.Items > 0 {
		f.Detail = fmt.Sprintf("the state hash at the end is %s", end.state)
	}
	v.Findings = slices.Insert(v.Findings, x.place, f)
	return nil
}

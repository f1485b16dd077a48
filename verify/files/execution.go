package files

import (
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/db/audit"
)

// execution avoids executing the log twice. The audit would execute it to check the state hashes,
// and Options.CompareState executes it to compare the result with state/. So the audit skips its
// replay, and an execution observes the other one (see directory.compare) as a
// db.ReplayObserver.
//
// It records the state hashes at the snapshots, at the checkpoint certificates and at the last
// entry. concludeExecution then makes the finding audit.CheckState from them.
type execution struct {
	directory *directory
	options   audit.Options // the options of an audit that would execute the log itself
	findingAt int           // where the finding belongs in Verdict.Findings
	logBytes  int64         // the size of the log, for progress
	// reached has the positions and state hashes that the replay has reported.
	reached map[juno.Index]reachedState
}

// reachedState is the state hash that the replay computed at a position.
type reachedState struct {
	pos   juno.Pos
	state juno.Hash
}

// newExecution takes the options of the audit. It keeps them for the second audit that
// concludeExecution may need, which repeats neither the signatures nor the proofs.
func newExecution(d *directory, o audit.Options) *execution {
	o.Signatures, o.Proofs = false, false
	return &execution{directory: d, options: o, reached: make(map[juno.Index]reachedState)}
}

// read reports progress. The log is read twice, by the audit and by the replay, so the total is
// twice its size.
func (x *execution) read(done, total int64) {
	x.logBytes = total
	if progress := x.directory.options.Progress; progress != nil {
		progress(done, 2*total)
	}
}

// Executed implements db.ReplayObserver. It reports the replay's progress as the second half of
// the total.
func (x *execution) Executed(index juno.Index) {
	v := x.directory.verdict
	share := float64(index-v.Start.Index) / float64(max(v.Held.Index-v.Start.Index, 1))
	x.read(x.logBytes+int64(min(share, 1)*float64(x.logBytes)), x.logBytes)
}

// audited records that the finding belongs after the audit's findings. It does nothing if x is nil.
func (x *execution) audited(findings []juno.Finding) {
	if x != nil {
		x.findingAt = len(findings)
	}
}

// covers reports whether the replay passes through the state after the entry at index.
func (x *execution) covers(index juno.Index) bool {
	return x.options.StateAt.Index <= index && index <= x.directory.verdict.Held.Index
}

// Stops implements db.ReplayObserver. It returns the indexes at which the replay must call
// Reached, in ascending order.
func (x *execution) Stops() []juno.Index {
	d := x.directory
	stops := slices.AppendSeq([]juno.Index{d.verdict.Held.Index}, maps.Keys(d.states.checkpoints))
	for _, r := range x.options.Recorded {
		stops = append(stops, r.Index)
	}
	slices.Sort(stops)
	return slices.DeleteFunc(slices.Compact(stops), func(i juno.Index) bool { return !x.covers(i) })
}

// Reached implements db.ReplayObserver.
func (x *execution) Reached(pos juno.Pos, state juno.Hash) {
	x.reached[pos.Index] = reachedState{pos, state}
	x.directory.checkpoints.Reached(pos, state)
}

// confirmed reports whether the replay has reproduced every recorded state hash that it covers, and
// has ended at the last entry. The finding that it returns is valid only in that case.
func (x *execution) confirmed() (juno.Finding, bool) {
	base, held := x.options.StateAt.Index, x.directory.verdict.Held
	differs := func(r audit.RecordedState) bool {
		got, met := x.reached[r.Index]
		return x.covers(r.Index) && (!met || got.state != r.Hash)
	}
	f := juno.Finding{
		Check: audit.CheckState, From: base + 1, To: held.Index + 1,
		Items: uint64(held.Index - base), OK: true,
	}
	end := x.reached[held.Index]
	if f.Items > 0 {
		f.Detail = fmt.Sprintf("the state hash at the end is %s", end.state)
	}
	// The replay reads the files again, so it must end at the entry that the audit ended at.
	return f, end.pos == held && !slices.ContainsFunc(x.options.Recorded, differs)
}

// concludeExecution adds the finding of the execution, if that was left to the comparison of
// state/. The comparison may end early, not run at all, or reach other state hashes than the
// recorded ones. A second audit then executes the log, and its findings are used.
func (d *directory) concludeExecution() error {
	x := d.execution
	if x == nil {
		return nil
	}
	f, confirmed := x.confirmed()
	findings := []juno.Finding{f}
	if !confirmed {
		x.options.To = d.verdict.Held.Index + 1
		_, all, err := d.audit(x.options, d.options.Progress)
		if err != nil {
			return err
		}
		findings = all[1:] // skip the finding of the chain, which the first audit has made
	}
	d.verdict.Findings = slices.Insert(d.verdict.Findings, x.findingAt, findings...)
	return nil
}

package node

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/db/executor"
)

// An import with ImportOptions.Update into a new directory gives the same verdict as juno verify.
// Its audit executes nothing, so the findings about the execution come from the copy's own state,
// before the directory is finished.

// executionFinding returns the finding for an execution that has succeeded. It is a passed check of
// the state, with the number of entries and the final state hash.
func (i *importer) executionFinding(l *Ledger) (juno.Finding, error) {
	f := i.stateFinding()
	at, hash, err := l.db().StateHash(i.ctx)
	if err == nil && at != i.info.Tip {
		err = fmt.Errorf("import: the state is at %s, and the log ends at %s", at, i.info.Tip)
	}
	if f.Items = uint64(f.To - f.From); f.Items > 0 {
		f.Detail = fmt.Sprintf("the state hash at the end is %s", hash)
	}
	return f, err
}

// stateFinding returns a passed check of the state for the imported entries.
func (i *importer) stateFinding() juno.Finding {
	return juno.Finding{
		Check: audit.CheckState, From: i.info.State + 1, To: i.info.Tip.Index + 1, OK: true,
	}
}

// refuseExecution examines the failure of an execution. If the source is at fault, with an entry
// that cannot be executed or with a bad snapshot, it adds a failed finding to the verdict and
// returns ErrNotProven. Otherwise, as for a failing disk, it returns nil.
func (i *importer) refuseExecution(failure error) error {
	f := i.stateFinding()
	if bad, ok := errors.AsType[*executor.EntryError](failure); ok {
		f.Fail(bad.Index, "an entry that can be executed", "an error", bad.Error())
		return i.completeVerdict(f)
	}
	// db.ErrBase says that the snapshot was refused. If that is because its file could not be read,
	// the source is not at fault.
	if !errors.Is(failure, db.ErrBase) || errors.As(failure, new(*fs.PathError)) {
		return nil
	}
	f.Check, f.From, f.To = "snapshot", i.info.State, i.info.State+1
	f.Fail(i.info.State, "elements of a state", "other bytes", failure.Error())
	return i.completeVerdict(f)
}

// completeVerdict adds the findings of the execution to the verdict, and refuses the source if a
// finding has failed. The finding of the state, executed, is inserted after the check of the
// certificates. The findings in compared, which are about the signed checkpoints, go last. No check
// counts as skipped any more.
func (i *importer) completeVerdict(executed juno.Finding, compared ...juno.Finding) error {
	v := i.info.Verdict
	isProofs := func(f juno.Finding) bool { return f.Check == audit.CheckProofs }
	v.Findings = slices.Insert(v.Findings, slices.IndexFunc(v.Findings, isProofs)+1, executed)
	v.Findings, v.Skipped = append(v.Findings, compared...), nil
	if !slices.ContainsFunc(v.Findings, func(f juno.Finding) bool { return !f.OK }) {
		return nil
	}
	return fmt.Errorf("import: %w: %w", ErrNotProven, i.accept())
}

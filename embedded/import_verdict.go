package embedded

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/internal/storage/executor"
)

// An import with ImportOptions.Update into a new directory gives the same verdict as juno verify.
// Its audit executes nothing, so the findings about the execution come from the copy's own state,
// before the directory is finished.

// executionFinding returns the finding for an execution that has succeeded.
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

// refuseExecution returns ErrNotProven if an execution has failed because of the source, and nil if
// the machine is at fault.
func (i *importer) refuseExecution(failure error) error {
	f := i.stateFinding()
	if bad, ok := errors.AsType[*executor.EntryError](failure); ok {
		f.Fail(bad.Index, "an entry that can be executed", "an error", bad.Error())
		return i.completeVerdict(f)
	}
	if !errors.Is(failure, db.ErrBase) || errors.As(failure, new(*fs.PathError)) {
		return nil
	}
	f.Check, f.From, f.To = "snapshot", i.info.State, i.info.State+1
	f.Fail(i.info.State, "elements of a state", "other bytes", failure.Error())
	return i.completeVerdict(f)
}

// completeVerdict adds the findings of the execution, and refuses the source if one has failed.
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

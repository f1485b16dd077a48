package backend

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/db"
	"juno/db/audit"
	"juno/db/executor"
	"juno/verify"
	"juno/verify/files"
)

// Verify implements Backend. If the range begins at or before the first retained entry and to is 0,
// it also compares the stored state with a replay of the log, unless another check has failed.
func (l *Local) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	if from > l.Ledger.Dropped()+1 || to != 0 {
		return l.Ledger.Verify(ctx, from, to, progress)
	}
	// The comparison executes the local log. Only the ledger can read the entries before that.
	o := files.Options{
		Pinned: verify.Unpinned, SkipSignatures: true, SkipReplay: l.Ledger.Dropped() > 0,
		CompareState: true,
	}
	// The comparison below replays the log, so the ledger's own checks need not do that too.
	if !o.SkipReplay {
		ctx = executor.Elsewhere(ctx)
	}
	all, err := l.Ledger.Verify(ctx, from, to, progress)
	if err != nil || len(all) == 0 || slices.ContainsFunc(all, isFailed) {
		return all, err
	}
	if progress != nil {
		// The verification counts bytes, which are reported in KiB.
		o.Progress = func(done, total int64) { progress(int(done>>10), int(total>>10)) }
	}
	v, err := files.Directory(ctx, l.Ledger.Directory().Path, o)
	if err != nil {
		return nil, err
	}
	// The check of the state goes before the last finding, which is about the balances.
	balances := len(all) - 1
	for _, f := range v.Findings {
		if f.Check == audit.CheckState {
			all = slices.Insert(all, balances, f)
		} else if f.Check == db.CheckTables || !f.OK {
			all = append(all, f)
		}
	}
	if errors.As(v.Missing, new(*verify.ClaimError)) {
		return all, nil // the operator has imported that state on trust
	}
	return all, v.Missing
}

func isFailed(f juno.Finding) bool { return !f.OK }

// findDamage verifies the files of a directory that could not be opened. If it finds no fault,
// or cannot verify the files, it returns unopened, the error of the attempt to open the
// directory.
func findDamage(ctx context.Context, path string, unopened error) ([]juno.Finding, error) {
	v, err := files.Directory(ctx, path, files.Options{Pinned: verify.Unpinned})
	if err != nil || !slices.ContainsFunc(v.Findings, isFailed) {
		return nil, unopened
	}
	return v.Findings, nil
}

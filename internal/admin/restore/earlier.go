package restore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive/statecopy"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/tempdir"
	"juno/internal/sys/vfs"
	"juno/snapshot/relay"
)

// If the sources begin with a snapshot, the state of a directory among them may still have the
// history before it (package statecopy). The restored directory gets that state, or the restore
// fails, unless the operator accepts the loss.

// lacksHistory is the error of a restore whose result would answer less than the directory from.
type lacksHistory struct {
	from *datadir.Directory
	// start is the entry of the snapshot with which the result would begin.
	start juno.Index
	cause error
}

// Error implements error.
func (e *lacksHistory) Error() string {
	return fmt.Sprintf("the copy would lack the history before entry %d, which the log of %s has "+
		"dropped: %v. Add --from with an archive or a backup that has it. If none is left, see "+
		"juno restore --help", e.start, e.from.Path, e.cause)
}

// importWhole is importFrom with the earlier history that a directory's state has.
func (r *run) importWhole(ctx context.Context, read relay.Reader) error {
	err := r.importWithState(ctx, read)
	lack, lacks := errors.AsType[*lacksHistory](err)
	if !lacks || !r.AcceptLoss || ctx.Err() != nil {
		return err
	}
	r.Warn(fmt.Sprintf("the history before entry %d is left out: %v", lack.start, lack.cause))
	return r.importFrom(ctx, read)
}

// importWithState imports the history with the state of the first directory that has an earlier
// one. It returns a *lacksHistory if no such state can be used.
func (r *run) importWithState(ctx context.Context, read relay.Reader) (lack error) {
	candidates := slices.DeleteFunc(r.sources(), func(s *salvage.Source) bool {
		return s.Dir == nil || r.copy != nil || !mayHaveEarlier(s.Dir)
	})
	if len(candidates) == 0 {
		return r.importFrom(ctx, read)
	}
	// The import reports an error of the sources.
	_, start, err := relay.Peek(read)
	if err != nil || start == 0 {
		return r.importFrom(ctx, read)
	}
	for _, s := range candidates {
		used, err := r.importWithStateOf(ctx, read, s.Dir, start)
		if errors.As(err, new(*lacksHistory)) {
			lack = err
		} else if used || err != nil {
			return err
		}
	}
	if lack != nil {
		return lack
	}
	return r.importFrom(ctx, read)
}

// mayHaveEarlier reports whether a directory has a state and a shortened log, or has lost a state
// with earlier history.
func mayHaveEarlier(dir *datadir.Directory) bool {
	if statecopy.IsNeeded(vfs.OS{}, dir.Path) {
		return true
	}
	// Earlier releases wrote no mark.
	_, err := os.Stat(dir.StatePath())
	return !errors.Is(err, fs.ErrNotExist) && statecopy.Dropped(dir) > 0
}

// importWithStateOf imports the history with the state of a directory. It imports nothing, and
// reports false, if that state has no history before the entry start.
func (r *run) importWithStateOf(
	ctx context.Context, read relay.Reader, dir *datadir.Directory, start juno.Index,
) (used bool, err error) {
	scratch, err := tempdir.New()
	if err != nil {
		return false, &lacksHistory{dir, start, err}
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	state, err := takeState(ctx, dir, filepath.Join(scratch.Path, "state"))
	switch {
	case ctx.Err() != nil && err != nil:
		return false, ctx.Err()
	case err != nil && !statecopy.IsNeeded(vfs.OS{}, dir.Path):
		r.Warn(fmt.Sprintf("%s is not used: %v", dir.StatePath(), err))
		return false, nil
	case err != nil:
		return false, &lacksHistory{dir, start, fmt.Errorf("its state cannot be used (%w)", err)}
	}
	defer state.Log.Close()
	if state.First >= start {
		return false, nil
	}
	if r.Sandbox || r.To != (Point{}) {
		cause := errors.New("its state does not fit a sandbox, or a copy up to an earlier point")
		return false, &lacksHistory{dir, start, cause}
	}
	r.Import.Earlier = state
	defer func() { r.Import.Earlier = nil }()
	if err = r.importFrom(ctx, read); errors.Is(err, statecopy.ErrUnfit) {
		return false, &lacksHistory{dir, start, err}
	} else if err == nil {
		r.result.Unproven = start
	}
	return true, err
}

// takeState copies and checks the state of a directory. The caller closes the result's log.
func takeState(ctx context.Context, dir *datadir.Directory, to string) (*statecopy.Copy, error) {
	if err := statecopy.Take(dir, to); err != nil {
		return nil, err
	}
	log, err := salvage.OpenLog(dir)
	if err != nil {
		return nil, err
	}
	state, err := statecopy.Check(ctx, to, dir.Genesis, log)
	if err != nil {
		return nil, errors.Join(err, log.Close())
	}
	return state, nil
}

// Package backup copies a ledger's directory so that the copy answers whatever its original does.
//
// Package datadir copies the keys, the log, and the snapshots of a shortened log. This package adds
// a recent snapshot, with which a restore begins. If the log is shortened, it also adds the state,
// which alone has the earlier history (package statecopy). Both are taken before the log is copied,
// so that they are not ahead of it. The state is then checked against the copied log. The
// original's node may be running, and is not changed. A backup that fails leaves no directory.
package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/admin/revocations"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/walport"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// attemptsMax limits the attempts to copy a directory whose log drops entries meanwhile.
const attemptsMax = 3

// errOvertaken means that the log has dropped entries between the copy of the state and its own.
var errOvertaken = errors.New("the log has dropped entries during the backup; repeat the command")

// Run is like datadir.Backup, but also copies a state with history that the log lacks. It fails if
// that is impossible, unless the archive has the history. progress may be nil.
func Run(
	ctx context.Context, from, to string, progress func(bytes int64), warn func(string),
) (d *datadir.Directory, last juno.Index, err error) {
	source, err := datadir.Open(from)
	if err != nil {
		return nil, 0, err
	}
	for attempt := 1; ; attempt++ {
		r := &run{ctx: ctx, source: source, warn: warn}
		d, last, err = datadir.Backup(from, to,
			datadir.BackupOptions{Progress: progress, BeforeLog: r.takeState, AfterLog: r.finish})
		if !errors.Is(err, errOvertaken) || attempt == attemptsMax {
			return d, last, err
		}
	}
}

// finish completes a copy whose log has dropped the entries up to dropped.
func (r *run) finish(to *datadir.Directory, dropped juno.Index) error {
	// The copy has the source's record already, which a restore reads. This is for a backup that
	// is promoted itself, and must then refuse the deleted lines too.
	if err := revocations.Inherit(to.Path, r.source.Path); err != nil {
		r.warn(err.Error())
	}
	if err := takeover.InheritArchives(r.ctx, to, r.source); err != nil {
		return err
	}
	return r.check(to, dropped)
}

// run is one attempt to copy a directory.
type run struct {
	ctx    context.Context
	source *datadir.Directory
	warn   func(string)
	// dropped is the last entry that the log had dropped when the state was taken, or 0.
	dropped juno.Index
	// untaken is the reason why the state of a shortened log was not copied, or nil.
	untaken error
}

// takeSnapshot gives the copy a recent snapshot. The backup is complete without one.
func (r *run) takeSnapshot(to *datadir.Directory) {
	// The caller warns of the condition of the source, and the copy of the log reports its errors.
	warn := func(string) {}
	log, err := node.OpenLog(r.source.Path, node.Options{
		Context: r.ctx, Warn: func(text string) { warn(text) },
	})
	if err != nil {
		return
	}
	defer log.Close()
	warn = r.warn
	s := log.Internal().RecentSnapshot(r.ctx, to.SnapshotsPath())
	if s == nil {
		return
	}
	if err := errors.Join(s.CopyTo(to.SnapshotsPath()), s.Close()); err != nil {
		r.warn(fmt.Sprintf("the backup gets no snapshot, so its restore will be slower: %v", err))
	}
}

// takeState takes a snapshot, and copies the state if the log is shortened.
func (r *run) takeState(to *datadir.Directory) {
	r.takeSnapshot(to)
	if r.dropped = statecopy.Dropped(r.source); r.dropped > 0 {
		r.untaken = statecopy.Take(r.source, to.StatePath())
	}
}

// check keeps the copied state if it is intact, and has history that the copied log lacks. That log
// has dropped the entries up to dropped.
func (r *run) check(to *datadir.Directory, dropped juno.Index) error {
	if dropped == 0 {
		return r.ctx.Err()
	} else if r.dropped == 0 {
		return errOvertaken
	}
	first, failure := r.checkState(to)
	switch {
	case r.ctx.Err() != nil:
		return r.ctx.Err()
	case errors.Is(failure, db.ErrBehind) && dropped > r.dropped:
		return errOvertaken
	case failure == nil && first < dropped:
		return statecopy.SetNeeded(vfs.OS{}, to.Path, true)
	}
	if err := os.RemoveAll(to.StatePath()); err != nil || failure == nil {
		return err
	}
	// A backup that an earlier release has made has never had a state.
	_, errState := os.Stat(r.source.StatePath())
	if errors.Is(errState, fs.ErrNotExist) && !statecopy.IsNeeded(vfs.OS{}, r.source.Path) {
		return nil
	}
	// If a setting is invalid, only the ones that were read before the error apply.
	settings, _ := r.source.Settings(os.LookupEnv)
	cause := fmt.Errorf("the backup would lack the history that only %s has: %w",
		r.source.StatePath(), failure)
	if err := statecopy.CheckLoss(r.ctx, r.source, &settings, dropped, cause); err != nil {
		return err
	}
	r.warn(fmt.Sprintf("the backup needs the archive for the history up to entry %d, because %s "+
		"was not copied: %v", dropped, r.source.StatePath(), failure))
	return statecopy.SetNeeded(vfs.OS{}, to.Path, true)
}

// checkState returns the first entry after which the copied state can be read.
func (r *run) checkState(to *datadir.Directory) (juno.Index, error) {
	if r.untaken != nil {
		return 0, r.untaken
	}
	log, err := walport.OpenUnverified(vfs.OS{}, to.LogPath(), to.Genesis)
	if err != nil {
		return 0, err
	}
	defer log.Close()
	state, err := statecopy.Check(r.ctx, to.StatePath(), to.Genesis, log)
	if err != nil {
		return 0, err
	}
	return state.First, nil
}

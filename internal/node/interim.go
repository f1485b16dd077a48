package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"juno"
	"juno/db"
	"juno/internal/directory/interim"
	"juno/internal/sys/vfs"
)

// An interim state (backfill.go) has a folder of its own, which datadir.Directory.StatePath returns
// while a marker file exists. So no open state has to be moved: the rebuilt state takes over when
// Ledger.view is swapped, and the statements that are running on the interim state finish there.

// retireGrace is added to the time limit of a statement to give the delay before a replaced state
// is closed.
const retireGrace = time.Minute

// wholePath returns the path of state/. While there is an interim state, the backfill rebuilds the
// whole history there.
func (l *Ledger) wholePath() string { return filepath.Join(l.dir.Path, interim.WholeName) }

// interimPath returns the folder of the interim state.
func (l *Ledger) interimPath() string { return filepath.Join(l.dir.Path, interim.StateName) }

// markerPath returns the marker file, whose existence says that the interim state serves. Its
// content is the backfill's problem or progress; see backfill.writeMarker.
func (l *Ledger) markerPath() string { return filepath.Join(l.dir.Path, interim.MarkerName) }

// markInterim creates the marker, so that the state is opened in the interim folder from now on.
func (l *Ledger) markInterim() error { return vfs.WriteFile(l.fsys, l.markerPath(), nil) }

// setAside moves a state that has just been opened to the interim folder, if it lacks history that
// the archive has, and returns it reopened. Otherwise it returns the state unchanged, as it does
// for a reader or if the state is already there. After a crash between the marker and the move, the
// next start makes an interim state from a snapshot.
func (l *Ledger) setAside(opened *db.Ledger) (*db.Ledger, error) {
	isAside := l.statePath() == l.interimPath()
	if isAside && opened.FirstEntry() == 1 && l.Dropped() == 0 {
		return l.leaveInterim(opened)
	}
	if l.reader != nil || isAside {
		return opened, nil
	}
	// A crash may have left an interim state that was already replaced.
	if err := os.RemoveAll(l.interimPath()); err != nil {
		l.warn(err.Error())
	}
	if !l.backfill.isInterim(opened) {
		return opened, nil
	}
	err := opened.Close()
	if err == nil {
		err = l.markInterim()
	}
	if err == nil {
		err = l.moveState(l.wholePath(), l.interimPath())
	}
	if err != nil {
		return nil, err
	}
	return db.Open(l.dbOptions())
}

// leaveInterim replaces a new interim state that begins with the genesis, as it does after the
// restored one was damaged or deleted. It returns the state in state/, into which the caller
// replays the rest of the log.
func (l *Ledger) leaveInterim(opened *db.Ledger) (*db.Ledger, error) {
	if err := opened.Close(); err != nil {
		return nil, err
	}
	log := &backfillLog{l.queryHistory()}
	whole, err := l.openWhole(l.wholePath(), log)
	if err != nil {
		return nil, err
	}
	err = errors.Join(l.fsys.Remove(l.markerPath()), l.fsys.SyncDir(l.dir.Path))
	if err = cmp.Or(err, os.RemoveAll(l.interimPath())); err != nil {
		return nil, errors.Join(err, whole.Close())
	}
	return whole, nil
}

// openWhole opens the state in dir that is to have the whole history. If that state begins with a
// snapshot, is damaged or contradicts the log, it is replaced by a new one that begins with the
// genesis.
func (l *Ledger) openWhole(dir string, log *backfillLog) (*db.Ledger, error) {
	o := l.optionsOfWhole()
	o.Dir, o.Log = dir, log
	whole, err := db.Open(o)
	switch {
	case err == nil && whole.FirstEntry() > 1:
		err = whole.Close()
	case errors.Is(err, db.ErrDamaged), errors.Is(err, db.ErrDiverged):
		l.warn(fmt.Sprintf("%v; rebuilding the history from entry 1", err))
		err = nil
	default:
		return whole, err
	}
	if err != nil {
		return nil, err
	}
	return db.Rebuild(o)
}

// openBehind handles a state that ends before the log begins, so that only the archive can continue
// it. It leaves that state in state/ for the backfill, and returns a new interim state, which
// serves meanwhile.
func (l *Ledger) openBehind() (*db.Ledger, error) {
	if err := errors.Join(os.RemoveAll(l.interimPath()), l.markInterim()); err != nil {
		return nil, err
	}
	return db.Open(l.dbOptions())
}

// openUpToLog opens a state that may end before the log begins, such as a reader's temporary state,
// and executes the entries in between from the archive. After a failure, it deletes the temporary
// state of a reader.
func (l *Ledger) openUpToLog() (*db.Ledger, error) {
	log := &backfillLog{l.history(context.Background())}
	whole, err := l.openWhole(l.statePath(), log)
	if err == nil {
		if err = replayUpTo(whole, l.Dropped()); err != nil {
			// The error of the replay is the one to report.
			_ = whole.Close()
		}
	}
	if err != nil && l.reader != nil {
		err = errors.Join(err, os.RemoveAll(l.statePath()))
	}
	if err != nil {
		return nil, err
	}
	log.serving.Store(true)
	return whole, nil
}

// replayUpTo executes the archived entries up to start, the last entry before the log, unless the
// state has them. From then on, the state needs only the log.
func replayUpTo(whole *db.Ledger, start juno.Index) error {
	if whole.Applied() < start {
		if err := whole.Replay(context.Background(), start, nil); err != nil {
			return err
		}
	}
	return whole.KeepEntries(start)
}

// promote makes the rebuilt state the one that serves. It must be durable at the same entry as the
// interim state. This has nothing to do with the promotion of a directory.
func (l *Ledger) promote(whole *db.Ledger, log *backfillLog) error {
	next, err := l.newView(whole)
	if err != nil {
		return err
	}
	if err := l.fsys.Remove(l.markerPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(err, next.engine.Close())
	}
	log.serving.Store(true)
	l.backfill.retire(l.view.Swap(next))
	l.noteStateNeeded()
	// If a crash undoes the removal of the marker, the next start makes an interim state and
	// replaces it at once. So a failed sync is only a warning.
	if err := l.fsys.SyncDir(l.dir.Path); err != nil {
		l.warn(err.Error())
	}
	return nil
}

// retired tracks an interim state that has been replaced, and may still have readers.
type retired struct {
	// Closing hurry deletes the state without further delay. It is nil before retire and after
	// finish.
	hurry   chan struct{}
	closing sync.WaitGroup
}

// retire closes and deletes a replaced interim state in the background. It waits for the time limit
// of a statement, and then until all callers of borrow have released the state. A call of
// retired.finish ends the wait early.
func (b *backfill) retire(old *view) {
	hurry := make(chan struct{})
	b.retired.hurry = hurry
	b.retired.closing.Go(func() {
		for pause, reading := b.settings.QueryTime+retireGrace, true; reading; pause = retireGrace {
			select {
			case <-time.After(pause):
				reading = old.readers.Load() > 0
			case <-hurry:
				reading = false
			}
		}
		// Errors do not matter, because the state is deleted.
		_, _ = old.engine.Close(), old.state.Close()
		if err := os.RemoveAll(b.interimPath); err != nil {
			b.warn(err.Error())
		}
	})
}

// finish deletes the replaced state now, if there is one, and waits until it is gone. The backfill
// must not be running.
func (r *retired) finish() {
	if r.hurry != nil {
		close(r.hurry)
		r.hurry = nil
		r.closing.Wait()
	}
}

// borrow returns the current state for a read that may take longer than a statement's time limit.
// The timer of retire does not close the state until release is called.
func (l *Ledger) borrow() (_ *db.Ledger, release func()) {
	v := l.view.Load()
	v.readers.Add(1)
	return v.state, func() { v.readers.Add(-1) }
}

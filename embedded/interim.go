package embedded

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"juno/db"
	"juno/internal/storage/interim"
	"juno/vfs"
)

// An interim state has a directory of its own, which datadir.StatePath returns while a marker
// exists. So the rebuilt state takes over by a change of one pointer, and the statements that run
// on the interim state finish there.

// retireGrace is added to the time of a statement before a replaced state is closed.
const retireGrace = time.Minute

// wholePath returns the directory of the state that begins with the genesis.
func (l *Ledger) wholePath() string { return filepath.Join(l.dir.Path, interim.WholeName) }

func (l *Ledger) interimPath() string { return filepath.Join(l.dir.Path, interim.StateName) }

func (l *Ledger) markerPath() string { return filepath.Join(l.dir.Path, interim.MarkerName) }

// markInterim makes the interim directory the one that serves.
func (l *Ledger) markInterim() error { return vfs.WriteFile(l.fsys, l.markerPath(), nil) }

// setAside moves a state that has just been opened to the interim directory, if it lacks history
// that the archive has. After a crash in between, an interim state is made from a snapshot.
func (l *Ledger) setAside(opened *db.Ledger) (*db.Ledger, error) {
	if l.reader != nil || l.statePath() == l.interimPath() {
		return opened, nil
	}
	if err := os.RemoveAll(l.interimPath()); err != nil { // one that was replaced before a crash
		l.warn(err.Error())
	}
	if !l.isInterim(opened) {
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

// openWhole opens the state that the backfill writes, or begins it with the genesis.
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

// openBehind handles a state that the log cannot continue and the archive can: an interim state
// serves while the backfill does that.
func (l *Ledger) openBehind() (*db.Ledger, error) {
	if err := errors.Join(os.RemoveAll(l.interimPath()), l.markInterim()); err != nil {
		return nil, err
	}
	return db.Open(l.dbOptions())
}

// openUpToLog opens a state that may be older than the log, such as a reader's copy, and brings it
// up to the log through the archive. If that fails a reader's copy is gone.
func (l *Ledger) openUpToLog() (*db.Ledger, error) {
	log := &backfillLog{l.history(context.Background())}
	whole, err := l.openWhole(l.statePath(), log)
	if start := l.Dropped(); err == nil && whole.Applied() < start {
		if err = whole.Replay(context.Background(), start, nil); err != nil {
			_ = whole.Close() // it has failed, or is deleted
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

// promote lets the rebuilt state serve, which is durable at the entry of the interim state.
func (l *Ledger) promote(whole *db.Ledger, log *backfillLog) error {
	next, err := l.newView(whole)
	if err != nil {
		return err
	}
	if err := l.fsys.Remove(l.markerPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(err, next.engine.Close())
	}
	log.serving.Store(true)
	l.retire(l.view.Swap(next))
	// If the removal is lost, the next start makes an interim state and replaces it at once.
	if err := l.fsys.SyncDir(l.dir.Path); err != nil {
		l.warn(err.Error())
	}
	return nil
}

// retired is an interim state that has been replaced, and may still have readers.
type retired struct {
	hurry   chan struct{} // nil if there is none
	closing sync.WaitGroup
}

// retire deletes an interim state when its readers are done.
func (l *Ledger) retire(old *view) {
	hurry := make(chan struct{})
	l.retired.hurry = hurry
	l.retired.closing.Go(func() {
		for pause, reading := l.settings.QueryTime+retireGrace, true; reading; pause = retireGrace {
			select {
			case <-time.After(pause):
				reading = old.readers.Load() > 0
			case <-hurry:
				reading = false
			}
		}
		_, _ = old.engine.Close(), old.state.Close() // nothing of it is needed
		if err := os.RemoveAll(l.interimPath()); err != nil {
			l.warn(err.Error())
		}
	})
}

// finish deletes the state now. The backfill does not run.
func (r *retired) finish() {
	if r.hurry != nil {
		close(r.hurry)
		r.hurry = nil
		r.closing.Wait()
	}
}

// borrow returns the state for a read that may take longer than a statement.
func (l *Ledger) borrow() (_ *db.Ledger, release func()) {
	v := l.view.Load()
	v.readers.Add(1)
	return v.state, func() { v.readers.Add(-1) }
}

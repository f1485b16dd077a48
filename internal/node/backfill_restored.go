package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"juno"
	"juno/db"
	"juno/db/executor"
	"juno/internal/directory/interim"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
)

// A restore can leave an interim state beside a log that begins with entry 1 (import_recent.go).
// The backfill then reads that log, and no archive. Such a ledger has no other node to ask, so its
// reads wait for the history (backfill_wait.go). Nobody has executed that history here, so the
// backfill compares it with everything that the node has signed, and halts the ledger if it
// differs.

// heartbeatEvery is how often the backfill of a restored ledger publishes its progress.
const heartbeatEvery = time.Second

// isRestored reports whether a state lacks history that the log has.
func (l *Ledger) isRestored(s *db.Ledger) bool { return s.FirstEntry() > 1 && l.Dropped() == 0 }

// lacksHistory reports whether the ledger was restored from a snapshot, and has yet to execute the
// entries up to it. It is false while the ledger is being opened, and has no state yet.
func (l *Ledger) lacksHistory() bool { return l.view.Load() != nil && l.isRestored(l.db()) }

// LacksHistory is lacksHistory for the subcommands.
func (i internals) LacksHistory() bool { return i.l.lacksHistory() }

// replayComparing is replay for the backfill. In a restored ledger it stops at each signed
// checkpoint and at the snapshot of the interim state, and returns errOtherState if the state has
// another hash there. It never goes beyond a difference, so the next process finds it too.
func (l *Ledger) replayComparing(
	ctx context.Context, whole *db.Ledger, to juno.Index, progress juno.Progress,
) error {
	serving := l.db()
	if !l.isRestored(serving) {
		return l.replay(ctx, whole, to, progress, nil)
	}
	base, err := pointAt(serving, serving.FirstEntry()-1)
	if err != nil {
		return err
	}
	// The import has verified the certificates in the log, or the node has written them.
	signed := []db.Point{base}
	for _, k := range walport.Checkpoints(l.log.wal(), whole.Applied(), to+1) {
		signed = append(signed, db.Point{Pos: k.Pos(), StateHash: k.StateRoot})
	}
	slices.SortFunc(signed, func(a, b db.Point) int {
		return cmp.Compare(a.Pos.Index, b.Pos.Index)
	})
	for _, want := range signed {
		if at := want.Pos.Index; err == nil && whole.Applied() <= at && at <= to {
			err = l.replayToSigned(ctx, whole, want, progress)
		}
	}
	if err == nil {
		err = l.replay(ctx, whole, to, progress, nil)
	}
	if bad, ok := errors.AsType[*executor.EntryError](err); ok {
		return fmt.Errorf("%w: entry %d cannot be executed: %w", errOtherState, bad.Index, err)
	}
	return err
}

func (l *Ledger) replayToSigned(
	ctx context.Context, whole *db.Ledger, want db.Point, progress juno.Progress,
) error {
	if err := l.replay(ctx, whole, want.Pos.Index, progress, nil); err != nil {
		return err
	}
	at, got, err := whole.StateHash(ctx)
	if err == nil && at == want.Pos && got != want.StateHash {
		err = fmt.Errorf("%w: after entry %d it has the hash %s, and %s was signed", errOtherState,
			at.Index, got.Short(), want.StateHash.Short())
	}
	return err
}

// haltForHistory stops a restored ledger whose history contradicts its state. The record in the
// directory keeps every later process from serving that state.
func (l *Ledger) haltForHistory(cause error) {
	text := cause.Error()
	if err := vfs.WriteFile(l.fsys, l.differsPath(), []byte(text)); err != nil {
		l.warn(fmt.Sprintf("record the halt: %v; the next start finds the difference again", err))
	}
	halt := l.errHistoryDiffers(text)
	l.backfill.halt.Store(&halt)
	l.warn(halt.Error())
	l.fatal(halt)
}

func (l *Ledger) differsPath() string { return filepath.Join(l.dir.Path, interim.DiffersName) }

func (l *Ledger) errHistoryDiffers(cause string) error {
	return fmt.Errorf("%s is halted for good, because %s. Its balances may be wrong, and so may "+
		"the outcomes of the commands since its restore. To execute the same entries into a new "+
		"directory: juno restore %[1]s NEWDIR --accept-loss", l.dir.Path, juno.Clean(cause))
}

// checkHistoryAgrees returns an error if the directory has the record of haltForHistory.
func (l *Ledger) checkHistoryAgrees() error {
	if _, err := l.fsys.Stat(l.differsPath()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	text, err := vfs.ReadFile(l.fsys, l.differsPath(), interim.TextBytesMax)
	if err != nil {
		return err
	}
	return l.errHistoryDiffers(string(text))
}

// historyRefusal returns the error for every request that needs the state, once the history has
// contradicted it. The node of another process may find that at any time.
func (l *Ledger) historyRefusal() error {
	if halt := l.backfill.halt.Load(); halt != nil {
		return *halt
	}
	if l.reader != nil && l.lacksHistory() {
		return l.checkHistoryAgrees()
	}
	return nil
}

// publishProgress tells other processes that the backfill of a restored ledger is running, and how
// far it has got.
func (l *Ledger) publishProgress() {
	b := &l.backfill
	if time.Since(b.published) >= heartbeatEvery && l.lacksHistory() &&
		b.problem.Load() == nil {
		b.published = time.Now()
		l.publishBackfill(interim.Progress(juno.Index(b.reached.Load())))
	}
}

// withdrawProgress tells other processes that the backfill has stopped, so that they do not wait.
func (l *Ledger) withdrawProgress() {
	if b := &l.backfill; !b.published.IsZero() && b.problem.Load() == nil {
		b.published = time.Time{}
		l.publishBackfill("")
	}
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

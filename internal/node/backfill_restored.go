package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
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
func (b *backfill) isRestored(s *db.Ledger) bool { return s.FirstEntry() > 1 && b.dropped() == 0 }

// lacksHistory reports whether the ledger was restored from a snapshot, and has yet to execute the
// entries up to it. It is false while the ledger is being opened, and has no state yet.
func (b *backfill) lacksHistory() bool { return b.view.Load() != nil && b.isRestored(b.db()) }

// LacksHistory is lacksHistory for the subcommands.
func (i internals) LacksHistory() bool { return i.l.backfill.lacksHistory() }

// replayComparing is replay for the backfill. In a restored ledger it stops at each signed
// checkpoint and at the snapshot of the interim state, and returns errOtherState if the state has
// another hash there. It never goes beyond a difference, so the next process finds it too.
func (b *backfill) replayComparing(
	ctx context.Context, whole *db.Ledger, to juno.Index, progress juno.Progress,
) error {
	serving := b.db()
	if !b.isRestored(serving) {
		return b.replay(ctx, whole, to, progress, nil)
	}
	base, err := pointAt(serving, serving.FirstEntry()-1)
	if err != nil {
		return err
	}
	// The import has verified the certificates in the log, or the node has written them.
	signed := []db.Point{base}
	for _, k := range walport.Checkpoints(b.log().wal(), whole.Applied(), to+1) {
		signed = append(signed, db.Point{Pos: k.Pos(), StateHash: k.StateRoot})
	}
	slices.SortFunc(signed, func(a, b db.Point) int {
		return cmp.Compare(a.Pos.Index, b.Pos.Index)
	})
	for _, want := range signed {
		if at := want.Pos.Index; err == nil && whole.Applied() <= at && at <= to {
			err = b.replayToSigned(ctx, whole, want, progress)
		}
	}
	if err == nil {
		err = b.replay(ctx, whole, to, progress, nil)
	}
	if bad, ok := errors.AsType[*executor.EntryError](err); ok {
		return fmt.Errorf("%w: entry %d cannot be executed: %w", errOtherState, bad.Index, err)
	}
	return err
}

func (b *backfill) replayToSigned(
	ctx context.Context, whole *db.Ledger, want db.Point, progress juno.Progress,
) error {
	if err := b.replay(ctx, whole, want.Pos.Index, progress, nil); err != nil {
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
func (b *backfill) haltForHistory(cause error) {
	text := cause.Error()
	if err := vfs.WriteFile(b.fsys, b.differsPath(), []byte(text)); err != nil {
		b.warn(fmt.Sprintf("record the halt: %v; the next start finds the difference again", err))
	}
	halt := b.errHistoryDiffers(text)
	b.halt.Store(&halt)
	b.warn(halt.Error())
	b.fatal(halt)
}

func (b *backfill) differsPath() string { return filepath.Join(b.dir.Path, interim.DiffersName) }

func (b *backfill) errHistoryDiffers(cause string) error {
	return fmt.Errorf("%s is halted for good, because %s. Its balances may be wrong, and so may "+
		"the outcomes of the commands since its restore. To execute the same entries into a new "+
		"directory: juno restore %[1]s NEWDIR --trust-state", b.dir.Path, juno.Clean(cause))
}

// checkHistoryAgrees returns an error if the directory has the record of haltForHistory.
func (b *backfill) checkHistoryAgrees() error {
	if _, err := b.fsys.Stat(b.differsPath()); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	text, err := vfs.ReadFile(b.fsys, b.differsPath(), interim.TextBytesMax)
	if err != nil {
		return err
	}
	return b.errHistoryDiffers(string(text))
}

// historyRefusal returns the error for every request that needs the state, once the history has
// contradicted it. The node of another process may find that at any time.
func (b *backfill) historyRefusal() error {
	if halt := b.halt.Load(); halt != nil {
		return *halt
	}
	if b.isReader() && b.lacksHistory() {
		return b.checkHistoryAgrees()
	}
	return nil
}

// publishProgress tells other processes that the backfill of a restored ledger is running, and how
// far it has got.
func (b *backfill) publishProgress() {
	if time.Since(b.published) >= heartbeatEvery && b.lacksHistory() &&
		b.problem.Load() == nil {
		b.published = time.Now()
		b.writeMarker(interim.Progress(juno.Index(b.reached.Load())))
	}
}

// withdrawProgress tells other processes that the backfill has stopped, so that they do not wait.
func (b *backfill) withdrawProgress() {
	if !b.published.IsZero() && b.problem.Load() == nil {
		b.published = time.Time{}
		b.writeMarker("")
	}
}

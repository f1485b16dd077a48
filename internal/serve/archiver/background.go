package archiver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"juno"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// FinalRoundMax bounds the final round, which runs after the signal to stop. The systemd units kill
// a service 90 seconds after that signal.
const FinalRoundMax = time.Minute

// Start runs rounds beside an open ledger, the first one at once. A failed round is only a warning
// in the log. The only voter first begins the archive's tail, unless it commits there already.
//
// closeLedger closes the ledger, and Start takes charge of it: the caller calls the returned
// function instead, after the ports have drained. That runs the final round, closes the ledger, and
// fails unless the archive has every committed entry. If Start fails, it has closed the ledger.
func (f *Flags) Start(
	ctx context.Context, ledger *node.Ledger, closeLedger func() error, o backend.Options,
	log *slog.Logger,
) (finish func() error, _ error) {
	if !f.Enabled() {
		return closeLedger, nil
	}
	a, err := New(ledger, Options{
		Address: f.address, Store: f.store, Repeats: true, inService: true, Book: o.Book,
		Output: Output{
			Results: io.Discard, Progress: io.Discard,
			Warn: func(text string) { log.Warn(text, "event", "warning") },
			Note: func(text string) { log.Info(text, "event", "message") },
		},
	})
	if err != nil {
		return nil, errors.Join(err, closeLedger())
	}
	ledger.Internal().RequireTail()
	if err := a.beginTail(ctx); err != nil {
		return nil, errors.Join(err, closeLedger())
	}
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	running.Go(func() { a.repeat(ctx, f.every) })
	return func() error {
		stop()
		running.Wait()
		a.Stop()
		return a.finish(closeLedger, o)
	}, nil
}

// repeat runs rounds until ctx ends. A cluster that has shrunk to one voter gets one at once.
func (a *Archiver) repeat(ctx context.Context, every time.Duration) {
	for ctx.Err() == nil {
		halted := a.ledger.Status().Halted
		err := a.beginTail(ctx)
		if err == nil {
			err = a.RoundWithSnapshot(ctx)
		}
		if err == nil {
			a.trimTail(ctx)
		} else if ctx.Err() == nil && !a.isStopped() {
			a.output.Warn(fmt.Sprintf("an archive round failed, and is tried again: %s",
				juno.Clean(err.Error())))
		}
		a.pause(ctx, every, halted)
	}
}

// pause waits for the next round. halted says that the ledger was halted before the last one. A
// new halt ends the pause, because it is no entry, and reaches a standby only through a round.
func (a *Archiver) pause(ctx context.Context, every time.Duration, halted bool) {
	for due, poll := time.After(every), time.Tick(time.Second); ; {
		select {
		case <-ctx.Done():
			return
		case <-due:
			return
		case <-poll:
			if a.ledger.Internal().LacksTail() || !halted && a.ledger.Status().Halted {
				return
			}
		}
	}
}

// finish runs the final round and closes the ledger.
//
// The round comes first, because an operator may move the directory as soon as its lock is free.
// The node still runs meanwhile, and can commit more: a deadline passes, or a client writes through
// the node's own port. A second round then reads those entries from the closed log. It also stands
// in for the first if the node has failed.
func (a *Archiver) finish(closeLedger func() error, o backend.Options) error {
	ctx, cancel := context.WithTimeout(context.Background(), FinalRoundMax)
	defer cancel()
	if a.ledger.Internal().CommitsInArchive() {
		return a.finishPrimary(ctx, closeLedger)
	}
	err := a.RoundWhenUnlocked(ctx)
	if err != nil && a.guard.Check(ctx).IsFenced() {
		// No later round can succeed, and the error has the remedies.
		return errors.Join(fmt.Errorf("the final round failed: %s", err.Error()), closeLedger())
	}
	committed, hasNode := lastCommitted(a.ledger), !a.ledger.ReadOnly()
	errClose := closeLedger()
	// A running node may have committed more until it was closed, and its status can still be read.
	// The status of a read-only ledger does not change, and cannot be read after the close.
	if hasNode {
		committed = lastCommitted(a.ledger)
	}
	if (err != nil || a.shown < committed) && ctx.Err() == nil {
		err = a.roundFromClosedLog(ctx, o)
	}
	if err == nil && a.shown < committed {
		err = fmt.Errorf("it lacks %s", salvage.Entries(a.shown+1, committed))
	}
	if err != nil {
		// The cause is not wrapped: this is a failure, whatever exit code the cause would give.
		return errors.Join(errClose, fmt.Errorf("the final round failed, so the newest entries "+
			"may be missing from the archive: %s\nto repeat the round: juno archive %s --to %s",
			err.Error(), a.to.dir.Path, salvage.NameOf(a.to.address)))
	}
	a.output.Note(fmt.Sprintf("%s has ledger %s up to entry %d", a.o.To, a.o.ID, a.shown))
	return errClose
}

// lastCommitted returns an index that is at least as high as every acknowledged entry. A node
// publishes its committed and applied positions separately, so either can be the newer one.
func lastCommitted(ledger *node.Ledger) juno.Index {
	status := ledger.Status()
	return max(status.Committed.Index, status.Applied.Index)
}

// roundFromClosedLog runs a round on the files of a directory whose ledger was closed.
func (a *Archiver) roundFromClosedLog(ctx context.Context, o backend.Options) (err error) {
	path := a.to.dir.Path
	log, err := backend.OpenLog(o, path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	// The directory is no longer locked, so another one may have been moved to its path.
	if log.Directory().Genesis.ID() != a.o.ID || backend.IsCopy(path) {
		return fmt.Errorf("%s was replaced by another directory", path)
	}
	a.readFrom(log)
	return a.RoundWhenUnlocked(ctx)
}

// RoundWhenUnlocked runs a round, and repeats it while another process is writing to the archive's
// folder, as the other nodes of a cluster may be. It is for a round that no other follows, such as
// the final round of a service.
func (a *Archiver) RoundWhenUnlocked(ctx context.Context) error {
	const pause = 50 * time.Millisecond
	for {
		err := a.Round(ctx)
		if !errors.Is(err, vfs.ErrLocked) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(pause):
		}
	}
}

package node

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"juno"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/interim"
	"juno/internal/node/scrub"
	sqlquery "juno/internal/query"
)

// A restored ledger answers as if it had its history (backfill_restored.go). In a process that has
// the directory's lock, a read that needs the history waits for the backfill. OpenReader gets the
// history before it returns.

const (
	// historyPoll is how often a waiting read looks whether the history is there.
	historyPoll = 10 * time.Millisecond
	// noticeEvery is the time between two warnings about the progress while reads wait.
	noticeEvery = 5 * time.Second
	// heartbeatLost is the age at which the published progress of a backfill no longer shows that
	// its process is alive.
	heartbeatLost = 10 * heartbeatEvery
)

// awaitRestored waits until the ledger has its history, if it is a restored one. It fails if the
// backfill has a problem, and at once in a ledger from OpenPresent.
func (b *backfill) awaitRestored(ctx context.Context) error {
	for s := b.db(); b.isRestored(s); s = b.db() {
		if err := cmp.Or(b.refusal(), b.lifetime.Err()); err != nil {
			return err
		}
		notYet := interimSource{s, b}.Rebuilding()
		if b.isReader() || b.problem.Load() != nil {
			return notYet
		}
		b.ensureStarted()
		b.noticeWait(juno.Index(b.reached.Load()), s.Applied())
		select {
		case <-time.After(historyPoll):
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", ctx.Err(), notYet)
		}
	}
	return nil
}

// awaitEntry is awaitRestored for a read of the entry at index, or of the state before it.
func (b *backfill) awaitEntry(ctx context.Context, index juno.Index) error {
	if index >= b.db().FirstEntry() {
		return nil
	}
	return b.awaitRestored(ctx)
}

// ensureStarted starts the backfill of a restored ledger without a node, which has none until its
// history is needed.
func (b *backfill) ensureStarted() {
	if !b.readOnly() || !b.lacksHistory() {
		return
	}
	b.control.Lock()
	defer b.control.Unlock()
	if b.lifetime.Err() == nil {
		b.start()
	}
}

// noticeWait tells the user why a read waits, at most once in noticeEvery.
func (b *backfill) noticeWait(reached, last juno.Index) {
	now, before := time.Now(), b.noticed.Load()
	due := before == nil || now.Sub(*before) >= noticeEvery
	if due && b.noticed.CompareAndSwap(before, &now) {
		b.warn(fmt.Sprintf("waiting for the history, which is being built after a restore: at "+
			"entry %d of %d", reached, last))
	}
}

// awaitForQuery is awaitRestored for a statement, unless the interim state has its whole answer.
//
// A statement can reach the missing history after it has delivered rows, when it is too late to
// start again. So it is first run to its end without delivering any.
func (b *backfill) awaitForQuery(ctx context.Context, q juno.Query) error {
	v := b.view.Load()
	if !b.isRestored(v.state) {
		return nil
	}
	rows, err := v.engine.Query(ctx, q)
	lacks := false
	if err == nil {
		for more := true; more; {
			_, more = rows.Next()
		}
		lacks, err = sqlquery.Wrap(rows).Lacks() > 0, rows.Err()
		_ = rows.Close() // the next run reports any failure
	}
	if !lacks && !sqlquery.IsMissing(err, sqlquery.MissingEntriesYet) {
		return nil
	}
	return b.awaitRestored(ctx)
}

// awaitHistory is the part of a pass that waits until the backfill has ended or failed. So a
// finished pass shows whether the archive can restore the history.
func (b *backfill) awaitHistory(_ context.Context, _ []byte, pace scrub.Pace) ([]byte, error) {
	poll := time.Tick(backfillPauseMin / 10)
	for ; b.awaitsHistory(b.db()) && b.problem.Load() == nil; <-poll {
		if err := pace(0); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// findRequest is db.Ledger.Find, and waits for the history if the request may be in it.
func (b *backfill) findRequest(
	ctx context.Context, client string, request juno.RequestID,
) (juno.Index, bool, error) {
	s := b.db()
	index, found, err := s.Find(client, request)
	if found || err != nil || !b.isRestored(s) {
		return index, found, err
	}
	if highest, err := s.HighestAtBase(client); err != nil || request > highest {
		return 0, false, err
	}
	if err := b.awaitRestored(ctx); err != nil {
		return 0, false, err
	}
	return b.db().Find(client, request)
}

// awaitBackfillElsewhere runs before a reader borrows the state. It waits while another process
// builds the history of a restored directory. If none does, it makes the reader continue state/ by
// itself, in its temporary directory.
func (l *Ledger) awaitBackfillElsewhere(o *Options) error {
	if !interim.IsSet(l.fsys, l.dir.Path) || statecopy.Dropped(l.dir) > 0 {
		return nil
	}
	ctx, last := cmp.Or(o.Context, context.Background()), l.heldPosition().Index
	for {
		marker := interim.Read(l.dir.Path)
		err := l.backfill.checkHistoryAgrees()
		if err != nil || !interim.IsSet(l.fsys, l.dir.Path) {
			return err
		}
		if !marker.IsRunning(heartbeatLost) {
			l.reader.buildsHistory = true
			l.warn(fmt.Sprintf("the history of %s has not been built since its restore, so it is "+
				"executed for this command only; to build it for good, start a gateway or run: "+
				"juno scrub %[1]s", l.dir.Path))
			return nil
		}
		last = max(last, marker.Reached)
		l.backfill.noticeWait(marker.Reached, last)
		if o.Progress != nil {
			o.Progress(int(marker.Reached), int(last))
		}
		select {
		case <-time.After(historyPoll):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

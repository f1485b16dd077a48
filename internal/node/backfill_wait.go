package node

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"juno"
	"juno/internal/archive/statecopy"
	"juno/internal/directory/interim"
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
func (l *Ledger) awaitRestored(ctx context.Context) error {
	b := &l.backfill
	for s := l.db(); l.isRestored(s); s = l.db() {
		if err := cmp.Or(l.refusal(), l.derived.ctx.Err()); err != nil {
			return err
		}
		notYet := interimSource{s, l}.Rebuilding()
		if l.reader != nil || b.problem.Load() != nil {
			return notYet
		}
		l.ensureBackfill()
		l.noticeWait(juno.Index(b.reached.Load()), s.Applied())
		select {
		case <-time.After(historyPoll):
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", ctx.Err(), notYet)
		}
	}
	return nil
}

// awaitEntry is awaitRestored for a read of the entry at index, or of the state before it.
func (l *Ledger) awaitEntry(ctx context.Context, index juno.Index) error {
	if index >= l.db().FirstEntry() {
		return nil
	}
	return l.awaitRestored(ctx)
}

// ensureBackfill starts the backfill of a restored ledger without a node, which has none until its
// history is needed.
func (l *Ledger) ensureBackfill() {
	if !l.readOnly || !l.lacksHistory() {
		return
	}
	l.backfill.control.Lock()
	defer l.backfill.control.Unlock()
	if l.derived.ctx.Err() == nil {
		l.startBackfill()
	}
}

// noticeWait tells the user why a read waits, at most once in noticeEvery.
func (l *Ledger) noticeWait(reached, last juno.Index) {
	now, before := time.Now(), l.backfill.noticed.Load()
	due := before == nil || now.Sub(*before) >= noticeEvery
	if due && l.backfill.noticed.CompareAndSwap(before, &now) {
		l.warn(fmt.Sprintf("waiting for the history, which is being built after a restore: at "+
			"entry %d of %d", reached, last))
	}
}

// awaitForQuery is awaitRestored for a statement, unless the interim state has its whole answer.
//
// A statement can reach the missing history after it has delivered rows, when it is too late to
// start again. So it is first run to its end without delivering any.
func (l *Ledger) awaitForQuery(ctx context.Context, q juno.Query) error {
	v := l.view.Load()
	if !l.isRestored(v.state) {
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
	return l.awaitRestored(ctx)
}

// findRequest is db.Ledger.Find, and waits for the history if the request may be in it.
func (l *Ledger) findRequest(
	ctx context.Context, client string, request juno.RequestID,
) (juno.Index, bool, error) {
	s := l.db()
	index, found, err := s.Find(client, request)
	if found || err != nil || !l.isRestored(s) {
		return index, found, err
	}
	if highest, err := s.HighestAtBase(client); err != nil || request > highest {
		return 0, false, err
	}
	if err := l.awaitRestored(ctx); err != nil {
		return 0, false, err
	}
	return l.db().Find(client, request)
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
		if err := l.checkHistoryAgrees(); err != nil || !interim.IsSet(l.fsys, l.dir.Path) {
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
		l.noticeWait(marker.Reached, last)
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

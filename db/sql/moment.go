package sql

import (
	"context"

	"juno"
	"juno/internal/query"
)

// A time names a state only if no further entry with that time can be committed. The time is then
// settled. An entry gets its time before it is final, so an entry stamped before t can appear after
// t. The first entry with a later time settles t; if there is none yet, Options.Settle waits until
// t is settled or says that it cannot.

// Every table of the ledger has a hidden column as_of, the log index at which it is read. "FROM
// accounts AS OF 1200" and "FROM accounts AS OF TIMESTAMP '2026-03-31 23:59:59'" set it. Without AS
// OF a table is read at the statement's head, which is usually the newest entry that existed when
// the statement began. An index may be any integer expression, also over tables further left in the
// FROM clause, so moments can be joined. A moment that does not exist yet, or whose history is not
// held, is an error, never an empty answer.
//
// A time names the last entry that was committed at or before it, and its answer stays the same for
// ever. An entry gets its time before it is final, so the present moment can still get entries: the
// engine waits for them, or says that it cannot (moment.go). The exception is a pinned statement
// that reads its clock: there, every time from the head's up to the clock's names the head. The
// clocks of a statement, such as now() and CURRENT_DATE, stand still while it runs.
//
// A result has times in UTC, as 2026-03-31T23:59:59.000Z, and accounting dates as the text
// 2026-03-31. The reports by date are functions whose column as_of follows their arguments
// (tables_books.go). Package db/internal/books computes them from a view (report*.go).

// aheadMax is how far a time may be ahead of this machine's clock and still be waited for. It
// allows for a time that comes from another machine's clock.
const aheadMax juno.Millis = 1000

// settleAll settles t before the statement runs. t is the latest of its times that are known in
// advance (plan.latestMoment), or 0 if there is none. If entries up to t have been committed
// meanwhile, the head moves forward to include them:
//   - An ordinary statement takes the newest entry.
//   - A pinned statement must get the same head on all nodes, so it takes the last entry at or
//     before t.
//   - A statement that reads uncommitted entries keeps its head.
func (r *run) settleAll(ctx context.Context, t juno.Millis) error {
	r.ctx = ctx
	if t == 0 || t < r.head.Time {
		return nil
	}
	// A transaction keeps its head, because its writes follow that entry.
	if err := r.settle(t); err != nil || r.pending {
		return err
	}
	if !r.pinned {
		r.head = r.source.Head()
		return nil
	}
	at, err := r.source.IndexAt(ctx, t)
	if err != nil || at <= r.head.Index {
		return err
	}
	r.head, err = r.source.HeadAt(at)
	return err
}

// settle waits until t is settled, or returns why it cannot.
func (r *run) settle(t juno.Millis) error {
	if t < r.head.Time || t <= r.settled {
		return nil
	}
	if now := r.options.Now(); t > now+aheadMax {
		return refuse("omit the time to read up to the newest entry, or go by accounting dates, "+
			"as account_statement(account, first_day, last_day) does",
			"time %s has not come yet: the last entry is %d of %s", t, r.head.Index, r.head.Time)
	}
	if err := r.options.Settle(r.ctx, t); err != nil {
		return err
	}
	r.settled = t
	return nil
}

// indexAt returns the last entry with a time at or before t, once t is settled. For a pinned
// statement that has read its clock (r.timed), every time from the head's up to that clock's stands
// for the head, as in AS OF TIMESTAMP now().
func (r *run) indexAt(t juno.Millis) (juno.Index, error) {
	if r.pinned && r.head.Time <= t && t <= r.timed {
		return r.head.Index, nil
	}
	if err := r.settle(t); err != nil {
		return 0, err
	}
	at, err := r.source.IndexAt(r.ctx, t)
	switch {
	case err != nil:
		return 0, err
	case at < r.low && r.rebuilding != nil:
		return 0, r.lacks()
	case at < r.low || at == 0:
		refusal := query.NoStateAtTime(t, r.begins(), r.held())
		if r.low <= 1 { // no history is missing, so the time is before the ledger's creation
			refusal.Hint = "AS OF goes by the time of the commit; " +
				"for an accounting date, read a report such as balances('2026-03-31')"
		}
		return 0, refusal
	case at > r.head.Index:
		return 0, r.late(t)
	}
	return at, nil
}

// begins returns the time of the first state that is held.
func (r *run) begins() juno.Millis {
	first, err := r.source.HeadAt(r.low)
	if err != nil {
		return r.head.Time // only for a message
	}
	return first.Time
}

// late returns the error for a time that includes entries after the statement's head, once that
// head can no longer move.
func (r *run) late(t juno.Millis) error {
	if r.pending {
		return refuse("ask for an earlier time, or after the transaction",
			"time %s includes entries after the transaction's snapshot, entry %d", t, r.head.Index)
	}
	return refuse("the index of an entry does instead of a time, too",
		"entries of %s came while the statement ran: ask again", t)
}

// entryAt returns the last entry with a time at or before t, but none after the statement's head.
// It serves conditions on committed_at, and unlike indexAt it does not wait until t is settled.
func (r *run) entryAt(t juno.Millis) (juno.Index, error) {
	if t >= r.head.Time {
		return r.head.Index, nil
	}
	at, err := r.source.IndexAt(r.ctx, t)
	return min(at, r.head.Index), err
}

package state

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// Pending entries end at their deadlines in steps. Each step is a log entry without a command. It
// either expires some holds, or captures one scheduled payment. So a log entry moves the money of
// at most one client, and its work is bounded however many deadlines are due.

const (
	// A step handles at most dueReadMax deadlines, and stops once their pending entries exceed
	// dueBytesMax bytes. Both limits are part of juno.RulesAtomic.
	dueReadMax, dueBytesMax = 256, 256 << 10
	// dueReadFirst is the number of deadlines in a step's first scan. It is small, because a step
	// that captures a payment needs to see only the next one.
	dueReadFirst = 4
)

// enqueue adds a deadline to the queue, which is a range of elements whose keys sort by time.
// Progress.due is the position from which steps read that queue, and enqueue moves it back if the
// new deadline is earlier.
func (r *run) enqueue(at journal.Place, q journal.Name) {
	r.m.staged.put(journal.AppendQueueKey(r.m.key[:0], at), nil,
		journal.AppendName(r.m.value[:0], q))
	if r.progress.due.Time == 0 || at.Compare(r.progress.due) < 0 {
		r.progress.due = at
	}
}

// takeDue takes a step if a deadline is due, unless the ledger is halted or deadlines are held.
func (r *run) takeDue() (juno.Result, error) {
	if due, ok := r.progress.Due(); !ok || due > r.entry.Time {
		return accepted, nil
	}
	if mode, err := r.readMode(); mode.Halted || mode.HeldAt != 0 || err != nil {
		return accepted, err
	}
	r.stage()
	if err := r.walkQueue(); err != nil || len(r.fx.statements) == 0 {
		return accepted, err
	}
	r.progress.quiet = r.entry.Index + 1
	r.fx.Ops = appendJournalOps(r.fx.Ops, &r.fx.movements, r.fx.statements)
	result := r.outcome(&hopper.Outcome{
		Value: hopper.Unit{}, Ops: effects.RecordDue(r.fx.statements),
	})
	if result.Status == juno.StatusOK && r.progress.follows(juno.RulesControls) {
		result.Value = dueValue(r.fx.statements)
	}
	return result, nil
}

// deadline is an element of the queue: its position, and the name of its pending entry.
type deadline struct {
	journal.Place
	journal.Name
}

// walkQueue ends as many due pending entries as one step may. It leaves Progress.due at the first
// deadline that still has an open entry, or where the step reached its limits. At the end of the
// queue, it sets Progress.due to zero.
func (r *run) walkQueue() error {
	var next []deadline
	for read, bytes := 0, 0; ; read, next = read+1, next[1:] {
		if len(next) == 0 {
			// The first scan reads dueReadFirst deadlines. A later one reads as many as the step
			// may still take, and one more, at which the next step begins.
			var err error
			next, err = r.readQueue(min(dueReadFirst+read*dueReadMax, dueReadMax+1-read))
			if len(next) == 0 || err != nil {
				r.progress.due = journal.Place{}
				return err
			}
		}
		d := next[0]
		if r.progress.due = d.Place; read == dueReadMax || bytes > dueBytesMax {
			return nil
		}
		p, err := r.pendingEntry(d.Name)
		if p == nil || err != nil {
			return cmp.Or(err, fmt.Errorf("%w: the deadline of %q has no entry", juno.ErrMalformed,
				d.Reference))
		}
		// Deadlines stay in the queue. Skip one whose entry has ended, or has been given another
		// deadline.
		if bytes += len(p.before); p.State == journal.StatePending && p.Expires == d.Time {
			if d.Time > r.entry.Time || !r.stepTakes(p) {
				return nil
			}
			if err := r.endDue(p); err != nil {
				return err
			}
		}
		// Move to the first position after this deadline.
		r.progress.due.Statement++
	}
}

// readQueue returns the next n deadlines from Progress.due on, or as many as there are.
func (r *run) readQueue(n int) (all []deadline, _ error) {
	var failed error
	from := journal.AppendQueueKey(nil, r.progress.due)
	err := r.view.Scan([]byte(journal.QueuePrefix), from, func(key, value []byte) bool {
		at, errKey := journal.ParseQueueKey(key)
		q, errValue := journal.ParseName(value)
		all, failed = append(all, deadline{at, q}), cmp.Or(errKey, errValue)
		return failed == nil && len(all) < n
	})
	return all, cmp.Or(err, failed)
}

// stepTakes reports whether the current step can end one more pending entry. A capture must be
// alone in its step.
func (r *run) stepTakes(p *pendingEntry) bool {
	ended := r.fx.statements
	return len(ended) == 0 || !p.Scheduled && ended[0].Verb == journal.Expire
}

// endDue captures or releases a pending entry at its deadline. A scheduled payment that is refused,
// for example for the status of an account, expires instead.
func (r *run) endDue(p *pendingEntry) error {
	st, state := effects.Ended(journal.Expire, p.name), journal.StateExpired
	if p.Scheduled {
		capture := effects.Ended(journal.Capture, p.name)
		err := r.payScheduled(p, &capture.Entry)
		if err == nil {
			st, state = capture, journal.StateCaptured
		}
		if refusal, refused := errors.AsType[*Refusal](err); refused {
			p.Code = refusal.Code
		} else if err != nil {
			return err
		}
	}
	if err := r.end(p, state); err != nil {
		return err
	}
	r.writeTrees()
	r.putPending(p)
	r.fx.statements = append(r.fx.statements, st)
	return nil
}

// payScheduled captures a scheduled payment, and fills in e as its journal entry.
func (r *run) payScheduled(p *pendingEntry, e *journal.Entry) (err error) {
	if err := r.checkUnrevoked(p); err != nil {
		return err
	}
	// Tags that were added later are already stored under the payment's reference.
	e.Postings, e.Memo, e.Tags = p.lines(), p.Memo, p.Tags
	if e.Date, err = r.lateDate(p.Expires); err != nil {
		return err
	}
	r.dated = e.Date
	if err := r.payPending(p, slices.Clone(p.Postings), e.Postings); err != nil {
		return err
	}
	if e.Date != 0 {
		if err := r.noteLatest(e.Date); err != nil {
			return err
		}
	}
	return r.notePosted(p.name, e)
}

// lateDate returns the accounting date of a scheduled payment, or 0 for the commit day. Since
// juno.RulesHold the date is the day of the deadline. If the books are closed for that day, it is
// the first open day.
func (r *run) lateDate(deadline juno.Millis) (journal.Date, error) {
	day := journal.DateOf(deadline)
	if day == r.today() || !r.progress.follows(juno.RulesHold) {
		return 0, nil
	}
	closed, _, err := r.date(keyClosed)
	if day <= closed {
		day = journal.DateOfTime(closed.Time().AddDate(0, 0, 1))
	}
	if day == r.today() {
		return 0, err
	}
	return day, err
}

// notePosted stores the postings of a scheduled payment under its reference, which from then on
// names the journal entry.
func (r *run) notePosted(q journal.Name, e *journal.Entry) error {
	ref, before, err := r.referenceOf(q.Reference, q.Client)
	if ref == nil || err != nil {
		return cmp.Or(err, fmt.Errorf("%w: pending entry %q has no reference", juno.ErrMalformed,
			q.Reference))
	}
	ref.Posted, ref.Postings, ref.Date = r.entry.Index, e.Postings, e.Date
	r.rewriteReference(q.Reference, q.Client, before, ref)
	return nil
}

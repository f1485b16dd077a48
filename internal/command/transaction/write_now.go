package transaction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// writeAtOnce sends a statement that is not buffered.
func (s *Session) writeAtOnce(ctx context.Context, st *Statement) (*Result, error) {
	b := &buffer{independent: true}
	b.request, b.untried = st.Request, st.Untried
	if err := b.addStatement(st, 0); err != nil {
		return nil, err
	}
	if err := s.identifyReturned(ctx, st, b); err != nil {
		return nil, err
	}
	if err := cmp.Or(checkEach(b.items), s.checkRepeated(st, b, b.items)); err != nil {
		return nil, err
	}
	if err := s.checkWords(ctx, b.items); err != nil {
		return nil, err
	}
	// byRows says that the mode lets the rows apply one by one, and checked that the write depends
	// on what the block has read.
	byRows := b.count == 1 || st.Mode == Immediate ||
		st.Mode == Atomic && (!s.batches() || st.returnsStatus)
	checked := s.reads.any() || s.depends() && st.Mode != Immediate
	// separate says that each row has its own request number. In the mode Atomic that normally
	// holds even if the rows apply atomically, as it would if each were sent by itself.
	separate := !checked && (byRows || st.Mode == Atomic && !st.Untried)
	if separate && st.Request != 0 && st.Numbers != 0 && b.count > st.Numbers {
		return nil, fail("22023", "%d rows under a number for %d", b.count, st.Numbers).
			advise(fmt.Sprintf("SET juno.rows = %d, and then SHOW juno.request.", b.count))
	}
	if byRows && !checked {
		return s.writeRows(ctx, st, b.items)
	}
	if err := s.learnRules(ctx); err != nil {
		return nil, err
	}
	if !s.groups() {
		return nil, fail("0A000", "a write after a SERIALIZABLE or locked read needs rules "+
			"version %d", juno.RulesJournal).advise("An administrator runs juno upgrade.")
	}
	return s.writeWhole(ctx, st, b, separate)
}

// writeRows sends each row, or each entry of postings, as a command that stands by itself.
func (s *Session) writeRows(ctx context.Context, st *Statement, items []*item) (*Result, error) {
	if err := s.learnKeys(ctx, items); err != nil {
		return nil, err
	}
	defer s.unlock(len(s.locker.held))
	if err := s.lockWritten(ctx, writtenKeys(items), nil, lockWrite); err != nil {
		return nil, err
	}
	texts := make([]string, len(items))
	for i, it := range items {
		texts[i] = it.Text
	}
	outcomes, err := s.submit(ctx, st.Request, texts)
	if err != nil {
		return nil, err
	}
	r := &Result{write: st.Write, outcomes: outcomes}
	for i, it := range items {
		o := outcomes[i]
		if it.unique && o.Replayed && (st.Request == 0 || !s.isRequest(ctx, o)) {
			o = duplicate(it, o)
		}
		if !it.skips(o, outcomes[i].Replayed) {
			r.add(it, o, 0, s.ledger.Client())
		} else if !outcomes[i].Replayed {
			s.skipped.add(it, o, false)
		}
	}
	return r.sorted(), nil
}

// writeWhole sends a statement atomically, under the preconditions of the block. separate is passed
// to commit.
func (s *Session) writeWhole(
	ctx context.Context, st *Statement, b *buffer, separate bool,
) (*Result, error) {
	r := &Result{write: st.Write}
	for attempt := 1; ; attempt++ {
		if err := s.filterRows(ctx, st, b, r, separate); err != nil || b.count == 0 {
			return r.sorted(), err
		}
		if separate && checkBatch(b.count, b.bytes) != nil {
			return s.writeParts(ctx, b, r)
		}
		v, err := s.commit(ctx, b, separate)
		switch {
		case err != nil:
			return nil, err
		case v.isRace() && st.Request == 0 && attempt < attemptsMax:
			// Try again, so that ON CONFLICT skips the row. The application has not been told yet
			// that the row is new.
			b.tried, b.summary = 0, summary{}
			continue
		case v.isRace():
			return nil, insertedRowConflict()
		case isRefused(v.Outcome) && !st.returnsStatus && !v.isPartial():
			return nil, refusedItem(v.culprit, v.Outcome)
		}
		r.addAll(&v, s.ledger.Client())
		return r.sorted(), nil
	}
}

// isPartial reports whether some items have applied and others are refused. That happens on a retry
// of numbered rows that were first sent one by one.
func (v *verdict) isPartial() bool {
	return slices.ContainsFunc(v.each, func(o juno.Outcome) bool { return !isRefused(o) }) &&
		slices.ContainsFunc(v.each, isRefused)
}

// filterRows tries a statement if necessary, and drops the rows that ON CONFLICT skips. It also
// drops the rows that are replays, and adds them to the result, because an atomic batch cannot have
// both replays and new commands.
func (s *Session) filterRows(
	ctx context.Context, st *Statement, b *buffer, r *Result, separate bool,
) (err error) {
	mayReplay := separate && slices.ContainsFunc(b.items, func(it *item) bool {
		return it.entry != nil && !it.unnamed && !it.unique
	})
	// A statement that needs several batches is tried too, so that a refusal is normally found
	// before any part is committed.
	tries := st.SkipConflicts || mayReplay || separate && checkBatch(b.count, b.bytes) != nil
	if st.Request != 0 && (tries || !separate) {
		var index juno.Index
		if b.logged, index, err = s.Logged(ctx, st.Request); err != nil {
			return err
		}
		if index != 0 && s.state == Idle { // a resend must drop the same rows as the first attempt
			s.snapshot = index - 1
		}
	}
	if !tries {
		return nil
	}
	s.time = wallClock()
	replays, err := s.admit(ctx, b)
	for _, f := range replays {
		r.add(f.item, f.Outcome, 0, s.ledger.Client())
		s.repeated.note(repetition{}, f.Outcome)
	}
	if err := s.checkRepeated(st, b, b.items); err != nil {
		return err
	}
	if e, ok := errors.AsType[*Error](err); ok && e.Refusal != nil && st.returnsStatus {
		return nil // the commit gives each row its status
	}
	return err
}

// writeParts sends a statement that has passed its trial and is too large for one atomic batch.
func (s *Session) writeParts(ctx context.Context, all *buffer, r *Result) (*Result, error) {
	items, request := all.live(), all.request
	for sent := 0; sent < len(items); {
		part := &buffer{independent: true}
		part.request = request
		for _, it := range items[sent:] {
			if checkBatch(part.count+1, part.bytes+len(it.Text)) != nil {
				break
			}
			part.items = append(part.items, it)
			part.account(it, 1)
		}
		v, err := s.commit(ctx, part, true)
		switch {
		case err != nil:
		case v.Err != nil:
			err = v.Err
		case isRefused(v.Outcome):
			err = refusedItem(v.culprit, v.Outcome)
		}
		if err != nil && sent > 0 {
			err = &CommittedError{Err: err, Entries: r.Committed(), Rows: items[sent].rows[0]}
		}
		if err != nil {
			return nil, err
		}
		r.addAll(&v, s.ledger.Client())
		if sent += part.count; request != 0 {
			request += juno.RequestID(part.count)
		}
	}
	return r.sorted(), nil
}

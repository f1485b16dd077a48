package transaction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"

	"juno"
	"juno/internal/command/statekey"
)

// writeAtOnce sends a statement that is not buffered.
func (s *Session) writeAtOnce(ctx context.Context, st *Statement) (*Result, error) {
	b := &buffer{independent: true}
	b.request, b.untried = st.Request, st.Untried
	p, newBytes := s.growing.packed, 0
	var err error
	if p != nil {
		newBytes, err = s.checkPacked(ctx, st, p, b)
	} else if err = s.checkUnpacked(st, b); err == nil {
		err = s.adoptLoggedNames(ctx, st, b)
	}
	if err != nil {
		return nil, err
	}
	// checked says that the write depends on the result of its query, and so needs preconditions.
	byRows, checked := b.count == 1 || st.Mode == Immediate, s.reads.any()
	// separate says that each row has its own request number. That normally holds even if the rows
	// apply atomically, as it would if each were sent by itself.
	separate := !checked && (byRows || !st.Untried)
	if separate && st.Request != 0 && st.Numbers != 0 && b.count > st.Numbers {
		return nil, fail("22023", "%d rows under a number for %d", b.count, st.Numbers).
			advise(fmt.Sprintf("SET juno.rows = %d, and then SHOW juno.request.", b.count))
	}
	switch {
	case !byRows || checked:
	case p == nil:
		return s.writeRows(ctx, st, b.count, oneChunk(b.items))
	default:
		if err := s.reserveBeside(ctx, b.count*outcomeBytes+newBytes); err != nil {
			return nil, err
		}
		return s.writeRows(ctx, st, b.count, p.chunks)
	}
	if !st.SkipConflicts { // otherwise the trial may drop enough rows
		if err := checkBatch(b.count, b.bytes); err != nil {
			return nil, err
		}
	}
	if p != nil {
		if err := s.unpack(ctx, p, b); err != nil {
			return nil, err
		}
	}
	return s.writeWhole(ctx, st, b, separate)
}

// checkUnpacked adds the rows of a statement to an empty buffer, and checks what needs no trial.
func (s *Session) checkUnpacked(st *Statement, b *buffer) error {
	if err := b.addStatement(st, 0); err != nil {
		return err
	}
	b.identifyReturned(st)
	return cmp.Or(checkEach(b.items), s.checkRepeated(st, b, b.items))
}

// chunks yields the items of a statement in order, some at a time. It can be iterated repeatedly.
type chunks = iter.Seq[[]*item]

func oneChunk(items []*item) chunks { return func(yield func([]*item) bool) { yield(items) } }

// writeRows sends each row, or each entry of postings, as a command that stands by itself.
// count is the number of items.
func (s *Session) writeRows(
	ctx context.Context, st *Statement, count int, all chunks,
) (*Result, error) {
	texts := make([]string, 0, count)
	var keys []statekey.Key
	for items := range all {
		if err := s.learnKeys(ctx, items); err != nil {
			return nil, err
		}
		keys = append(keys, writtenKeys(items)...)
		for _, it := range items {
			texts = append(texts, it.Text)
		}
	}
	defer s.unlock(len(s.locker.held))
	if err := s.lockWritten(ctx, keys, nil, lockWrite); err != nil {
		return nil, err
	}
	outcomes, err := s.submit(ctx, st.Request, texts)
	if err != nil {
		return nil, err
	}
	r := newResult(st)
	r.outcomes = outcomes
	for items := range all {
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
		outcomes = outcomes[len(items):]
	}
	return r.sorted(), nil
}

// writeWhole sends a statement atomically. separate says that each item is a command of its own, as
// for commit.
func (s *Session) writeWhole(
	ctx context.Context, st *Statement, b *buffer, separate bool,
) (*Result, error) {
	r := newResult(st)
	for attempt := 1; ; attempt++ {
		if err := s.filterRows(ctx, st, b, r, separate); err != nil || b.count == 0 {
			return r.sorted(), err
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
		case isRefused(v.Outcome) && !r.returnsStatus && !v.isPartial():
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
) error {
	mayReplay := separate && slices.ContainsFunc(b.items, func(it *item) bool {
		return it.entry != nil && !it.unnamed && !it.unique
	})
	tries := st.SkipConflicts || mayReplay
	if tries || !separate {
		if err := s.findLogged(ctx, b); err != nil {
			return err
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
	if e, ok := errors.AsType[*Error](err); ok && e.Refusal != nil && r.returnsStatus {
		return nil // the commit gives each row its status
	}
	return err
}

// findLogged looks up the request number of a statement, if it has one.
func (s *Session) findLogged(ctx context.Context, b *buffer) (err error) {
	if b.request == 0 {
		return nil
	}
	b.logged, b.loggedAt, err = s.Logged(ctx, b.request)
	if b.loggedAt != 0 && s.state == Idle { // a resend must drop the same rows as the first attempt
		s.snapshot = b.loggedAt - 1
	}
	return err
}

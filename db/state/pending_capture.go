package state

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// capture executes a Capture, the i-th statement. It pays all of a pending entry, or the part that
// the statement gives. The rest is released, unless the statement has the word keep.
func (j *journalRun) capture(i int, p *pendingEntry, st *effects.Applied) (err error) {
	e, keep := &st.Entry, st.Target.Keep
	if err := j.checkCapturable(p, e.Force); err != nil {
		return err
	}
	// part is the captured amount of each side, and lines are the postings to book.
	pending := p.lines()
	part, lines := slices.Clone(p.Postings), pending
	if e.HasPart() {
		state := "pending"
		if e.Force && !keep { // such a capture may exceed what is pending
			state = ""
		}
		if part, err = j.partOfPending(p, state, &st.Statement); err != nil {
			return err
		}
		lines = j.linesOf(part, e)
	}
	if err := j.inheritTags(p, e); err != nil {
		return err
	}
	e.Postings, e.Memo = lines, cmp.Or(e.Memo, p.Memo)
	if e.Force {
		err = j.forcePending(p, part, lines, keep)
	} else {
		err = j.payPending(p, part, lines)
	}
	if err != nil {
		return err
	}
	whole := journal.AllZero(p.Postings)
	if !whole && p.exchanges() {
		if err := j.checkExchangePart(p); err != nil {
			return err
		}
	}
	switch {
	case whole || !keep:
		// A forced capture may follow a failed scheduled payment, whose error code no longer
		// applies.
		p.Code = ""
		if err := j.end(p, journal.StateCaptured); err != nil {
			return err
		}
	case len(p.Lines) > 0:
		// A part stays pending, and its lines are stored as they were written.
		left, ok := effects.Deduct(pending, lines)
		if !ok {
			return refuseSum
		}
		j.setLines(p, journal.WithoutZeros(left))
	}
	return j.record(i, st.Recorded())
}

// checkCapturable refuses signers other than the holder, and a pending entry that has ended. A
// forced capture may also follow the expiry.
func (j *journalRun) checkCapturable(p *pendingEntry, force bool) error {
	if err := j.checkHolder(p, nil, "capture"); err != nil {
		return err
	}
	// A hold may be past its deadline before the ledger has expired it. A scheduled payment that is
	// due cannot be forced, because the ledger is about to capture it.
	expires := p.State == journal.StatePending && !p.Scheduled
	if force && (expires || p.State == journal.StateExpired) {
		return nil
	}
	return j.checkPayable(p)
}

// inheritTags gives a capture the current tags of its pending entry, in addition to its own.
func (j *journalRun) inheritTags(p *pendingEntry, e *journal.Entry) error {
	later, _, err := j.annotations(p.name)
	if err != nil {
		return err
	}
	tags := p.Tags
	for _, a := range later {
		tags = journal.MergeTags(tags, []journal.Tag{a.Tag})
	}
	e.Tags = journal.MergeTags(tags, e.Tags)
	// Since juno.RulesParties the total is not limited, because a payer could use such a limit to
	// prevent the capture. Each of the three sources of tags has its own limit.
	if len(e.Tags) > journal.TagsMax && !j.progress.follows(juno.RulesParties) {
		return refuse(juno.CodeSize, "with those of %q the entry has more than %d tags; "+
			"tag KEY \"\" leaves one out", p.name.Reference, journal.TagsMax)
	}
	return nil
}

// payPending books the postings lines, whose sums by side are part, and takes them off the pending
// entry. The entry has reserved the funds and the space below the ceilings, so they are not checked
// again, except for an unfunded debit (see reserve). The status of each account is checked. These
// checks precede the first write.
func (r *run) payPending(p *pendingEntry, part, lines []journal.Posting) error {
	left := slices.Clone(p.Postings)
	if err := r.deductPending(p, left, part); err != nil {
		return err
	}
	var sum sums
	r.m.slots = r.m.slots[:0]
	moves := !journal.AllZero(lines)
	for _, l := range lines {
		at, err := r.slot(l.Account, l.Currency)
		if err != nil {
			return err
		}
		if moves && l.Amount.Sign() == 0 {
			// A posting of zero has reserved nothing, so its account may have been closed since.
			continue
		}
		s := &r.m.slots[at]
		if err := r.checkStatus(s.name, s.terms, s.tree, l.Debit); err != nil {
			return r.conceal(s.name, err)
		}
		s.balance.Amount = sum.add(s.balance.Amount, l.Change())
	}
	captured := p.capturedWith(part, &sum)
	if err := sum.err(); err != nil {
		return err
	}
	for _, at := range p.Unfunded {
		if err := r.checkUnfunded(&part[at]); err != nil {
			return err
		}
	}
	p.Postings, p.Captured = left, captured
	if err := r.release(part); err != nil {
		return err
	}
	return r.writeSlots()
}

// deductPending calls deduct, and makes sure that the refusal quotes no amount that the sender may
// not see.
func (r *run) deductPending(p *pendingEntry, left, part []journal.Posting) error {
	err := r.deduct(p.name.Reference, left, part, "pending")
	if err == nil || r.owns(p.name.Client) {
		return err
	}
	hidden := 0
	for _, l := range left {
		if !r.scope.Covers(l.Account) {
			hidden++
		}
	}
	// If one of two postings is hidden, the visible one has the same amount.
	if hidden == 0 || hidden == 1 && len(left) == 2 {
		return err
	}
	return refuse(juno.CodeExcess, "a posting is more than is pending of %q", p.name.Reference)
}

// capturedWith returns the captured amount of each posting after one more part.
func (p *pendingEntry) capturedWith(part []journal.Posting, sum *sums) []juno.Amount {
	captured := make([]juno.Amount, len(part))
	for i := range part {
		captured[i] = sum.add(p.Captured[i], part[i].Amount)
	}
	return captured
}

// checkUnfunded checks the capture of a debit that only a credit of the same pending entry was to
// cover. It refuses a capture that takes the debit without that credit, unless the account has
// other funds.
func (r *run) checkUnfunded(debit *journal.Posting) error {
	if debit.Amount.Sign() == 0 {
		return nil
	}
	s := &r.m.slots[r.findSlot(debit.Account, debit.Currency)]
	// The credits of this capture cover the debit.
	if s.balance.Amount.Cmp(s.initial) >= 0 {
		return nil
	}
	c := s.change(s.initial, s.balance.Amount)
	// The debit is still in the pending sums, and must not count against the funds twice.
	c.held = &journal.Held{Debits: beyond(s.held.Debits, debit.Amount.Neg())}
	return r.conceal(s.name, r.checkFloor(c))
}

// forcePending books a forced capture. That is a payment of its own, which uses up as much of the
// pending entry as there is, and may exceed it. With keep it may not exceed the entry, because the
// rest would not balance.
func (j *journalRun) forcePending(p *pendingEntry, part, lines []journal.Posting, keep bool) error {
	if err := j.checkPayersInScope(p, lines); err != nil {
		return err
	}
	covered, left := slices.Clone(part), slices.Clone(p.Postings)
	for i := range covered {
		if !keep && covered[i].Amount.Cmp(left[i].Amount) > 0 {
			covered[i].Amount = left[i].Amount
		}
	}
	if err := j.deductPending(p, left, covered); err != nil {
		return err
	}
	var sum sums
	p.Postings, p.Captured = left, p.capturedWith(part, &sum)
	if err := sum.err(); err != nil {
		return err
	}
	// An expired entry has already released its amounts.
	if p.State == journal.StatePending {
		if err := j.release(covered); err != nil {
			return err
		}
	}
	j.chargeReversal(lines)
	return j.payForced(lines)
}

package state

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/db/effects"
	"juno/internal/command/journal"
)

// Since juno.RulesHold, reversing a refund makes its amount refundable again. The amount that is
// left to refund of a journal entry is its postings, less what is left of its refunds. A change of
// what is left of one entry therefore changes the entry that it refunds in the opposite direction,
// and so on up to the first payment.
//
// For example, a payment of 100 with a refund of 30 has 70 left. If that refund is reversed, the
// payment has 100 left again.

// storedEntry is the stored record of a journal entry or a group. name is the name that it is
// stored under, and before is the value that it was read from.
type storedEntry struct {
	*journal.Reference
	name   journal.Name
	before []byte
}

// storedEntry returns the entry with a stored name, or nil.
func (r *run) storedEntry(q journal.Name) (*storedEntry, error) {
	ref, before, err := r.referenceOf(q.Reference, q.Client)
	if ref == nil || err != nil {
		return nil, err
	}
	return &storedEntry{ref, q, before}, nil
}

// linkedEntry returns an entry that another stored entry names, and charges for reading it. That
// entry must exist.
func (r *run) linkedEntry(q journal.Name) (*storedEntry, error) {
	e, err := r.storedEntry(q)
	if e == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: %s has no reference %q, which another one names",
			juno.ErrMalformed, q.Client, q.Reference))
	}
	return e, r.chargeElement(e.before)
}

// rest returns the postings that a Reverse without an amount takes back.
func (e *storedEntry) rest() []journal.Posting {
	if len(e.Left) > 0 {
		return journal.WithoutZeros(e.Reversible())
	}
	return e.Reversible()
}

// leftByLine returns the amount that is left to refund of each of the entry's lines, its postings
// as they were written.
func (e *storedEntry) leftByLine(sum *sums) []journal.Posting {
	lines, left := e.Lines(), e.Reversible()
	// Nothing was refunded, or the rest is already stored line by line.
	if len(left) == len(lines) {
		return left
	}
	// All of the entry was reversed, so zero is left of each line.
	if len(left) == 0 {
		return sum.less(lines, lines)
	}
	// Earlier rules have stored one sum for each side, which must be spread over the lines.
	taken, ok := effects.Deduct(lines, left)
	sum.overflowed = sum.overflowed || !ok
	return sum.less(lines, taken)
}

// less returns the postings a, with the amount of b[i] subtracted from each a[i].
func (s *sums) less(a, b []journal.Posting) []journal.Posting {
	a = slices.Clone(a)
	for i := range a {
		a[i].Amount = s.sub(a[i].Amount, b[i].Amount)
	}
	return a
}

// noteRefund records that the postings [from, to) of the i-th statement refund the entry with the
// name of.
func (j *journalRun) noteRefund(i int, of journal.Name, from, to int) {
	if !j.progress.follows(juno.RulesHold) {
		return
	}
	if j.refunds == nil {
		j.refunds = make(map[int][]journal.Refund)
	}
	j.refunds[i] = append(j.refunds[i], journal.Refund{Name: of, From: from, To: to})
}

// takeBack records that a part of an entry is refunded. The argument left has the remaining sum of
// each side, or is nil if nothing remains. Only the rules before juno.RulesHold use it, because it
// is all that they store.
func (j *journalRun) takeBack(e *storedEntry, part, left []journal.Posting) error {
	if j.progress.follows(juno.RulesHold) {
		return j.changeLeft(e, part, false)
	}
	j.putLeft(e, left, journal.AllZero(left))
	return nil
}

// putLeft stores what is left to refund of an entry or, if reversed is true, that the current entry
// has reversed all of it.
func (j *journalRun) putLeft(e *storedEntry, left []journal.Posting, reversed bool) {
	e.ReversedBy, e.Left = 0, left
	if reversed {
		e.ReversedBy, e.Left = j.entry.Index, nil
	}
	j.rewriteReference(e.name.Reference, e.name.Client, e.before, e.Reference)
}

var (
	refuseRefundedAgain = refuse(juno.CodeExcess, "it would repeat a refund that came back, and "+
		"less than that is left of the refunded entry")
	refuseAcrossEntries = refuse(juno.CodeAmount, "the postings pair accounts of different "+
		"entries of a reversed group: balance those of each entry")
)

// changeLeft lowers what is left to refund of an entry by a part of its postings. If restore is
// true, it adds that part back instead.
func (j *journalRun) changeLeft(e *storedEntry, part []journal.Posting, restore bool) error {
	var sum sums
	lines, before := e.Lines(), e.leftByLine(&sum)
	if restore {
		// To restore a part is to deduct it from what was refunded, so work on that amount.
		before = sum.less(lines, before)
	}
	after, ok := effects.Deduct(before, part)
	if !ok {
		return refuseRefundedAgain
	}
	change := sum.less(before, after)
	if restore {
		after = sum.less(lines, after)
	}
	if err := sum.err(); err != nil {
		return err
	}
	// A group has no postings of its own, so keep its lines before Left changes.
	if len(e.Postings) == 0 {
		e.Unnamed = lines
	}
	j.putLeft(e, after, !restore && journal.AllZero(after))
	// If this entry is itself a refund, pass the change on to the entries that it has refunded.
	for _, of := range e.Refunds {
		part := swapped(change[of.From:of.To])
		// Skip an entry whose refund has not changed. A refund of zero is passed on all the same,
		// because it decides whether the refunded entry counts as reversed.
		if journal.AllZero(part) && !journal.AllZero(lines[of.From:of.To]) {
			continue
		}
		if currency, _, err := journal.Imbalance(part); currency != "" || err != nil {
			return refuseAcrossEntries
		}
		refunded, err := j.linkedEntry(of.Name)
		if err != nil {
			return err
		}
		j.cost += int64(postingCost * len(refunded.Lines()))
		if err := j.changeLeft(refunded, part, !restore); err != nil {
			return err
		}
	}
	return nil
}

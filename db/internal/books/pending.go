package books

import (
	"juno"
	"juno/internal/command/journal"
)

// PendingScan asks for the pending entries of a range of references.
type PendingScan struct {
	Keys
	// NoTags says that nobody reads Pending.Tags.
	NoTags bool
}

// Pending is a pending entry, which may have ended. A posting that the reader may not see has only
// its side.
type Pending struct {
	journal.Pending
	Actor, Reference string
}

// PendingPosting is one side of an account in a pending entry.
type PendingPosting struct {
	journal.Posting    // with the amount that is still pending
	Captured, Released juno.Amount
}

// Posting returns the i-th posting.
func (p *Pending) Posting(i int) PendingPosting {
	l := PendingPosting{Posting: p.Postings[i], Captured: p.Captured[i]}
	if p.State != journal.StatePending {
		l.Amount, l.Released = juno.Amount{}, l.Amount
	}
	return l
}

// Payment returns the debit and the credit of an entry that has one of each, and else two postings
// without an account.
func (p *Pending) Payment() (debit, credit PendingPosting) {
	switch all := p.Postings; {
	case len(all) != 2 || all[0].Debit == all[1].Debit:
		return debit, credit
	case all[0].Debit:
		return p.Posting(0), p.Posting(1)
	}
	return p.Posting(1), p.Posting(0)
}

// Hide leaves only the side of the i-th posting.
func (p *Pending) Hide(i int) {
	p.Postings[i], p.Captured[i] = journal.Posting{Debit: p.Postings[i].Debit}, juno.Amount{}
}

package books

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// PendingScan asks for the pending entries of a range of references.
type PendingScan struct {
	Keys
	// NoTags says that nobody reads Pending.Tags.
	NoTags bool
	// Only the entries with a posting to Account are wanted, unless it is empty, and with Open only
	// those that have not ended. A scan may return others too.
	Account string
	Open    bool
	// Placed has the log entries that placed the wanted ones, unless it is zero.
	Placed Range
	// Page, if not nil, allows another order.
	Page *PendingPage
}

// PendingPage allows a scan to return the entries in the order of the log, and to end between two
// log entries once Enough reports true. Those of one log entry keep their order.
type PendingPage struct {
	Descending bool
	Enough     func() bool
}

// Pending is a pending entry, which may have ended. A posting that the reader may not see has only
// its side.
type Pending struct {
	journal.Pending
	Actor, Reference string
	// Rules is the rules version at the index that is read.
	Rules uint8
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

// Payment returns the only debit and the only credit of an entry. Where it has several, that
// posting has no account. Under rules version 4, as released, neither has one then.
func (p *Pending) Payment() (debit, credit PendingPosting) {
	if p.Rules < juno.RulesHold && len(p.Postings) != 2 {
		return debit, credit
	}
	return p.only(true), p.only(false)
}

func (p *Pending) only(debit bool) PendingPosting {
	onSide := func(l journal.Posting) bool { return l.Debit == debit }
	i := slices.IndexFunc(p.Postings, onSide)
	if i < 0 || slices.ContainsFunc(p.Postings[i+1:], onSide) {
		return PendingPosting{}
	}
	return p.Posting(i)
}

// Hide leaves only the side of the i-th posting.
func (p *Pending) Hide(i int) {
	p.Postings[i], p.Captured[i] = journal.Posting{Debit: p.Postings[i].Debit}, juno.Amount{}
}

// PendingChange is what one statement did to one side of an account in a pending entry.
type PendingChange struct {
	LogIndex, Placed juno.Index
	Entry            uint32 // place of the statement in its command
	CommittedAt      juno.Millis
	Event            string // placed, adjusted, captured, voided, expired or failed
	journal.Name
	Holder    string
	Scheduled bool
	Code      juno.Code // of the event failed

	// State, Expires and Amount are as after the statement. Captured and Released are its own.
	State   journal.State
	Expires juno.Millis
	PendingPosting
	Delta juno.Amount // Amount less what was pending before
}

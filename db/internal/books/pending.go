package books

import (
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// PendingScan asks for the pending entries of a range of references.
type PendingScan struct {
	Keys
	// NoTags is set if the caller does not read Pending.Tags.
	NoTags bool
	// If Account is not empty, only entries with a posting to it are wanted. If Open is set, only
	// entries that have not ended are wanted. A scan may return other entries too.
	Account string
	Open    bool
	// Placed, unless it is zero, is the range of log entries that placed the wanted entries.
	Placed Range
	// Page, if not nil, allows another order than by reference.
	Page *PendingPage
}

// PendingPage allows a scan to return the pending entries in log order, and to stop between two log
// entries once Enough reports true. Pending entries of the same log entry keep their order.
type PendingPage struct {
	Descending bool
	Enough     func() bool
}

// Pending is a pending entry: a journal entry that reserves its amounts until they are captured
// (posted) or released. It may have ended. A posting that the reader may not see has only its side.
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

// Posting returns the i-th posting. If the entry has ended, nothing is pending any more, and the
// amount that was not captured is returned as Released.
func (p *Pending) Posting(i int) PendingPosting {
	l := PendingPosting{Posting: p.Postings[i], Captured: p.Captured[i]}
	if p.State != journal.StatePending {
		l.Amount, l.Released = juno.Amount{}, l.Amount
	}
	return l
}

// Payment returns the only debit and the only credit of an entry. If a side has several postings,
// the result for that side is zero. Under the rules versions before juno.RulesHold, both results
// are zero in that case, as they were in the releases with those rules.
func (p *Pending) Payment() (debit, credit PendingPosting) {
	if p.Rules < juno.RulesHold && len(p.Postings) != 2 {
		return debit, credit
	}
	return p.only(true), p.only(false)
}

// only returns the entry's single debit if debit is true, and otherwise its single credit. The
// result is zero unless that side has exactly one posting.
func (p *Pending) only(debit bool) PendingPosting {
	onSide := func(l journal.Posting) bool { return l.Debit == debit }
	i := slices.IndexFunc(p.Postings, onSide)
	if i < 0 || slices.ContainsFunc(p.Postings[i+1:], onSide) {
		return PendingPosting{}
	}
	return p.Posting(i)
}

// Hide erases the i-th posting, except for whether it is a debit, for a reader who may not see its
// account.
func (p *Pending) Hide(i int) {
	p.Postings[i], p.Captured[i] = journal.Posting{Debit: p.Postings[i].Debit}, juno.Amount{}
}

// PendingChange is what one statement did to one side of an account in a pending entry.
type PendingChange struct {
	LogIndex, Placed juno.Index
	Entry            uint32 // position of the statement in its command
	CommittedAt      juno.Millis
	Event            string // placed, adjusted, captured, voided, expired or failed
	journal.Name
	Holder    string // the client that may capture or void the entry
	Scheduled bool
	Code      juno.Code // of the event failed

	// State, Expires and Amount are the values after the statement. Captured and Released are the
	// amounts that this statement captured and released.
	State   journal.State
	Expires juno.Millis
	PendingPosting
	Delta juno.Amount // Amount less what was pending before
}

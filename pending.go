package juno

import (
	"errors"
	"time"
)

// The types of the methods PostPending, Capture, Adjust, Void, Refund, Tag, LookupPending and
// Funds, which the clients of packages embedded and client have. They need rules version 4.

// ErrPending says that a reference is that of a pending entry, which has moved no money under it.
// LookupPending returns its state.
var ErrPending = errors.New("the reference is that of a pending entry")

// Hold says how a pending entry ends. With the zero value it stays until its sender captures or
// voids it.
type Hold struct {
	Holder string // the client that captures or voids it; empty: the sender
	// Until or For, which counts whole seconds from the commit, is the deadline.
	Until time.Time
	For   time.Duration
	// Scheduled captures the entry at its deadline. Otherwise it expires then.
	Scheduled bool
}

// Amendment is what Capture, Adjust, Void, Refund or Tag says about an earlier entry. A field that
// the method does not take must be zero.
type Amendment struct {
	Of string // the client that posted the earlier entry; empty: the sender. Not for Refund.

	// Reference makes a retry safe, as in a JournalEntry. It is the amendment's own.
	Reference string
	Memo      string
	// ID, Date and Tags are those of the journal entry of a Capture or a Refund.
	ID   string
	Date string
	Tags map[string]string

	// Amount with Currency, for an entry of one debit and one credit, or else Postings, is what a
	// Capture or a Refund posts, or what an Adjust leaves pending.
	Amount   Amount
	Currency string
	Postings []Posting

	Keep bool // Capture: the rest stays pending instead of being released
	// Until or For is the new deadline of an Adjust, as in a Hold.
	Until time.Time
	For   time.Duration
}

// PendingEntry is a pending entry in the ledger, also after it has ended.
type PendingEntry struct {
	Reference   string
	Client      string // who placed it
	Holder      string
	State       string // pending, captured, voided or expired
	Scheduled   bool
	ExpiresAt   Millis // 0: never
	Memo        string
	Tags        map[string]string
	Postings    []PendingPosting
	Index       Index // of the command that placed it
	CommittedAt Millis
	EndedIndex  Index // of the log entry that ended it; 0: none
	Code        Code  // why a scheduled payment expired instead of being captured
}

// PendingPosting is one line of a pending entry. Its Amount is what is still pending.
type PendingPosting struct {
	Posting
	Captured, Released Amount
}

// Funds is the balance of an account in one currency, with what pending entries have reserved.
type Funds struct {
	Currency                      string
	Balance                       Amount // credits less debits
	PendingDebits, PendingCredits Amount
	Available                     Amount // Balance less PendingDebits
}

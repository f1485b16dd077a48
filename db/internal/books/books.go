package books

import (
	"juno"
	"juno/internal/journal"
)

// EntryScan narrows journal entries. Zero fields do not narrow.
type EntryScan struct {
	Reference        string
	DateFrom, DateTo string // YYYY-MM-DD, both inclusive
	TagKey, TagValue string
	// Tagged asks for entries with tags only.
	Tagged bool
	// Entry is 1 more than the place of the entry in its command.
	Entry int
	// NoReversedBy says that nobody reads Entry.ReversedBy.
	NoReversedBy bool
}

// Entry is one journal entry.
type Entry struct {
	LogIndex          juno.Index
	Entry             uint32 // place in its command, from 0
	Actor             string
	Reference         string
	Date              string // YYYY-MM-DD
	Memo              string
	Tags              []journal.Tag
	Reverses          juno.Index
	ReversesReference string
	ReversedBy        juno.Index
	CommittedAt       juno.Millis
}

// Reference is a reference that a client has used.
type Reference struct {
	Actor, Reference     string
	LogIndex, ReversedBy juno.Index
	Digest               journal.Digest
}

// Balance is what an account held in one currency at the end of an accounting date.
type Balance struct {
	Account, Currency string
	Kind              journal.Kind
	Stored            juno.Amount // credits less debits
}

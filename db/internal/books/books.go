package books

import (
	"juno"
	"juno/internal/command/journal"
)

// This file has rows that package db supplies to the accounting tables of SQL, and the scans by
// which a query asks for them. A field whose name begins with No lets the source skip work.

// EntryScan selects journal entries, and names the fields that the caller does not need. A field
// with its zero value selects everything.
type EntryScan struct {
	Reference        string
	Captures         string     // the reference of the pending entry that it captures
	Reverses         juno.Index // the log index of the entry that it reverses
	DateFrom, DateTo string     // YYYY-MM-DD, both inclusive
	TagKey, TagValue string
	// Tagged asks for entries with tags only.
	Tagged bool
	// OnlyTags is set if the caller reads only the requested tags, and who set them when.
	OnlyTags bool
	// Entry selects by position in the command: it is that position plus 1.
	Entry int
	// NoReversedBy is set if the caller reads neither Entry.ReversedBy nor Entry.Refunded.
	NoReversedBy bool
	// NoRefunded is set if the caller does not read Entry.Refunded.
	NoRefunded bool
	// NoTags is set if the caller does not read Entry.Tags, Entry.Original or Entry.Taggings.
	NoTags bool
	// Lists, if not nil, is a further restriction that every wanted entry satisfies.
	Lists *Lists
	// NoReverses is set if the caller reads only the reference of a reversed entry. NoCaptures is
	// the same for a captured entry.
	NoReverses, NoCaptures bool
}

// ChangeScan describes what a query of the table accounts_history does not need.
type ChangeScan struct {
	// Names and Accounts select accounts, and the others may be left out. Accounts is sorted, and
	// lies within Names. If it is nil, it does not restrict the scan.
	Names    Keys
	Accounts []string
	// With NoDetails, the caller reads only an account's name, currency, balance and version. With
	// NoBalance, it reads neither the balance nor the version.
	NoDetails, NoBalance bool
	NoOwner, NoFloor     bool // the owner's key is not read; the floor is not read
	NoEntry              bool // neither the actor nor the commit time is read
}

// Lists restricts a scan to short lists of log entries or accounts. They are the result of looking
// up a range of references or of account names that has few members. It can also ask for reversed
// or tagged entries.
type Lists struct {
	// Entries lists log indexes, in any order. Accounts lists names, of which a posting must have
	// one. A nil list does not restrict the scan.
	Entries  []juno.Index
	Accounts []string
	// Reversed asks only for entries that another reverses.
	Reversed bool
	// Reversals asks only for entries that reverse another, wholly or in part. It serves a scan of
	// all retained entries, which may leave out the reversals of a retained entry that was never
	// wholly reversed.
	Reversals bool
	// Tag, unless its Key is empty, asks only for entries that have the tag. An empty Value stands
	// for any value.
	Tag journal.Tag
}

// Entry is one journal entry.
type Entry struct {
	LogIndex  juno.Index
	Entry     uint32 // position in its command, from 0
	Actor     string
	Reference string
	Date      string // YYYY-MM-DD
	Memo      string
	Tags      []journal.Tag
	// The log index and the reference of the entry that this one reverses, and the log index of the
	// entry that has reversed all of this one, or all that was left of it. An index of 0 means
	// none.
	Reverses          juno.Index
	ReversesReference string
	ReversedBy        juno.Index
	CommittedAt       juno.Millis

	Original []journal.Tag // the tags that it was posted with
	Taggings []Tagging     // one for each key that the verb Tag has set or removed
	Captures journal.Name  // the pending entry that it settles
	Refunded *juno.Amount  // what reversals have taken back; nil: unknown
	// RefundedCurrency is the currency of Refunded.
	RefundedCurrency string

	Forced        bool
	ReversesActor string
	// ReversesEntry is the position of the reversed entry in its command, plus 1. It is 0 if a
	// whole group is reversed, or nothing is.
	ReversesEntry int
}

// Tagging says who set or removed a tag after the entry was posted, and when.
type Tagging struct {
	Key, Actor string
	LogIndex   juno.Index
	Time       juno.Millis // 0: before the history that is held
}

// Reference is a reference that a client has used, with the entry or group that it names.
type Reference struct {
	Actor, Reference     string
	LogIndex, ReversedBy juno.Index
	Digest               journal.Digest
	Postings             []journal.Posting // the postings of its entry; none for a group
	Date                 journal.Date      // the commit day if it is not stored
	// Unposted is set by the index of references for a pending entry whose reference names no
	// journal entry.
	Unposted bool
}

// Balance is what an account held in one currency at the end of an accounting date.
type Balance struct {
	Account, Currency string
	Kind              journal.Kind
	Stored            juno.Amount // credits less debits
}

// Keys is the range of texts [From, To) in byte order. An empty To means no upper bound.
type Keys struct{ From, To string }

// Only returns the range of one key, or of all keys if that is empty.
func Only(key string) Keys {
	if key == "" {
		return Keys{}
	}
	return Keys{key, key + "\x00"}
}

// Covers reports whether a key is in the range.
func (k Keys) Covers(key string) bool { return key >= k.From && !k.EndsBefore(key) }

// EndsBefore reports whether a key comes after the range.
func (k Keys) EndsBefore(key string) bool { return k.To != "" && key >= k.To }

// Prefix returns a text with which all keys of the range begin. It may be empty.
func (k Keys) Prefix() string {
	n := 0
	for n < min(len(k.From), len(k.To)) && k.From[n] == k.To[n] {
		n++
	}
	return k.From[:n]
}

// PrefixEnd returns the first text after all that have a prefix, "" if there is none.
func PrefixEnd(prefix string) string {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] < 0xff {
			return prefix[:i] + string([]byte{prefix[i] + 1})
		}
	}
	return ""
}

// Sums holds the total debits and credits that one balance has with one accounting date. It stands
// for postings whose entries are not held (see Source.LostAfter). The type journal.Held is used
// only for its fields Debits and Credits.
type Sums struct {
	journal.BalanceDay
	journal.Held
}

// LostTag is what the tag index can still tell about one tag on the entries that are not held.
type LostTag struct {
	MayHave       bool // such an entry may have the tag
	MayBeReversed bool // and a held entry may reverse such an entry
}

// BalanceScan asks for the balances of a range of accounts at the end of an accounting date.
type BalanceScan struct {
	Keys
	Date journal.Date
	// NoKind is set if the caller does not read Balance.Kind.
	NoKind bool
}

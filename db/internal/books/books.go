package books

import (
	"juno"
	"juno/internal/command/journal"
)

// EntryScan narrows journal entries. Zero fields do not narrow.
type EntryScan struct {
	Reference        string
	Captures         string     // the reference of the pending entry that it captures
	Reverses         juno.Index // of the entry that it reverses
	DateFrom, DateTo string     // YYYY-MM-DD, both inclusive
	TagKey, TagValue string
	// Tagged asks for entries with tags only.
	Tagged bool
	// OnlyTags says that nobody reads more than the tags asked for, and who set them when.
	OnlyTags bool
	// Entry is 1 more than the place of the entry in its command.
	Entry int
	// NoReversedBy says that nobody reads Entry.ReversedBy and Entry.Refunded.
	NoReversedBy bool
	// NoRefunded says that nobody reads Entry.Refunded.
	NoRefunded bool
	// NoTags says that nobody reads Entry.Tags.
	NoTags bool
	// Among, if not nil, has all that is wanted.
	Among *Among
	// NoReverses and NoCaptures say that only the reference is read of an entry that another
	// reverses or captures.
	NoReverses, NoCaptures bool
}

// ChangeScan says what a reader of the history of balances does not need.
type ChangeScan struct {
	Names Keys // other accounts may be left out
	// NoDetails leaves of an account only its name, currency, balance and version.
	NoDetails, NoBalance bool
	NoEntry              bool // neither the actor nor the commit time is read
}

// Among is what a range of references or of accounts comes to, where that is little.
type Among struct {
	// Entries are log indexes in any order, and Accounts names of which a posting must have one.
	// Each narrows unless it is nil.
	Entries  []juno.Index
	Accounts []string
	// Reversed asks only for entries that another reverses.
	Reversed bool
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

	Original []journal.Tag // the tags that it was posted with
	Taggings []Tagging     // of the keys that the verb Tag has set
	Captures journal.Name  // the pending entry that it settles
	Refunded *juno.Amount  // what reversals have taken back; nil: unknown
	// RefundedCurrency is the currency of Refunded.
	RefundedCurrency string

	Forced        bool
	ReversesActor string
	// ReversesEntry is 1 more than the place of the entry that it reverses; 0 for a whole group.
	ReversesEntry int
}

// Tagging says who gave a tag its value, and when.
type Tagging struct {
	Key, Actor string
	LogIndex   juno.Index
	Time       juno.Millis // 0: before the history that is held
}

// Reference is a reference that a client has used.
type Reference struct {
	Actor, Reference     string
	LogIndex, ReversedBy juno.Index
	Digest               journal.Digest
	Postings             []journal.Posting // of its entry; none for a group
	Date                 journal.Date      // the commit day if it is not stored
}

// Balance is what an account held in one currency at the end of an accounting date.
type Balance struct {
	Account, Currency string
	Kind              journal.Kind
	Stored            juno.Amount // credits less debits
}

// Keys is the texts [From, To) in byte order. An empty To is no bound.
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

// Prefix returns a text with which all keys of the range begin.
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

// Sums are the debits and the credits of one balance with one date, of entries that were committed
// before it.
type Sums struct {
	journal.BalanceDay
	journal.Held
}

// LostTag is what an index can rule out about a tag of the entries that are not held.
type LostTag struct {
	MayHave       bool // one of them may have the tag
	MayBeReversed bool // and a held entry may reverse one of them
}

// BalanceScan asks for the balances of a range of accounts at the end of an accounting date.
type BalanceScan struct {
	Keys
	Date journal.Date
	// NoKind says that nobody reads Balance.Kind.
	NoKind bool
}

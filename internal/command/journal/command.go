package journal

import (
	"slices"

	"juno"
	"juno/internal/access/scope"
)

// Limits of a command, besides juno.CommandTextBytesMax.
const (
	// TagsMax bounds the tags of an entry or an account.
	TagsMax = 32
	// TagValueBytesMax bounds the value of a tag. Its key and a reference are names
	// (juno.CheckName).
	TagValueBytesMax = 1024
	// LimitsMax bounds the currencies in which an account has each kind of limit, such as a max.
	LimitsMax = 64
)

// Command is the text of a command, parsed. Its strings may be parts of that text.
type Command struct {
	// Statements apply in order and atomically. There is exactly one unless Group is set. A group
	// with a precondition or a reference may have none.
	Statements []Statement
	Group      bool
	Reference  string // of a group; optional
	Nonce      string // of a group; see Entry.Nonce
	// Authority has the clauses by, plain and within.
	Authority
	// Key is the idempotency key of a group; optional. Unlike a reference, it is not listed in the
	// table entry_references, and it is used up even if a statement of the group is refused.
	Key string
	// Digest, which needs a Key, identifies the request that the statements were computed from. A
	// later use of the key then repeats the first one if it has the same digest, whatever its
	// statements.
	Digest string
	// Expect has the preconditions of a group other than Moves.
	Expect []Expectation
	// Moves is the precondition that the payments of the group have this digest; optional. A client
	// gets the digest by trying the group without logging it. Like a nonce, Moves is not part of
	// the group's content.
	Moves string
}

// Expectation is a condition of a group, in one of four forms:
//
//   - With Bound, which is Min or Max, the group leaves the total of the tree of Account within
//     Amount in Currency. The other forms are checked before the group.
//   - With Account and Currency, that balance has changed exactly Version times.
//   - With Account and State, State is the digest of the account and all its balances. Package
//     statekey uses the same form for other parts of the state.
//   - Without an Account, no command has changed anything after the entry Since.
type Expectation struct {
	Account  string
	Currency string
	Version  uint64
	Since    juno.Index
	State    string
	Bound    string
	Amount   juno.Amount
}

// Statement is one step of a command. Only the fields that its verb uses are set; the comments name
// those verbs.
type Statement struct {
	Verb    Verb
	Entry   Entry       // Post, Reverse, the verbs with a reference, and the id of a Do
	Target  *Target     // Capture, Adjust, Void, Annotate, Expire
	Account Settings    // Open, SetAccount
	Through Date        // CloseBooks; 0 if it is "ahead", with the days in Limit
	Client  string      // SetQuota, SetScope
	Scope   scope.Scope // SetScope
	Limit   uint64      // SetQuota: bytes, or with Batch the commands of an atomic batch
	Batch   bool        // SetQuota
	Text    string      // Do: a command that is no journal command

	Price     *Price     // SetPrice; its Entry has at most a reference, a memo and a nonce
	Assertion *Assertion // Assert; its Entry is as for SetPrice
}

// Verb says what a statement does.
type Verb uint8

// The verbs. The parser relies on Do and Expire being last, in this order.
const (
	Open Verb = iota + 1
	Post
	Reverse
	SetAccount
	CloseBooks
	SetQuota
	SetScope
	Capture
	Adjust
	Void
	Annotate // written Tag
	SetPrice // written Price
	Assert
	Do     // only in a group
	Expire // the ledger's own, in no command
)

var verbNames = []string{
	"", "Open", "Post", "Reverse", "SetAccount", "CloseBooks", "SetQuota", "SetScope", "Capture",
	"Adjust", "Void", "Tag", "Price", "Assert", "Do", "Expire",
}

const groupWord = "Group"

// String returns the verb as it is written.
func (v Verb) String() string { return verbNames[v] }

// VerbOf returns the verb with which a command begins, without reading the rest of it. alone is
// false for a group, and for a text that begins with no verb.
func VerbOf(text string) (_ Verb, alone bool) {
	s := scanner{text: text}
	i := slices.Index(verbNames[:Do], s.exactWord())
	return Verb(max(i, 0)), i > 0
}

// Pays reports whether the statement can move money, and so is a journal entry.
func (st *Statement) Pays() bool {
	return st.Verb == Post && st.Entry.Hold == nil || st.Verb == Reverse || st.Verb == Capture ||
		st.Verb == Do
}

// Verb returns the first word of the command.
func (c *Command) Verb() string {
	if c.Group {
		return groupWord
	}
	return c.Statements[0].Verb.String()
}

// Entry is a journal entry: postings that sum to zero in each currency.
type Entry struct {
	// ID names the payments of the statement, which may also be a Do; optional. It is unique in the
	// ledger, permanently, and not part of the entry's content. See CheckID.
	ID string

	Reference string // unique per client, permanently; optional
	Date      Date   // 0 stands for the commit day
	Memo      string
	Tags      []Tag // sorted by key, each key once
	// Nonce makes the texts of equal entries differ. It is not part of the entry's content.
	Nonce string

	// A Post has either Postings or a Program. A Reverse has either Reverses or ReversesID.
	Postings   []Posting
	Program    string // Hopper
	Reverses   string // reference of an earlier entry
	ReversesID string // id of an earlier entry

	ReversesOf string // the client of that entry; empty for the sender, or for any with an id
	// OfIndex is the log index of the earlier entry of a Reverse or a Void; optional. It stands in
	// for a client that the sender may not see, as in Reverse "order-1" index 128.
	OfIndex juno.Index
	Force   bool // Post, Capture, Reverse: the payers may pass their floors and the status blocked

	Hold *Hold // makes a Post pending
	// Amount, or else Postings, is the part of another entry that a Reverse or a Capture posts, or
	// what an Adjust leaves pending; optional.
	Amount *Limit
	// Prorata divides Amount among the postings of the other entry, in proportion (weights.go).
	Prorata bool
}

// Posting is one line of an entry. A debit lowers the stored balance, a credit raises it.
type Posting struct {
	Account string
	Debit   bool
	// Computed is the word that the text has in place of the amount, which is then zero here. The
	// postings of an executed statement have their amounts instead.
	Computed Word
	Amount   juno.Amount // never negative
	Currency string
}

// Change returns what the posting adds to the stored balance.
func (p *Posting) Change() juno.Amount {
	if p.Debit {
		return p.Amount.Neg()
	}
	return p.Amount
}

// Tag is a key with a value.
type Tag struct{ Key, Value string }

// Settings is what Open or SetAccount says about an account. Zero fields say nothing.
type Settings struct {
	Name   string
	Owner  string // Open only
	Status Status // SetAccount only
	Kind   Kind
	// FloorNone ("floor none") and FloorZero ("floor 0") replace all floors, and CeilingNone
	// removes all ceilings. Floors and Ceilings apply after them.
	FloorNone, FloorZero, CeilingNone bool
	Floors, Ceilings                  []Limit // sorted by currency, each once
	// MinNone and MaxNone remove those bounds in all currencies. Mins and Maxes apply after them.
	MinNone, MaxNone bool
	Mins, Maxes      []Limit // sorted by currency, each once
	Tags             []Tag   // as in Entry; an empty value removes the tag
	// Currencies, sorted, replace those that the account takes. AnyCurrency removes the list.
	Currencies  []string
	AnyCurrency bool
	IfNotExists bool // Open only: an existing account of the same owner stays as it is
}

// ClosingTag is the key of the tag of an entry that moves income and expenses to equity.
const ClosingTag = "closing"

// HasClosingTag reports whether ClosingTag is among some tags.
func HasClosingTag(tags []Tag) bool {
	return slices.ContainsFunc(tags, func(t Tag) bool { return t.Key == ClosingTag })
}

// ChangesLimits reports whether the settings say anything about floors, ceilings, bounds or
// currencies.
func (s *Settings) ChangesLimits() bool {
	return s.FloorNone || s.FloorZero || s.CeilingNone || s.AnyCurrency || s.ChangesBounds() ||
		len(s.Floors)+len(s.Ceilings)+len(s.Currencies) > 0
}

// ChangesBounds reports whether the settings say anything about a min or a max.
func (s *Settings) ChangesBounds() bool {
	return s.MinNone || s.MaxNone || len(s.Mins)+len(s.Maxes) > 0
}

// Limit is an amount in a currency, such as a floor or a ceiling of the stored balance.
type Limit struct {
	Currency string
	Amount   juno.Amount
}

// Kind is the class of an account in reports. The numbers are part of the format; 0 is none.
type Kind uint8

// The kinds of accounts.
const (
	Asset Kind = iota + 1
	Liability
	Equity
	Income
	Expense
)

var kindNames = []string{"", "asset", "liability", "equity", "income", "expense"}

// String returns the kind as it is written, "" for none.
func (k Kind) String() string { return kindNames[k] }

// Book returns a stored balance as reports show it: debits raise assets and expenses.
func (k Kind) Book(stored juno.Amount) juno.Amount {
	if k.DebitsRaise() {
		return stored.Neg()
	}
	return stored
}

// Status says whether an account takes postings. The numbers are part of the format.
type Status uint8

// The statuses of accounts.
const (
	StatusOpen Status = iota + 1
	StatusFrozen
	StatusClosed
	StatusBlocked // receives, and does not pay
)

var statusNames = []string{"", "open", "frozen", "closed", "blocked"}

// Allows reports whether an account with the status may pay, or else receive.
func (s Status) Allows(pays bool) bool { return s == StatusOpen || s == StatusBlocked && !pays }

// String returns the status as it is written.
func (s Status) String() string { return statusNames[s] }

package juno

// The types of the methods Post, Reverse, OpenAccount, SetAccount, Balances and Lookup, which the
// clients of packages embedded and client have. They need rules version 3. Dates are YYYY-MM-DD.

// JournalEntry is a set of postings that sum to zero in each currency, applied atomically.
type JournalEntry struct {
	// Reference makes a retry safe: the same entry under the same reference is applied once, and
	// another one is refused. It is unique per client, permanently. It may be empty.
	Reference string
	Date      string // the accounting date; empty: the commit day in UTC
	Memo      string
	Tags      map[string]string
	Postings  []Posting
	// ID names the entry's payments. It is unique in the ledger, may be empty, and needs
	// rules version 4.
	ID string
}

// Posting is one line of a journal entry.
type Posting struct {
	Account  string
	Side     Side
	Amount   Amount // never negative
	Currency string
}

// Side is Debit or Credit. The zero Side is invalid.
type Side string

// The sides of a posting.
const (
	Debit  Side = "debit"  // lowers the stored balance
	Credit Side = "credit" // raises it
)

// PostedEntry is a journal entry in the ledger.
type PostedEntry struct {
	JournalEntry
	Index       Index  // of its command in the log
	Client      string // who signed it
	Reverses    string // the reference of the entry that it reverses, if any
	ReversedBy  Index  // of the command that reversed it; 0: none
	CommittedAt Millis
}

// AccountSettings are properties of an account. A zero field leaves its property as it is, or at
// its default in a new account.
type AccountSettings struct {
	Kind    string // asset, liability, equity, income or expense
	Owner   string // a client, by default the signer; only for OpenAccount
	Status  string // open, blocked, frozen or closed; only for SetAccount
	Floor   AccountLimit
	Ceiling AccountLimit
	Tags    map[string]string // an empty value removes a tag
}

// AccountLimit is the floor or the ceiling of an account's stored balances.
type AccountLimit struct {
	None    bool              // removes the limit in all currencies
	Zero    bool              // restores the default floor of 0 in all currencies
	Amounts map[string]Amount // by currency; applied after None or Zero
}

// BalanceQuery selects balances. The zero value is the first page of all current ones.
type BalanceQuery struct {
	Account string // only this account
	Date    string // at the end of this accounting date; then balances of zero are left out
	After   string // only accounts whose names sort after this one
	At      Index  // as the ledger was after this entry; 0: the newest
}

// BalancePage holds about 1,000 balances in order of account and currency, never only some of an
// account's.
type BalancePage struct {
	Index    Index // the entry at which it was read: At of the next page
	Balances []Balance
	Next     string // After of the next page; empty on the last one
}

// Balance is what an account holds in one currency.
type Balance struct {
	Account     string
	Kind        string // empty if the account has none
	Currency    string
	Balance     Amount // credits less debits
	BookBalance Amount // its negation for assets and expenses, as reports show it
}

// RefusalError says that a command changed nothing, and why. If the Outcome that comes with it has
// an Index, the refusal is in the log; otherwise the command was not sent.
type RefusalError struct {
	Code    Code
	Message string
}

// Error returns the code and the message.
func (e *RefusalError) Error() string { return string(e.Code) + " " + e.Message }

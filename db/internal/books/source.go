package books

import (
	"juno"
	"juno/internal/command/journal"
)

// Source is the ledger right after one log entry. Package db/sql implements it over a view.
type Source interface {
	// Accounts returns the accounts in byte order of name and currency.
	Accounts(scan AccountScan) (Cursor[Account], error)
	// EachKind calls use for every account, in byte order.
	EachKind(use func(account string, kind journal.Kind)) error
	// Balances returns the balances that are not zero, in byte order of account and currency.
	Balances(scan BalanceScan) (Cursor[Balance], error)
	// Prices returns the prices in order of currency, quote currency and date.
	Prices() (Cursor[Price], error)

	// Journal returns the journal entries in log order.
	Journal(r Range, scan EntryScan) (Cursor[Entry], error)
	// Postings returns the postings in the order of the log.
	Postings(scan PostingScan) (Cursor[Posting], error)
	// EachTurnover sums postings as the scan asks. It calls use with each sum, in the form of a
	// posting, and the number of postings in it. If ok is false, use was not called, and the caller
	// must read the postings itself.
	EachTurnover(scan TurnoverScan, use func(sum *Posting, terms int64) error) (ok bool, _ error)
	// PrefersTurnovers reports whether EachTurnover probably reads less for a period than Balances
	// does for the period's two ends.
	PrefersTurnovers(p Period) bool
	// LostAfter returns the sums of the postings that are dated after scan.Date and whose entries
	// are not held, in order of date. It returns an error if those sums are unknown.
	LostAfter(scan BalanceScan) (Cursor[Sums], error)
	// LostTag reports whether entries that are not held may have a tag with the given key.
	LostTag(key string) (LostTag, error)

	// Closes returns the changes of the closing date.
	Closes() (Closes, error)
	// Restatements returns at least the restatements of some inputs in a range, ascending.
	Restatements(r Range, in Inputs) (Cursor[Restatement], error)
	// CountedClosing reports, for each held entry whose tag "closing" was set or removed after it
	// was posted, whether it counts as a closing entry. The current tag does not decide that,
	// because a change counts only if its author had the authority for it.
	CountedClosing() (map[Position]bool, error)
	// PostedClosing reports whether a retained entry was a closing entry when it was posted.
	PostedClosing(at Position) (bool, error)

	// ImportRecords returns the records of imports. Records with the same id are consecutive.
	ImportRecords() (Cursor[ImportRecord], error)
	// SpeaksFor reports whether the signers of a held entry had authority over an account, which
	// means that they could assert its balance.
	SpeaksFor(index juno.Index, account string) (bool, error)
}

// Host is the query that a report is computed for.
type Host interface {
	// Take counts memory, or fails if the query may not have it.
	Take(bytes int64) error
	// Drop gives back memory.
	Drop(bytes int64)
	// Err returns an error once the query is cancelled.
	Err() error
	// Lack notes that the result depends on entries that are not held, or fails if it must not.
	Lack() error
	// Warn adds a warning that the result may be wrong, so that nothing is paid from it.
	Warn(text string)
	// Inform adds a warning that states a fact about a result that is certainly right.
	Inform(text string)
	// IsPending reports whether an entry belongs to the query's uncommitted transaction.
	IsPending(index juno.Index) bool
}

// Buffer counts memory that is reused, at its largest size.
type Buffer interface {
	// Grow makes the buffer count as at least some bytes.
	Grow(bytes int64) error
	// Release gives back all of it.
	Release()
}

// Cursor reads rows one by one.
type Cursor[R any] interface {
	// Next returns the next row, nil at the end. The row is valid until the next call.
	Next() (*R, error)
	// Close releases the cursor. It is called exactly once.
	Close()
}

// ForEach calls use for each row of a cursor, and closes it. err is the error of opening the
// cursor; if it is not nil, ForEach only returns it.
func ForEach[R any](rows Cursor[R], err error, use func(*R) error) error {
	if err != nil {
		return err
	}
	defer rows.Close()
	for {
		row, err := rows.Next()
		if row == nil || err != nil {
			return err
		}
		if err := use(row); err != nil {
			return err
		}
	}
}

// Range is the log entries [From, To).
type Range struct{ From, To juno.Index }

// AccountScan selects accounts. An empty field selects all.
type AccountScan struct {
	Name             string
	NameFrom, NameTo string // [NameFrom, NameTo) in byte order
	NoUpdated        bool   // the source need not look up the last change of an account
	NoEmpty          bool   // the caller does not want accounts that never held anything
}

// Account is one account in one currency.
type Account struct {
	Name, Currency, Kind string
	Balance              juno.Amount // credits less debits
}

// PostingScan selects postings. An empty field other than Range selects all.
type PostingScan struct {
	Range
	Account          string
	DateFrom, DateTo string // YYYY-MM-DD, both inclusive
	Entry            int    // the position of the journal entry in its command, plus 1
	// ForLines is set if the postings become StatementLines, so that the source need fill only the
	// fields that the query reads.
	ForLines bool
}

// Posting is a debit or a credit.
type Posting struct {
	LogIndex juno.Index
	// Op is the position of the posting's operation in its command, and Entry the position of its
	// journal entry. Both count from 0. The debit and the credit of a transfer can share one Op.
	Op, Entry         uint32
	Account, Currency string
	Side              byte // 'D' or 'C'
	Amount            juno.Amount
	Date              string // YYYY-MM-DD

	Actor, Reference, Memo string
}

// TurnoverScan asks for the sums of postings by account, currency, side and period.
type TurnoverScan struct {
	From, To string // accounting dates, both inclusive; either may be empty
	// Wants selects accounts; nil selects all.
	Wants func(account string) bool
	// Together is set if all selected accounts are summed as one.
	Together bool
	// Period returns the date under which the postings of a date are summed.
	Period func(date string) string
}

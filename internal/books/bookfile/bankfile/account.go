package bankfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// Account is what a file says of one account.
type Account struct {
	// Name is the bank's name for the account, such as an IBAN. It can be empty.
	Name string
	// Rows are in the order of their dates, unless the file is Loose.
	Rows []Row
	// Statements are in the order of their last days.
	Statements []Statement
	// Proven says that opening and closing balances confirm that every booked row moved its money.
	// Interim reports at the end may be an exception; see isProven.
	Proven bool
	// Late says that the last balance may not be the balance after the last row, so no row carries
	// it.
	Late bool
	// From and Through are the first and the last day that the statements say they cover, or "".
	From, Through string
	// Card says that the file calls the account a credit card or a credit line.
	Card bool
}

// Statement is one statement of an account, without its rows.
type Statement struct {
	Number           string   // the bank's number for the statement; it can be empty
	Interim          bool     // it is a report or a notification, not a final statement
	Opening, Closing *Balance // nil if the file does not state the balance
}

// AccountKey returns the form in which the bank's names for accounts are compared.
func AccountKey(name string) string { return strings.ToUpper(strings.ReplaceAll(name, " ", "")) }

const hintBalances = "; if the balances are wrong and the rows complete, give --columns balance=-"

// Select joins the statements of the account with the given name, drops the rows that are listed
// more than once, and checks the balances. name can be empty if the file has only one account.
func (f *File) Select(name string) (*Account, error) {
	f.noteIgnored()
	chosen, err := f.choose(name)
	if err != nil {
		return nil, err
	}
	a := &Account{Name: chosen[0].account, Card: chosen[0].card}
	for _, s := range chosen {
		if s.refusal != nil {
			return nil, s.locate(s.refusal)
		}
		if f.options.IgnoreBalances {
			s.opening, s.closing = nil, nil
		}
		if err := s.check(); err != nil {
			return nil, s.locate(err)
		}
	}
	// The dates and amounts of a Loose file are not parsed yet, so its rows can be neither sorted
	// nor compared.
	if f.Loose {
		for _, s := range chosen {
			a.Rows = append(a.Rows, s.rows...)
		}
		return a, nil
	}
	// Reverse a file that lists its newest statement first, so that the stable sort also puts the
	// statements of one day in order.
	if chosen[0].end() > chosen[len(chosen)-1].end() {
		slices.Reverse(chosen)
	}
	slices.SortStableFunc(chosen, func(s, t *statement) int {
		return cmp.Compare(s.end(), t.end())
	})
	f.itemize(chosen)
	chosen = f.dropRepeats(f.dropSuperseded(chosen))
	a.Proven = isProven(chosen)
	if err := checkSequence(chosen); err != nil {
		return nil, err
	}
	a.From, a.Through = chosen[0].from, chosen[len(chosen)-1].through
	a.gather(chosen)
	a.addBalances(chosen)
	return a, nil
}

// isProven reports whether every statement has an opening and a closing balance. Interim reports at
// the end that follow another statement and have no closing balance are exempt, if their rows are
// in the currency of the first opening balance.
func isProven(all []*statement) bool {
	n := len(all)
	for n > 1 && all[n-1].interim && all[n-1].closing == nil && all[0].opening != nil &&
		!slices.ContainsFunc(all[n-1].rows, func(r Row) bool {
			return r.Currency != all[0].opening.Currency
		}) {
		n--
	}
	return !slices.ContainsFunc(all[:n], func(s *statement) bool {
		return s.opening == nil || s.closing == nil
	})
}

// OtherAccountError says that a file lacks the account that was asked for.
type OtherAccountError struct{ error }

// choose returns the statements of the account with the given name, or of the file's only account.
func (f *File) choose(name string) (chosen []*statement, err error) {
	var names []string
	seen := map[string]bool{}
	for _, s := range f.statements {
		key := AccountKey(s.account)
		if !seen[key] {
			seen[key], names = true, append(names, s.account)
		}
		if name == "" || key == AccountKey(name) {
			chosen = append(chosen, s)
		}
	}
	list := fmt.Sprintf("%.60q", names[:min(len(names), unreadMax)])
	// Drop the brackets that %q puts around a list.
	list = list[1 : len(list)-1]
	readable := func(s *statement) bool { return s.refusal == nil }
	switch {
	case len(names) == 0:
		return nil, errors.New("the file has no statement of a bank account or a card")
	case !slices.ContainsFunc(f.statements, readable):
		return nil, f.statements[0].locate(f.statements[0].refusal)
	case len(chosen) == 0:
		return nil, OtherAccountError{
			fmt.Errorf("--bank-account names %q, and the file has %s", name, list),
		}
	case len(names) == 1:
	case name == "":
		return nil, fmt.Errorf("the file has the accounts %s: choose one with --bank-account", list)
	default:
		f.note("only %.60q is read, of the file's accounts %s", chosen[0].account, list)
	}
	return chosen, nil
}

// end returns the last day of a statement: the date of its closing balance, or else the later of
// the dates of its first and last row.
func (s *statement) end() string {
	if s.closing != nil {
		return s.closing.Date
	}
	if len(s.rows) == 0 {
		return ""
	}
	return max(s.rows[0].Date, s.rows[len(s.rows)-1].Date)
}

// check returns an error unless the opening balance plus the booked rows gives the closing balance.
// A statement that lacks either balance passes.
func (s *statement) check() error {
	if s.opening == nil || s.closing == nil {
		return nil
	}
	sum, currency := s.opening.Amount, s.opening.Currency
	for _, r := range s.rows {
		if r.Pending {
			continue
		}
		if sum = plus(sum, r.Amount); r.Currency != currency {
			return fault(r.Line, "the row is in %.10q and the opening balance in %.10q%s",
				r.Currency, currency, hintBalances)
		}
	}
	switch c := s.closing; {
	case c.Currency != currency:
		return fault(c.Line, "the closing balance is in %.10q and the opening balance in %.10q%s",
			c.Currency, currency, hintBalances)
	case !c.Amount.Equal(sum):
		return fault(c.Line, "wrong closing balance %s %s: the opening balance and the rows give "+
			"%s, a difference of %s%s", c.Amount, currency, sum, plus(sum, c.Amount.Neg()).Abs(),
			hintBalances)
	}
	return nil
}

// checkSequence returns an error unless each statement opens with the balance with which the one
// before it in that currency closed. It compares only the balances that are stated.
func checkSequence(all []*statement) error {
	last := map[string]*statement{}
	for _, s := range all {
		if o := s.opening; o != nil && last[o.Currency] != nil && !s.continues(last[o.Currency]) {
			before := last[o.Currency]
			place := join(" of ", fmt.Sprint("line ", before.closing.Line), before.file)
			return s.locate(fault(o.Line, "a statement is missing or repeated: this one opens "+
				"with %s %s, and the one before it closes with %s on %s%s", o.Amount, o.Currency,
				before.closing.Amount, place, hintBalances))
		}
		if s.closing != nil {
			last[s.closing.Currency] = s
		} else {
			// Without a closing balance, the next statement cannot be compared with any earlier
			// one.
			clear(last)
		}
	}
	return nil
}

// gather fills in a.Rows, sorted by date, and a.Statements.
func (a *Account) gather(all []*statement) {
	for _, s := range all {
		// Reverse a statement that lists its newest row first, so that the rows of one day keep
		// their order in time.
		if n := len(s.rows); n > 0 && s.rows[0].Date > s.rows[n-1].Date {
			slices.Reverse(s.rows)
			for i := range s.rows {
				if b := &s.rows[i].Batch; b.Size > 0 {
					b.Place = b.Size - 1 - b.Place
				}
			}
		}
		for i := range s.rows {
			s.rows[i].Statement, s.rows[i].File = len(a.Statements), cmp.Or(s.rows[i].File, s.file)
		}
		a.Statements = append(a.Statements, Statement{s.number, s.interim, s.opening, s.closing})
		a.Rows = append(a.Rows, s.rows...)
	}
	slices.SortStableFunc(a.Rows, func(r, q Row) int { return cmp.Compare(r.Date, q.Date) })
	// If the balances count two rows with the same id, date and amount, they are two payments. The
	// second loses its id, so that its content identifies it.
	seen := map[[3]string]bool{}
	for i := 0; a.Proven && i < len(a.Rows); i++ {
		r := &a.Rows[i]
		if key := [...]string{r.ID, r.Date, r.Amount.String()}; seen[key] && !r.Pending {
			r.ID = ""
		} else if r.ID != "" && !r.Pending {
			seen[key] = true
		}
	}
}

// addBalances sets Row.Balance. If the account is Proven, each booked row gets the balance after
// it. Otherwise the last statement's closing balance goes to the last booked row in its currency,
// unless that balance is Late.
func (a *Account) addBalances(all []*statement) {
	if !a.Proven {
		s := all[len(all)-1]
		a.Late = true
		for i := len(a.Rows) - 1; i >= 0 && s.closing != nil; i-- {
			if r := &a.Rows[i]; !r.Pending && r.Currency == s.closing.Currency {
				if a.Late = s.late || r.Date > s.closing.Date; !a.Late {
					r.Balance = &s.closing.Amount
				}
				break
			}
		}
		return
	}
	// Going backwards leaves the earliest opening balance of each currency.
	running := map[string]juno.Amount{}
	for _, s := range slices.Backward(all) {
		if s.opening != nil {
			running[s.opening.Currency] = s.opening.Amount
		}
	}
	for i := range a.Rows {
		if r := &a.Rows[i]; !r.Pending {
			running[r.Currency] = plus(running[r.Currency], r.Amount)
			r.Balance = new(running[r.Currency])
		}
	}
}

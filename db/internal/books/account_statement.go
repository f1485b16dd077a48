package books

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// StatementLine is a line of an account statement by accounting date. An opening or closing line
// has no side and no log index.
type StatementLine struct {
	Posting
	Line    string      // opening, posting or closing
	Balance juno.Amount // the sum of all the accounts after this line, with the sign of their kind
}

const (
	statementOpening = "opening"
	statementPosting = "posting"
	statementClosing = "closing"
)

// datedStatement computes the table function account_statement. It reads the balances before and
// after the period, and separately the postings within it. It fails with a *MismatchError if the
// postings do not lead from the opening to the closing balances.
type datedStatement struct {
	*Reader
	root     string
	accounts []string // root and its subaccounts; cut short after accountScansMax+1 names
	kind     string   // the kind of the first of them that has a kind
	from, to journal.Date
}

// accountScansMax is the greatest number of accounts whose postings are read account by account.
// With more accounts, all postings of the period are read and filtered.
const accountScansMax = 16

// covers reports whether an account is the root or one of its subaccounts.
func (c *datedStatement) covers(account string) bool {
	rest, ok := strings.CutPrefix(account, c.root)
	return ok && (rest == "" || strings.HasPrefix(rest, Separator))
}

// AccountStatement returns the statement of the account root and its subaccounts. Either date may
// be 0, for an open end. The memory of the lines is counted in the buffer held.
func (r *Reader) AccountStatement(
	root string, from, to journal.Date, held Buffer,
) (_ Cursor[StatementLine], err error) {
	if err := r.warnOfAccount(root, to); err != nil {
		return nil, err
	}
	c := &datedStatement{Reader: r, root: root, from: from, to: to}
	if err := c.findAccounts(); err != nil {
		return nil, err
	}
	lines := &statementLines{datedStatement: c, held: held}
	if lines.lostLines, err = c.lost(); err != nil {
		return nil, err
	}
	if lines.running, err = c.sums(DayBefore(c.from)); err != nil {
		return nil, err
	}
	closing, err := c.sums(cmp.Or(c.to, LastDate))
	if err != nil {
		return nil, err
	}
	ending, err := lines.survey()
	if err != nil {
		return nil, err
	}
	return lines, c.check(ending, closing)
}

// check compares the balances that the postings add up to with the closing balances.
func (c *datedStatement) check(sums, closing map[string]*juno.Amount) error {
	// order: sorted below
	currencies := slices.AppendSeq(slices.Collect(maps.Keys(sums)), maps.Keys(closing))
	for _, currency := range slices.Sorted(slices.Values(currencies)) {
		zero := new(juno.Amount)
		got, want := cmp.Or(sums[currency], zero), cmp.Or(closing[currency], zero)
		if !got.Equal(*want) {
			return &MismatchError{c.root, currency, *got, *want}
		}
	}
	return nil
}

// findAccounts sets c.accounts and c.kind. It fails if neither the root nor a subaccount exists.
func (c *datedStatement) findAccounts() error {
	accounts, err := c.Source.Accounts(AccountScan{
		NameFrom: c.root, NameTo: c.root + ";", // ";" is the character after Separator
	})
	if err != nil {
		return err
	}
	defer accounts.Close()
	for {
		row, err := accounts.Next()
		switch {
		case err != nil:
			return err
		case row == nil && len(c.accounts) == 0:
			return &NoAccountError{c.root, c.At}
		case row == nil:
			return nil
		case !c.covers(row.Name):
			continue
		}
		c.kind = cmp.Or(c.kind, row.Kind)
		if len(c.accounts) <= accountScansMax && !slices.Contains(c.accounts, row.Name) {
			c.accounts = append(c.accounts, row.Name)
		}
	}
}

// sums returns the stored balances of the accounts at the end of a date, by currency.
func (c *datedStatement) sums(date journal.Date) (map[string]*juno.Amount, error) {
	balances, err := c.balances(date, c.root)
	sums := make(map[string]*juno.Amount)
	for i := 0; i < len(balances) && err == nil; i++ {
		if b := &balances[i]; c.covers(b.Account) {
			sum := cmp.Or(sums[b.Currency], new(juno.Amount))
			*sum, err = sum.Add(b.Stored)
			sums[b.Currency] = sum
		}
	}
	return sums, err
}

// lostMemo is the memo of a line that stands for postings whose entries are not held.
const lostMemo = "sum of postings whose entries are not retained"

// lost returns the lines that stand for the period's postings whose entries are not held: the sum
// of the debits and the sum of the credits, for each date and balance.
func (c *datedStatement) lost() (rows []StatementLine, err error) {
	sums, err := c.Source.LostAfter(BalanceScan{
		Keys: Keys{From: c.root, To: c.root + ";"}, Date: DayBefore(c.from),
	})
	if err != nil {
		return nil, err
	}
	defer sums.Close()
	for {
		s, err := sums.Next()
		if s == nil || err != nil || s.Date > cmp.Or(c.to, LastDate) {
			return rows, err
		}
		if !c.covers(s.Account) {
			continue
		}
		if err := c.keep(2*reportRowBytes + len(s.Account)); err != nil {
			return nil, err
		}
		debit := StatementLine{Line: statementPosting, Posting: Posting{
			Account: s.Account, Currency: s.Currency, Date: s.Date.String(), Memo: lostMemo,
		}}
		credit := debit
		debit.Side, debit.Amount, credit.Side, credit.Amount = 'D', s.Debits, 'C', s.Credits
		// If both sums are zero, a debit of zero stands for the postings.
		if s.Debits.Sign() != 0 || s.Credits.Sign() == 0 {
			rows = append(rows, debit)
		}
		if s.Credits.Sign() != 0 {
			rows = append(rows, credit)
		}
	}
}

// eachPosting calls use for the statement's postings in the log entries r and between two dates.
// With few accounts it scans each by itself, so the postings are not in log order. Otherwise it
// scans all accounts at once, for which the name "" stands.
func (c *datedStatement) eachPosting(r Range, from, to string, use func(*Posting) error) error {
	scan := PostingScan{Range: r, DateFrom: from, DateTo: to, ForLines: true}
	accounts := c.accounts
	if len(accounts) > accountScansMax {
		accounts = []string{""}
	}
	for _, scan.Account = range accounts {
		postings, err := c.Source.Postings(scan)
		err = ForEach(postings, err, func(p *Posting) error {
			if !c.covers(p.Account) {
				return nil
			}
			return use(p)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// totals appends an opening or closing line for each currency.
func (c *datedStatement) totals(
	rows []StatementLine, line string, date journal.Date, sums map[string]*juno.Amount,
) []StatementLine {
	for _, currency := range slices.Sorted(maps.Keys(sums)) {
		rows = append(rows, StatementLine{
			Posting: Posting{Account: c.root, Currency: currency, Date: DateText(date)},
			Line:    line, Balance: BookBalance(c.kind, *sums[currency]),
		})
	}
	return rows
}

// kindNamed returns the kind of account with a name, 0 for "".
func kindNamed(name string) journal.Kind {
	for k := journal.Asset; k <= journal.Expense; k++ {
		if k.String() == name {
			return k
		}
	}
	return 0
}

// BookBalance returns a stored balance with the sign of a kind of account, given by its name.
func BookBalance(kind string, stored juno.Amount) juno.Amount {
	return kindNamed(kind).Book(stored)
}

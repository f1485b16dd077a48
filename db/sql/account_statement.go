package sql

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/internal/command/journal"
)

// datedStatement computes account_statement. It reads the balances before and after the period and
// the postings within it separately, and refuses an answer in which they disagree.
type datedStatement struct {
	*report
	root     string
	accounts []string // root and those below it
	kind     string   // of the first of them that has one
	from, to journal.Date
}

const (
	// lastDate is the end of a period that has none.
	lastDate journal.Date = 9999_12_31
	// accountScansMax is up to how many accounts are read one by one. Of more, all postings of the
	// period are read.
	accountScansMax = 16
)

func (c *datedStatement) covers(account string) bool {
	rest, ok := strings.CutPrefix(account, c.root)
	return ok && (rest == "" || strings.HasPrefix(rest, books.Separator))
}

func (c *datedStatement) open() (_ Cursor[datedRow], err error) {
	if c.root = c.arguments[0].text; c.root == "" {
		return nil, refuse("", "account_statement wants the name of an account")
	}
	if c.from, c.to, err = c.period("account_statement", 1, true); err != nil {
		return nil, err
	}
	if err := c.findAccounts(); err != nil {
		return nil, err
	}
	lines := &statementLines{datedStatement: c}
	if lines.lostLines, err = c.lost(); err != nil {
		return nil, err
	}
	if lines.running, err = c.sums(books.DayBefore(c.from)); err != nil {
		return nil, err
	}
	closing, err := c.sums(cmp.Or(c.to, lastDate))
	if err != nil {
		return nil, err
	}
	ending, err := lines.survey()
	if err != nil {
		return nil, err
	}
	return lines, c.check(ending, closing)
}

// check compares what the postings lead to with the closing balances.
func (c *datedStatement) check(sums, closing map[string]*juno.Amount) error {
	currencies := slices.AppendSeq(slices.Collect(maps.Keys(sums)), maps.Keys(closing))
	for _, currency := range slices.Sorted(slices.Values(currencies)) {
		zero := new(juno.Amount)
		got, want := cmp.Or(sums[currency], zero), cmp.Or(closing[currency], zero)
		if !got.Equal(*want) {
			return refuseAs(stateCorrupt, "juno verify finds the first entry that is wrong",
				"the postings of %.80q in %s add up to %s, and its balance is %s", c.root,
				currency, got, want)
		}
	}
	return nil
}

func (c *datedStatement) findAccounts() error {
	accounts, err := c.view.Accounts(AccountScan{
		NameFrom: c.root, NameTo: c.root + ";", NoOwner: true, // ; follows the separator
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
			return refuse("SELECT DISTINCT name FROM accounts lists those that there are",
				"no account %.80q at entry %d", c.root, c.at)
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

// lost returns those lines of the period: the debits and the credits of each date and balance.
func (c *datedStatement) lost() (rows []datedRow, err error) {
	sums, err := c.books.LostAfter(books.BalanceScan{
		Keys: books.Keys{From: c.root, To: c.root + ";"}, Date: books.DayBefore(c.from),
	})
	if err != nil {
		return nil, err
	}
	defer sums.Close()
	for {
		s, err := sums.Next()
		if s == nil || err != nil || s.Date > cmp.Or(c.to, lastDate) {
			return rows, err
		}
		if !c.covers(s.Account) {
			continue
		}
		if err := c.keep(2*reportRowBytes + len(s.Account)); err != nil {
			return nil, err
		}
		debit := datedRow{line: statementPosting, PostingRow: PostingRow{
			Account: s.Account, Currency: s.Currency, Date: s.Date.String(), Memo: lostMemo,
		}}
		credit := debit
		debit.Side, debit.Amount, credit.Side, credit.Amount = 'D', s.Debits, 'C', s.Credits
		if s.Debits.Sign() != 0 || s.Credits.Sign() == 0 {
			rows = append(rows, debit)
		}
		if s.Credits.Sign() != 0 {
			rows = append(rows, credit)
		}
	}
}

// eachPosting calls use for the postings of some entries and dates, account by account.
func (c *datedStatement) eachPosting(r Range, from, to string, use func(*PostingRow) error) error {
	scan := PostingScan{Range: r, NoBalance: true, DateFrom: from, DateTo: to}
	accounts := c.accounts
	read := columns.All &^ (1<<columns.TransferOp | 1<<columns.Actor | 1<<columns.CommittedAt)
	if c.omits(needDetails) {
		read &^= 1<<columns.Reference | 1<<columns.Memo
	}
	if len(accounts) > accountScansMax {
		accounts = []string{""}
	}
	for _, scan.Account = range accounts {
		postings, err := c.view.Postings(scan)
		if blocks, ok := postings.(columns.Cursor); ok {
			blocks.Narrow(read, nil)
		}
		err = forEach(postings, err, func(p *PostingRow) error {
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

// totals appends a balance for each currency.
func (c *datedStatement) totals(
	rows []datedRow, line string, date journal.Date, sums map[string]*juno.Amount,
) []datedRow {
	for _, currency := range slices.Sorted(maps.Keys(sums)) {
		rows = append(rows, datedRow{
			PostingRow: PostingRow{Account: c.root, Currency: currency, Date: dateText(date)},
			line:       line, balance: bookBalance(c.kind, *sums[currency]),
		})
	}
	return rows
}

func dateText(date journal.Date) string {
	if date == 0 {
		return ""
	}
	return date.String()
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

// bookBalance returns a stored balance with the sign of a kind of account, given by its name.
func bookBalance(kind string, stored juno.Amount) juno.Amount {
	return kindNamed(kind).Book(stored)
}

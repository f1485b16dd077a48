package importer

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// Under a label that Juno does not know, an opening balance looks exactly like a deposit, and a
// closing balance in the opposite column like a payment that empties the account. One statement
// cannot show the difference, but the next one does: it begins with the amount at which that one
// ended. The earlier statement is in the books, or in the same import.

// statementDaysMin is the least number of days between two statements that begin in one month.
const statementDaysMin = 21

// doubtfulRowsMax is how many rows of one import are checked. Each costs a pass over the earlier
// rows, and a bank that carries its balances does so from the second statement on.
const doubtfulRowsMax = 12

// plainRow is what a row of a file, or an entry of the books, shows of a carried balance.
type plainRow struct {
	date   journal.Date
	memo   string
	amount juno.Amount
	at     bookfile.Cell
	known  bool // the books have the row
}

func (r plainRow) hasTextOf(other plainRow) bool {
	return r.memo == other.memo || withoutDigits(r.memo) == withoutDigits(other.memo)
}

// isStatementAfter reports whether a row is late enough to be in a later monthly statement.
func (r plainRow) isStatementAfter(earlier plainRow) bool {
	return !r.isInMonthOf(earlier) || daysBetween(earlier.date, r.date) >= statementDaysMin
}

func (r plainRow) isInMonthOf(other plainRow) bool { return r.date/100 == other.date/100 }

// refuseCarriedBalance refuses a table in which a statement begins with the balance of the
// statement before it, unless the rows show that this row is a transaction.
func (c *checker) refuseCarriedBalance() error {
	if !c.file.MayCarryBalances() || len(c.registerList) == 0 {
		return nil
	}
	g := c.registerList[0]
	var before *imports.Statement
	for i, s := range g.book.Statements {
		if s.Through <= g.from && (before == nil || s.Through >= before.Through) {
			before = &g.book.Statements[i]
		}
	}
	if g.missing == 0 || g.balance != nil && (before == nil || g.excess.Sign() == 0) {
		return nil
	}
	// Only a file with a doubtful row is held in memory.
	load := sync.OnceValues(func() (rows []plainRow, err error) {
		err = c.eachPlainRow(g, func(r plainRow) error {
			r.memo = strings.Clone(r.memo)
			rows = append(rows, r)
			return nil
		})
		return rows, err
	})
	var first, last plainRow
	var sum juno.Amount
	var doubtful []int
	n := 0
	err := c.eachPlainRow(g, func(r plainRow) error {
		switch {
		case n == 0:
			first, first.memo = r, strings.Clone(r.memo)
			if g.balance != nil {
				return errFirst
			}
		// The sum is the balance if the first row is an opening balance, or if the account began
		// at zero. A closing balance in the opposite column makes it zero.
		case r.known || r.amount.Sign() == 0,
			!r.amount.Equal(sum) && (sum.Sign() != 0 || !r.amount.Equal(last.amount.Neg())):
		case !r.isInMonthOf(last), !c.file.InOneFile(last.at, r.at),
			r.isStatementAfter(first) && r.hasTextOf(first):
			doubtful = append(doubtful, n)
		}
		last, sum, n = r, plus(sum, r.amount), n+1
		return nil
	})
	if err != nil && err != errFirst {
		return err
	}
	if before != nil {
		if err := c.refuseCarriedFromBooks(g, before, first, load); err != nil {
			return err
		}
	}
	for _, n := range doubtful[:min(len(doubtful), doubtfulRowsMax)] {
		rows, err := load()
		if err != nil {
			return err
		}
		if err := c.refuseCarriedWithin(g, rows, n); err != nil {
			return err
		}
	}
	return nil
}

// eachPlainRow visits the rows of a register. A row's memo is valid only during the visit.
func (c *checker) eachPlainRow(g *register, visit func(plainRow) error) error {
	return c.eachRow(func(own *register, e *bookfile.Entry, n int) error {
		if own != g {
			return nil
		}
		return visit(plainRow{
			journal.Date(e.Date), e.Memo, e.Postings[0].Amount, e.DateCell, c.known[n],
		})
	})
}

// refuseCarriedFromBooks compares the first row with the last statement that was imported.
func (c *checker) refuseCarriedFromBooks(
	g *register, before *imports.Statement, first plainRow, load func() ([]plainRow, error),
) error {
	// A file with a balance has no opening row left, and only its closing row is in question.
	amount, ended := first.amount, g.book.ClearedOn(before.Through)
	if g.balance != nil {
		amount = g.balance.Amount
	}
	opens := g.balance == nil && amount.Equal(ended)
	emptied := ended.Sign() == 0 && g.closing.Sign() == 0
	if amount.Sign() == 0 || !opens && !emptied || g.balance == nil && first.known {
		return nil
	}
	var earlier []plainRow
	closes := false
	err := c.books.eachEntry(selection{g.account, before.From, before.Through}, func(e *entry) {
		earlier = append(earlier, plainRow{date: e.date, memo: e.memo, amount: e.ownAmount()})
		closes = closes || e.date == before.Through && e.ownAmount().Equal(amount.Neg())
	})
	if err != nil || !opens && !closes {
		return err
	}
	rows, err := load()
	if err != nil || g.balance == nil && g.isPayment(before.From, earlier, rows, opens) {
		return err
	}
	r, labels := c.books.runAround(before.Index+1), []plainRow{rows[len(rows)-1]}
	switch {
	case opens:
		return c.file.CarriedBalance(cellsLike(rows, rows[0]), fmt.Sprintf("the books have this "+
			"amount as the balance on %s, so the row may be the opening balance",
			before.Through), "")
	case r == nil:
		return nil
	case g.balance == nil:
		labels = []plainRow{rows[0], labels[0]}
	}
	return c.file.CarriedBalance(cellsLike(rows, labels...), fmt.Sprintf("the file begins with "+
		"%s, which import %s has taken out on its last day, so both files may end with their "+
		"closing balance", bookfile.Money(amount, g.currency), r.id),
		"import both files again after "+c.undoLine(r)+", and ")
}

// refuseCarriedWithin checks rows[n], which may begin a statement, and has the amount at which the
// rows before it end.
func (c *checker) refuseCarriedWithin(g *register, rows []plainRow, n int) error {
	var sum juno.Amount
	for _, r := range rows[:n] {
		sum = plus(sum, r.amount)
	}
	switch opens := sum.Sign() != 0; {
	case g.isPayment(rows[0].date, rows[:n], rows[n:], opens):
		return nil
	case opens:
		return c.file.CarriedBalance(cellsLike(rows, rows[n]), "the earlier rows add up to this "+
			"amount, so the row may be the opening balance of a later statement", "")
	}
	return c.file.CarriedBalance(cellsLike(rows, rows[n], rows[n-1]), "the row before this one "+
		"takes out the same amount and leaves nothing, so the two may be a closing and an opening "+
		"balance", "")
}

// isPayment reports whether rows[0] only equals the balance by chance. earlier has the rows before
// it, which begin on the day from. opens says that they do not end with a closing balance.
//
// A label of a balance occurs once in a statement, on its first day. A row without such a text is
// refused only if its amount has cents and is new.
func (g *register) isPayment(from journal.Date, earlier, rows []plainRow, opens bool) bool {
	r, sameAmount := rows[0], false
	var alike []plainRow
	for _, e := range earlier {
		sameAmount = sameAmount || e.amount.Equal(r.amount)
		// The closing balance may have the label of the opening balance.
		if e.hasTextOf(r) && (opens || !e.amount.Equal(r.amount.Neg())) {
			alike = append(alike, e)
		}
	}
	switch {
	case len(alike) != 1 || alike[0].date != from:
		return sameAmount || r.amount.HasScale(0)
	case !alike[0].amount.Equal(r.amount):
		return false
	}
	// The same row begins both statements. A month in which nothing has moved looks exactly like a
	// monthly deposit. So the row is a payment only if it has no label, recurs more often, or would
	// be an overdraft that has stood still for a month, which a monthly fee explains far better.
	overdraft := r.amount.Sign() < 0 && bookfile.KindOf(g.account) != "liability"
	return !opens || r.memo == "" || overdraft || !r.isStatementAfter(alike[0]) ||
		slices.ContainsFunc(rows[1:], func(later plainRow) bool {
			return later.hasTextOf(r) && later.amount.Equal(r.amount) && !later.isStatementAfter(r)
		})
}

// cellsLike returns the cells of some labelled rows, and then of the rows that have the same
// texts in other statements.
func cellsLike(rows []plainRow, labels ...plainRow) (cells []bookfile.Cell) {
	for _, label := range labels {
		cells = append(cells, label.at)
	}
	for _, r := range rows {
		if slices.ContainsFunc(labels, func(label plainRow) bool {
			return (r.isStatementAfter(label) || label.isStatementAfter(r)) && r.hasTextOf(label)
		}) {
			cells = append(cells, r.at)
		}
	}
	return cells
}

func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

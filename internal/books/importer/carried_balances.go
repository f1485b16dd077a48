package importer

import (
	"fmt"
	"slices"
	"strings"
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
//
// A row of a statement's first day that equals the balance before it is a question, until a rule
// balance-label or payment-label has its label. The stored reading keeps either answer. Two kinds
// of rows are taken for transactions without a question: the only row of a file if it takes money
// out of a bank account, and a row with an id of the bank on a day that the last statement covers.

// statementDaysMin is the least number of days between two statements that begin in one month.
const statementDaysMin = 21

// plainRow is what a row of a file, or an entry of the books, shows of a carried balance.
type plainRow struct {
	date   journal.Date
	memo   string
	amount juno.Amount
	at     bookfile.Cell
	known  bool // the books have the row
	hasID  bool // the bank has given the row an id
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
// statement before it, unless the user has said that this row is a transaction.
func (c *checker) refuseCarriedBalance() error {
	if !c.file.MayCarryBalances() || len(c.registerList) == 0 || c.registerList[0].missing == 0 {
		return nil
	}
	g := c.registerList[0]
	before := imports.Statement{BankStatement: new(journal.BankStatement)}
	for _, s := range g.book.Statements {
		if s.Through <= g.from && s.Through >= before.Through {
			before = s
		}
	}
	if g.balance != nil {
		// A file with a balance has no opening row left, and only its closing row is in question.
		if g.excess.Sign() == 0 {
			return nil
		}
		return c.refuseClosedBefore(g, before, g.balance.Amount)
	}
	// A file that repeats rows of its first day does not continue the statement that has them.
	eve := addDays(g.from, -1)
	if g.knownFirst.Sign() == 0 {
		eve = max(eve, before.Through)
	}
	cleared := g.book.ClearedOn(eve)
	// A bank charges interest on an overdraft, so no statement has only a negative opening balance.
	loneCharge := g.rows == 1 && g.closing.Sign() < 0 && bookfile.KindOf(g.account) != "liability"
	var w statementWalk
	err := c.eachPlainRow(g, func(r plainRow) error {
		sum, begins := w.step(r, c.file)
		if !begins || r.known || r.amount.Sign() == 0 || loneCharge || c.file.IsPayment(r.memo) {
			return nil
		}
		switch {
		// The last statement covers that day, so the balance may include this very transaction, as
		// it does for a row that was reversed by hand and is posted again.
		case r.hasID && r.date <= before.Through:
			return nil
		case w.days == 1 && r.amount.Equal(cleared):
			return c.askCarried(g, fmt.Sprintf("the books have this amount as the balance on %s, "+
				"so the row may be the opening balance", eve), "", r)
		case w.days == 1:
			return c.refuseClosedBefore(g, before, r.amount, r)
		// The rows alone give the balance if the first of them is an opening balance too.
		case r.amount.Equal(sum), r.amount.Equal(plus(cleared, sum)):
			return c.askCarried(g, "the earlier rows add up to this amount, so the row may be the "+
				"opening balance of a later statement", "", r)
		// A closing balance in the opposite column makes the sum zero.
		case sum.Sign() == 0 && r.amount.Equal(w.ending.amount.Neg()) &&
			!c.file.IsPayment(w.ending.memo):
			return c.askCarried(g, "the last row before this day takes out the same amount and "+
				"leaves nothing, so the two may be a closing and an opening balance", "",
				r, w.ending)
		}
		return nil
	})
	if err != nil || loneCharge {
		return err
	}
	return c.refuseCarriedAfter(g, w.firstTexts)
}

// refuseCarriedAfter is for months that are imported newest first. It refuses a file whose rows add
// up to an entry of the next statement's first day, if its own first day has that entry's text.
func (c *checker) refuseCarriedAfter(g *register, firstTexts map[string]bool) error {
	i := slices.IndexFunc(g.book.Statements,
		func(s imports.Statement) bool { return s.From > g.through })
	if i < 0 || g.closing.Sign() == 0 {
		return nil
	}
	next, memo, found := g.book.Statements[i], "", false
	err := c.books.eachEntry(selection{g.account, next.From, next.From}, func(e *entry) {
		if e.ownAmount().Equal(g.closing) && firstTexts[withoutDigits(e.memo)] &&
			!c.file.IsPayment(e.memo) {
			memo, found = strings.Clone(e.memo), true
		}
	})
	r := c.books.runAround(next.Index + 1)
	if err != nil || !found || r == nil {
		return err
	}
	rows, err := c.plainRows(g)
	if err != nil {
		return err
	}
	own := rows[slices.IndexFunc(rows, plainRow{memo: memo}.hasTextOf)]
	return c.askCarried(g, fmt.Sprintf("the rows add up to %s, with which import %s begins under "+
		"the same text, so both files may begin with their opening balance",
		bookfile.Money(g.closing, g.currency), r.id),
		"import both files again, the earlier one first, after "+c.undoLine(r)+", and ", own)
}

// statementWalk follows the rows of a file that may hold several statements.
type statementWalk struct {
	days       int             // the days so far; a day that two files share counts twice
	first      plainRow        // the first row
	firstTexts map[string]bool // the texts of the first day, without digits
	last       plainRow        // the current row
	ending     plainRow        // the last row before the current day
	begins     bool            // the current day is the first of its month or of its file
	// beforeDay and beforeRow are the sums of the rows before the current day and the current row.
	beforeDay, beforeRow juno.Amount
}

// step moves to the next row. It reports whether the row may be on the first day of a statement,
// and returns the sum of the rows before that statement. One that begins within a month shows by a
// text that the file's first day has too. It can begin on the day on which the last one ends.
func (w *statementWalk) step(r plainRow, file *bookfile.File) (sum juno.Amount, begins bool) {
	previous := w.last
	w.beforeRow = plus(w.beforeRow, previous.amount)
	if w.days == 0 {
		w.days, w.first, w.firstTexts, w.begins = 1, r, map[string]bool{}, true
	} else if sameFile := file.InOneFile(w.last.at, r.at); r.date != w.last.date || !sameFile {
		w.days, w.ending, w.beforeDay = w.days+1, w.last, w.beforeRow
		w.begins = !sameFile || !r.isInMonthOf(w.last)
	}
	w.last = r
	if w.days == 1 {
		w.firstTexts[withoutDigits(r.memo)] = true
	}
	if w.begins {
		return w.beforeDay, true
	}
	sum = w.beforeDay
	if r.amount.Equal(w.beforeRow) && !r.hasTextOf(previous) {
		sum = w.beforeRow
	}
	return sum, r.isStatementAfter(w.first) && w.firstTexts[withoutDigits(r.memo)]
}

// eachPlainRow visits the rows of a register. A memo shares its memory with other text of the file,
// so a caller that keeps many rows should clone it.
func (c *checker) eachPlainRow(g *register, visit func(plainRow) error) error {
	return c.eachRow(func(own *register, e *bookfile.Entry, n int) error {
		if own != g {
			return nil
		}
		return visit(plainRow{
			e.Date, e.Memo, e.Postings[0].Amount, e.DateCell, c.known[n],
			e.Reference != "" && !e.Derived,
		})
	})
}

// refuseClosedBefore refuses a file that adds up to zero, and begins with the amount by which the
// last imported statement has emptied the account. opening is the row with that amount, if any.
func (c *checker) refuseClosedBefore(
	g *register, before imports.Statement, amount juno.Amount, opening ...plainRow,
) error {
	if before.Through == 0 || amount.Sign() == 0 || g.closing.Sign() != 0 ||
		g.book.ClearedOn(before.Through).Sign() != 0 {
		return nil
	}
	closes := false
	err := c.books.eachEntry(selection{g.account, before.Through, before.Through}, func(e *entry) {
		closes = closes || e.ownAmount().Equal(amount.Neg()) && !c.file.IsPayment(e.memo)
	})
	r := c.books.runAround(before.Index + 1)
	if err != nil || !closes || r == nil {
		return err
	}
	rows, err := c.plainRows(g)
	if err != nil || c.file.IsPayment(rows[len(rows)-1].memo) {
		return err
	}
	return c.askCarried(g, fmt.Sprintf("the file begins with %s, which import %s has taken out "+
		"on its last day, so both files may end with their closing balance",
		bookfile.Money(amount, g.currency), r.id),
		"import both files again after "+c.undoLine(r)+", and ",
		append(opening, rows[len(rows)-1])...)
}

// plainRows returns all rows of a register. Only a file with a doubtful row is held in memory.
func (c *checker) plainRows(g *register) (rows []plainRow, err error) {
	err = c.eachPlainRow(g, func(r plainRow) error {
		r.memo = strings.Clone(r.memo)
		rows = append(rows, r)
		return nil
	})
	return rows, err
}

// askCarried returns the question about some rows that may be balances. cause and before are as for
// [bookfile.File.CarriedBalance].
func (c *checker) askCarried(g *register, cause, before string, doubtful ...plainRow) error {
	rows, err := c.plainRows(g)
	if err != nil {
		return err
	}
	memo := doubtful[len(doubtful)-1].memo
	return c.file.CarriedBalance(cellsLike(rows, doubtful...), memo, cause, before)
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

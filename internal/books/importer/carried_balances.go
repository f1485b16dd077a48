package importer

import (
	"fmt"
	"strings"
	"unicode"

	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
)

// Under a label that Juno does not know, an opening balance looks exactly like a deposit, and a
// closing balance in the opposite column like a payment that empties the account. One file cannot
// show the difference, but the next one does: it begins with the amount at which that one ended.

// refuseCarriedBalance refuses a table that begins with the balance of the statement before it,
// unless the file shows that this row is a transaction.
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
	if before == nil || g.missing == 0 || g.balance != nil && g.excess.Sign() == 0 {
		return nil
	}
	var first bookfile.Entry
	err := c.file.Each(func(e *bookfile.Entry) error {
		first = e.Clone()
		return errFirst
	})
	if err != errFirst {
		return err
	}
	// A file with a balance has no opening row left, and only its closing row is in question.
	amount, ended := first.Postings[0].Amount, g.book.ClearedOn(before.Through)
	if g.balance != nil {
		amount = g.balance.Amount
	}
	opens := g.balance == nil && amount.Equal(ended)
	emptied := ended.Sign() == 0 && g.closing.Sign() == 0
	if amount.Sign() == 0 || !opens && !emptied || g.balance == nil && c.known[0] {
		return nil
	}
	// A recurring payment equals the balance by chance, as the second deposit of 500 does. So the
	// statement before must have a row with the same text and another amount, unless the amount has
	// cents and is new.
	var closes, sameText, sameAmount, recurs bool
	err = c.books.eachEntry(selection{g.account, before.From, before.Through}, func(e *entry) {
		text := withoutDigits(e.memo) == withoutDigits(first.Memo)
		equal := e.ownAmount().Equal(amount)
		sameText, sameAmount = sameText || text && e.date == before.From, sameAmount || equal
		recurs = recurs || text && equal
		closes = closes || e.date == before.Through && e.ownAmount().Equal(amount.Neg())
	})
	money, r := bookfile.Money(amount, g.currency), c.books.runAround(before.Index+1)
	chance := recurs || !sameText && (sameAmount || amount.HasScale(0))
	switch {
	case err != nil, chance && g.balance == nil:
	case opens:
		return c.file.CarriedBalance(true, false, fmt.Sprintf("the books have this amount as the "+
			"balance on %s, so the row may be the opening balance", before.Through), "")
	case closes && r != nil:
		return c.file.CarriedBalance(g.balance == nil, true, fmt.Sprintf("the file begins with "+
			"%s, which import %s has taken out on its last day, so both files may end with their "+
			"closing balance", money, r.id),
			"import both files again after "+c.undoLine(r)+", and ")
	}
	return err
}

func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

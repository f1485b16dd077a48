package importer

import (
	"cmp"
	"fmt"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// refuseClosed returns the error for entry n, which is missing and has a closed day. The user must
// book it on another day, unless an opening balance has its money already.
func (c *checker) refuseClosed(e *bookfile.Entry, n int) error {
	decision := verdictSkip
	if c.file.Shape == bookfile.Statement {
		g := c.registerOf(e.Postings[0].Account, e.Postings[0].Currency)
		opensOn, err := c.includingBalance(g, e.Date, n)
		if err != nil || opensOn != 0 {
			after := "that balance"
			if opensOn > c.books.closed {
				after = fmt.Sprint(c.books.closed)
			}
			return cmp.Or(err, c.file.Errorf(e.DateCell, "%s the books are closed through %s, and "+
				"the opening balance of %s on %s includes this row already: do not book it again, "+
				"and import only the rows after %s, if the file has any", juno.CodePeriod,
				c.books.closed, g.account, opensOn, after))
		}
		decision = verdictLink
	}
	return c.file.Errorf(e.DateCell, "%s the books are closed through %s: book the row by "+
		"hand on an open day, and give it the verdict %s with --plan and --decisions",
		juno.CodePeriod, c.books.closed, decision)
}

// includingBalance returns the day of the account's opening balance if that balance includes row n,
// which has the given date. Otherwise it returns 0.
func (c *checker) includingBalance(g *register, date journal.Date, n int) (journal.Date, error) {
	_, standing, err := c.books.loadOpenings(g.flowKey)
	var day journal.Date
	var opening juno.Amount
	switch {
	case err != nil:
		return 0, err
	case len(standing) > 0:
		day, opening = standing[0].date, standing[0].ownAmount()
	// The books agree with the oldest statement, so they have its opening balance in another form.
	case len(g.agreed) > 0 && g.agreed[0].Index == g.book.Statements[0].Index:
		day, opening = g.agreed[0].From, g.agreed[0].Opening
	}
	if date < day {
		return day, nil
	}
	if date > day || g.balance == nil {
		return 0, nil
	}
	// On the day of the balance itself, the running balance shows which rows precede it.
	rows, err := c.rowsOn(g, day)
	if at, found := rows.reaches(opening); found && at > 0 && n <= rows.numbers[at-1] {
		return day, err
	}
	return 0, err
}

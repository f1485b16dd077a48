package importer

import (
	"fmt"
	"time"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// latestDate is the latest date among the missing entries of a file, with its cell.
type latestDate struct {
	date journal.Date
	cell bookfile.Cell
}

func (l *latestDate) add(e *bookfile.Entry) {
	if e.Date > l.date {
		*l = latestDate{e.Date, e.DateCell}
	}
}

// checkPostdated refuses a file with a date that is further ahead than the ledger allows. The
// ledger checks the date of an entry before its postings, so the trial needs no real ones.
func (c *checker) checkPostdated() error {
	if c.latest.date < journal.DateOfTime(time.Now().UTC()) {
		return nil
	}
	code, message, err := c.books.try(fmt.Sprintf(`Post date %s debit "any" 0 XXX`, c.latest.date))
	if err != nil || code != juno.CodePeriod {
		return err
	}
	return c.file.Errorf(c.latest.cell, "%s", refusal(code, message))
}

package books

import (
	"cmp"
)

// PeriodLine is a line of a financial statement in one of several periods.
type PeriodLine struct {
	Line
	Column *Column
}

// Divide calls Period.Divide, and counts the memory of the columns.
func (r *Reader) Divide(p Period, unit string) ([]Column, error) {
	columns := p.Divide(unit)
	if len(columns) == 0 {
		return nil, nil
	}
	return columns, r.keep(len(columns) * reportRowBytes / 4)
}

// ByPeriods returns the balance sheet at the end of each column if sheet is set, and otherwise the
// income statement of each column. A column is one period of the report. There must be at least
// one column. rates may be nil.
func (r *Reader) ByPeriods(
	columns []Column, sheet bool, rates *Rates,
) (_ Cursor[PeriodLine], err error) {
	span := Period{From: columns[0].From, To: columns[len(columns)-1].To}
	// A balance sheet depends on all earlier postings, so its span has no beginning.
	if sheet {
		span.From = 0
	}
	reporter := r.reporter(span, rates)
	if !sheet {
		err = reporter.ledger.readSeries(columns)
	}
	if err == nil {
		err = r.warnOfColumns(reporter, columns, sheet)
	}
	return &periodLines{Reader: r, reporter: reporter, sheet: sheet, left: columns}, err
}

// periodLines is the cursor of ByPeriods. It computes as many periods at a time as fit in a share
// of the query's memory.
type periodLines struct {
	*Reader
	reporter *Reporter
	sheet    bool
	left     []Column     // the columns that are not computed yet
	rows     []PeriodLine // the computed rows that are not returned yet
	rowBytes int64        // the memory counted for the computed rows
}

// Next implements Cursor.
func (c *periodLines) Next() (*PeriodLine, error) {
	for len(c.rows) == 0 && len(c.left) > 0 {
		if err := c.compute(); err != nil {
			return nil, err
		}
	}
	if len(c.rows) == 0 {
		return nil, nil
	}
	row := &c.rows[0]
	c.rows = c.rows[1:]
	return row, nil
}

// compute replaces c.rows with the rows of the next columns, until they exceed bytesMax. The
// ledger's cache of balances is dropped whenever it exceeds the same limit.
func (c *periodLines) compute() error {
	ledger := c.reporter.ledger
	bytesMax := c.BytesMax / statementPartShare
	c.giveBack(c.rowBytes)
	c.rows, c.rowBytes = nil, 0
	for ; len(c.left) > 0 && c.rowBytes <= bytesMax; c.left = c.left[1:] {
		all, err := c.lines(c.left[0].Period)
		if ledger.byDateBytes > bytesMax {
			ledger.forget()
		}
		before := c.taken
		if err = cmp.Or(err, c.Host.Err(), c.keep(len(all)*reportRowBytes)); err != nil {
			return err
		}
		c.rowBytes += c.taken - before
		for _, l := range all {
			c.rows = append(c.rows, PeriodLine{l, &c.left[0]})
		}
	}
	return nil
}

// lines returns the statement of one period. A balance sheet is taken at the end of the period.
func (c *periodLines) lines(p Period) ([]Line, error) {
	if c.sheet {
		return c.reporter.BalanceSheet(YearTo(p.To))
	}
	return c.reporter.IncomeStatement(p)
}

// Close implements Cursor.
func (c *periodLines) Close() {}

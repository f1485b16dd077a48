package importer

import (
	"slices"

	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A file whose days are all at most 12 can be imported with the wrong --date-order. Another
// download then has the same rows on other days. But equal fares on 1 February and on 2 January are
// ordinary, so the dates count as exchanged only if that explains most rows of such a file.

// findExchanged returns the evidence about the missing rows that the ledger has with day and month
// exchanged.
func (c *checker) findExchanged() (all []*evidence, _ error) {
	rows := without(c.exchangedRows, func(o otherReading) bool { return c.known[o.n] })
	if len(rows) == 0 {
		return nil, nil
	}
	var dates []journal.Date
	if err := c.file.Each(func(e *bookfile.Entry) error {
		if !e.IsOpening() {
			dates = append(dates, journal.Date(e.Date))
		}
		return nil
	}); err != nil {
		return nil, err
	}
	byRun := groupBy(rows, func(o otherReading) *run { return c.books.runAround(o.index) })
	reasons := map[*run]*reason{}
	for r, found := range byRun {
		earlier, err := c.books.datesOf(r)
		if err != nil {
			return nil, err
		}
		// Without the record of its import, an entry's file is unknown, and counts as ambiguous.
		if mayBeExchanged(earlier, len(found)) || mayBeExchanged(dates, len(found)) {
			reasons[r] = exchanged
		}
	}
	for _, o := range rows {
		if why := reasons[c.books.runAround(o.index)]; why != nil {
			it := &item{Item: imports.Item{Place: imports.Place{Index: o.index}}}
			all = append(all, &evidence{
				rows: []*line{{rowAt: rowAt{o.n, o.cell}}}, entries: []*item{it}, reason: why,
			})
		}
	}
	return all, nil
}

// datesOf returns the dates of the rows that an import has posted, or nothing if r is nil.
func (b *books) datesOf(r *run) (dates []journal.Date, _ error) {
	if r == nil {
		return nil, nil
	}
	entries, err := b.standing(r)
	for _, e := range entries {
		if !isOpening(e.reference) && !isMove(e.reference) {
			dates = append(dates, e.date)
		}
	}
	return dates, err
}

// mayBeExchanged reports whether a file with these dates can be read in both orders, and the given
// number of rows is most of those that the order would change.
func mayBeExchanged(dates []journal.Date, rows int) bool {
	day := func(d journal.Date) journal.Date { return d % 100 }
	changed := without(dates, func(d journal.Date) bool { return day(d) == d/100%100 })
	return 2*rows > len(changed) &&
		!slices.ContainsFunc(dates, func(d journal.Date) bool { return day(d) > 12 })
}

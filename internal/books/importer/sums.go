package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// A bank may show a batch as one row or as its payments, and the books may have it the other way.
// Only equal amounts are matched, so such rows are posted.

// sumsWorkMax bounds the rows times the entries of a day among which parts are searched.
const sumsWorkMax = 100_000

// dayRows has the missing rows of one day of a register.
type dayRows struct {
	first   bookfile.Cell
	amounts []juno.Amount
}

// noteSums reports the days on which successive missing rows add up to a free entry, or successive
// free entries of one day to a missing row. The bank may be some days later than the books.
func (c *checker) noteSums() error {
	free := map[*register]map[journal.Date][]juno.Amount{}
	days := map[*register]map[journal.Date]*dayRows{}
	for _, g := range c.registerList {
		if all := g.freeByDay(); len(all) > 0 && g.missing > 0 && c.options.Match != matchNone {
			free[g], days[g] = all, map[journal.Date]*dayRows{}
		}
	}
	if len(days) == 0 {
		return nil
	}
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if day := journal.Date(e.Date); days[g] != nil && !c.known[n] {
			d := cmp.Or(days[g][day], &dayRows{first: e.DateCell})
			d.amounts, days[g][day] = append(d.amounts, e.Postings[0].Amount), d
		}
		return nil
	})
	for _, g := range c.registerList {
		for _, day := range slices.Sorted(maps.Keys(days[g])) {
			d, found := days[g][day], false
			for back := range c.options.days() + 1 {
				items := free[g][addDays(day, -back)]
				found = found || hasParts(items, d.amounts) || hasParts(d.amounts, items)
			}
			if err != nil || !found {
				continue
			}
			text := fmt.Sprintf("rows of %s, from line %d on, may be in the books as one entry "+
				"for several rows, or as several for one", day, c.lineOf(d.first))
			if c.options.Strict && g.opening == nil {
				return fmt.Errorf("%s: remove such rows, or give --match none", text)
			}
			c.Notes = append(c.Notes, text+"; if so, they are now booked twice")
		}
	}
	return err
}

// freeByDay leaves out what earlier statements have posted before the file.
func (g *register) freeByDay() map[journal.Date][]juno.Amount {
	days, cleared := map[journal.Date][]juno.Amount{}, g.cleared()
	for _, it := range g.items {
		if it.line == nil && !it.void && !it.doubted && !cleared(it) &&
			(!it.stated || g.missingOn[it.day] > 0) {
			days[it.day] = append(days[it.day], it.amount)
		}
	}
	return days
}

// hasParts reports whether one of the totals is the sum of several successive parts.
func hasParts(totals, parts []juno.Amount) bool {
	if len(totals) == 0 || len(totals)*len(parts) > sumsWorkMax {
		return false
	}
	before := map[string]bool{} // the sums up to each part but the last two
	var sum juno.Amount
	for _, part := range parts {
		next := plus(sum, part)
		for _, total := range totals {
			if total.Sign() != 0 && before[minus(next, total).String()] {
				return true
			}
		}
		before[sum.String()], sum = true, next
	}
	return false
}

package importer

import (
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// A bank may show a batch as one row or as its payments, and the books may have it the other way.
// Only equal amounts are matched, so such rows are posted.

// sumsWorkMax bounds the rows times the entries of a day among which parts are searched.
const sumsWorkMax = 100_000

// daySides has the missing rows and the free entries of one day of a register.
type daySides struct {
	first       bookfile.Cell
	rows, items []juno.Amount
}

// noteSums reports the days on which successive missing rows add up to a free
// entry, or successive free entries to a missing row.
func (c *checker) noteSums() error {
	days := map[*register]map[journal.Date]*daySides{}
	for _, g := range c.registerList {
		if free := g.freeByDay(); len(free) > 0 && g.missing > 0 && c.options.Match != matchNone {
			days[g] = free
		}
	}
	if len(days) == 0 {
		return nil
	}
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if d := days[g][journal.Date(e.Date)]; d != nil && !c.known[n] {
			if d.rows = append(d.rows, e.Postings[0].Amount); len(d.rows) == 1 {
				d.first = e.DateCell
			}
		}
		return nil
	})
	for _, g := range c.registerList {
		for _, day := range slices.Sorted(maps.Keys(days[g])) {
			d := days[g][day]
			if err != nil || !hasParts(d.items, d.rows) && !hasParts(d.rows, d.items) {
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

func (g *register) freeByDay() map[journal.Date]*daySides {
	days := map[journal.Date]*daySides{}
	for _, it := range g.items {
		if it.line != nil || it.void || it.doubted || g.missingOn[it.day] == 0 {
			continue
		}
		if days[it.day] == nil {
			days[it.day] = new(daySides)
		}
		days[it.day].items = append(days[it.day].items, it.amount)
	}
	return days
}

// hasParts reports whether one of the totals is the sum of several successive parts.
func hasParts(totals, parts []juno.Amount) bool {
	if len(totals)*len(parts) > sumsWorkMax {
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

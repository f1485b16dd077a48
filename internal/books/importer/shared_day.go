package importer

import (
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// Two downloads can each have a part of one day. If that day has equal rows without ids, their
// content does not show which of them both downloads have, but the running balances do. For
// example, one download has two fares that lead to 197 and 194, and the next has two that lead to
// 194 and 191. They share one fare, and the entry of the first fare is outside the second download.
// No row may claim or match such an entry.

// dayRows has the rows of one day of a statement with balances.
type dayRows struct {
	opening juno.Amount // the balance before them
	amounts []juno.Amount
	numbers []int
	hasIDs  bool
}

// rowsOn reads the rows of a day. The register must have a balance.
func (c *checker) rowsOn(g *register, day journal.Date) (dayRows, error) {
	d := dayRows{opening: g.balance.Amount}
	err := c.eachRow(func(of *register, e *bookfile.Entry, n int) error {
		switch amount := e.Postings[0].Amount; {
		case of != g || n < c.file.Prepended():
		case e.Date < day:
			d.opening = plus(d.opening, amount)
		case e.Date == day:
			d.amounts, d.numbers = append(d.amounts, amount), append(d.numbers, n)
			d.hasIDs = d.hasIDs || !c.lacksID(e)
		}
		return nil
	})
	return d, err
}

// reaches returns the number of rows after which the running balance has a value. It reports false
// unless there is exactly one such place.
func (d dayRows) reaches(balance juno.Amount) (at int, found bool) {
	sum, places := d.opening, 0
	for i, amount := range slices.Concat([]juno.Amount{zero}, d.amounts) {
		if sum = plus(sum, amount); sum.Equal(balance) {
			at, places = i, places+1
		}
	}
	return at, places == 1
}

// findOutside returns the entries that the balances place before or after the file. It looks only
// if the file contradicts the books, and some row has been taken for such an entry.
func (c *checker) findOutside() (map[usedAt]bool, error) {
	outside := map[usedAt]bool{}
	for _, g := range c.registerList {
		if g.balance == nil || g.balance.Derived {
			continue
		}
		for _, s := range g.agreed {
			isEarlier := s.Through == g.first && g.excess.Sign() != 0
			isLater := s.From == g.last && c.changeOf(g).Sign() != 0
			for side, applies := range []bool{precedes: isEarlier, follows: isLater} {
				if !applies {
					continue
				}
				items, err := c.unshared(g, s, side)
				if err != nil {
					return nil, err
				}
				if slices.ContainsFunc(items, func(it *item) bool { return it.Matched }) {
					for _, it := range items {
						outside[it.claimKey()] = true
					}
				}
			}
		}
	}
	return outside, nil
}

// unshared returns the entries of the day that the file shares with the statement s, apart from
// those that the file has too. side is precedes or follows, and says where s lies. The result is
// empty if the balances do not decide which entries these are.
func (c *checker) unshared(g *register, s imports.Statement, side int) ([]*item, error) {
	day, balance := s.Through, s.Closing
	if side == follows {
		day, balance = s.From, s.Opening
	}
	rows, err := c.rowsOn(g, day)
	at, found := rows.reaches(balance)
	if err != nil || !found || rows.hasIDs {
		return nil, err
	}
	// An earlier statement may itself have shared the day with the imports before it.
	items := without(g.edges, func(it *item) bool {
		return it.Day != day || it.By > s.Index || side == follows && it.By != s.Index
	})
	slices.SortFunc(items, byDay)
	shared := rows.amounts[at:]
	if side == precedes {
		shared = rows.amounts[:at]
		slices.Reverse(items)
	}
	for _, amount := range shared {
		i := slices.IndexFunc(items, func(it *item) bool { return it.Amount.Equal(amount) })
		if i < 0 {
			return nil, nil
		}
		items = slices.Delete(items, i, i+1)
	}
	return items, nil
}

// sharedDayRemedy continues the error about a gap, if the file may instead overlap with another
// download on its first day.
func (g *register) sharedDayRemedy() string {
	endsThen := func(s imports.Statement) bool { return s.Through == g.first }
	if g.knownFirst.Sign() == 0 || !slices.ContainsFunc(g.book.Statements, endsThen) {
		return ""
	}
	return ", or, if none is missing, a download that has all rows of " + g.first.String()
}

package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// decidePairs makes the certain pairs of a register matches, and reports the others.
func (c *checker) decidePairs(g *register) {
	g.confirmOverlap()
	g.confirmByBalances()
	if c.options.Match != matchNone {
		g.pairLeftovers(c.options.days())
	}
	for _, l := range g.lines {
		switch {
		case l.item == nil:
		case !l.certain && c.options.Match != matchAll:
			c.doubts, l.item.doubted = append(c.doubts, doubt{l.cell, l.item, g}), true
			l.unpair()
		default:
			c.known[l.n], g.missing = true, g.missing-1
			if !l.linked {
				c.Matched++
			}
			if !l.linked && g.opening == nil && c.options.Match != matchAll &&
				max(l.ordinal-l.item.ordinal, l.item.ordinal-l.ordinal) > c.options.days() {
				c.distant.addCell(l.cell)
			}
			if !l.linked && l.other == "" && l.item.source != "" && !l.item.stated {
				c.assumed.addCell(l.cell)
			}
		}
	}
}

// pairLeftovers pairs rows with entries that are only suspect, so that they are reported: one of
// another download that this one lacks, as when the bank has changed its date, and an earlier one
// that the bank may have been slow to clear.
func (g *register) pairLeftovers(days int) {
	lines := slices.DeleteFunc(slices.Clone(g.lines), func(l *line) bool { return l.item != nil })
	if len(lines) == 0 {
		return
	}
	// Beside the file's days, only a download in another format can have the same row.
	type key struct {
		amount string
		withID bool
	}
	redated, late, cleared := queues[key]{}, queues[string]{}, g.cleared()
	for _, it := range g.items {
		amount, inside := it.amount.String(), g.first < it.day && it.day < g.last
		switch {
		case it.void || it.line != nil || it.source != "" && !it.stated || cleared(it):
		case !it.stated:
			late[amount] = append(late[amount], it)
		default:
			for _, k := range []key{{amount, false}, {amount, true}} {
				if inside || len(it.links) == 0 && k.withID == bookfile.IsDerived(it.reference) {
					redated[k] = append(redated[k], it)
				}
			}
		}
	}
	lateDays := g.lateDays()
	slices.SortStableFunc(lines, func(a, b *line) int { return cmp.Compare(a.date, b.date) })
	for _, l := range lines {
		near := redated.take(key{l.amount.String(), l.id != ""}, addDays(l.date, -days))
		earlier := late.take(l.amount.String(), addDays(l.date, -lateDays))
		switch {
		case near != nil && daysBetween(l.date, near.day) <= days:
			pair(l, near, false)
		case earlier != nil && earlier.day < l.date:
			pair(l, earlier, false)
		}
	}
}

// lateDays returns how long before a row a free entry is suspect. Balances that agree clear it.
func (g *register) lateDays() int {
	if g.opening == nil {
		return transferDaysMax
	}
	if gaps := g.gaps(); gaps[len(gaps)-1].amount.Sign() == 0 {
		return 0
	}
	return namedDaysMax
}

// confirmTransfers confirms the pairs whose entry a statement of another account has posted, if the
// row's rules name that account or none. The first posting of an entry tells that account if no
// record does.
func (c *checker) confirmTransfers(g *register) error {
	var unrecorded []*line
	var indexes []int64
	for _, l := range g.lines {
		switch it := l.item; {
		case it == nil || l.certain || it.stated:
		case it.source != "":
			l.certain = l.other == "" || covers(it.source, l.other)
		case l.other == "" || c.books.runAt(it.index, it.actor) != nil:
		case strings.HasPrefix(it.reference, l.other+"/"):
			l.certain = true
		case strings.HasPrefix(it.reference, "import:") &&
			slices.Contains([]string{"asset", "liability"}, bookfile.KindOf(l.other)):
			unrecorded, indexes = append(unrecorded, l), append(indexes, it.index)
		}
	}
	entries, err := c.books.heldAt(indexes)
	for _, l := range unrecorded {
		postings := entries[l.item.usedAt].postings
		l.certain = len(postings) > 0 && postings[0].Account == l.other
	}
	return err
}

// confirmOverlap confirms the pairs with the entries of other statements, if these are the same
// days in another format: the pairs have several days and amounts, and nothing lies between them
// that only one side has.
func (g *register) confirmOverlap() {
	var pairs []*line
	from, to, amounts, alone := lastDate, journal.Date(0), false, maps.Clone(g.missingOn)
	for _, l := range g.lines {
		if l.item == nil {
			continue
		}
		alone[l.date]--
		if l.item.stated && !l.linked {
			pairs, from, to = append(pairs, l), min(from, l.date), max(to, l.date)
			amounts = amounts || !l.amount.Equal(pairs[0].amount)
		}
	}
	if !amounts || from == to || slices.ContainsFunc(g.items, func(it *item) bool {
		return it.stated && !it.void && it.line == nil && g.first < it.day && it.day < g.last
	}) {
		return
	}
	for day, rows := range alone {
		if from < day && day < to && rows > 0 {
			return
		}
	}
	for _, l := range pairs {
		l.certain = true
	}
}

// confirmByBalances confirms the pairs up to the last day on which the books agree with the file if
// all pairs are matches. Without one of them they would differ by its amount.
func (g *register) confirmByBalances() {
	if g.opening == nil {
		return
	}
	var agreed journal.Date
	gaps := g.gaps()
	for i, gap := range gaps {
		switch {
		case gap.amount.Sign() != 0:
		case i+1 < len(gaps):
			agreed = addDays(gaps[i+1].day, -1)
		default:
			agreed = g.last
		}
	}
	isCorrection := g.correctionsOpenOn(agreed)
	for _, l := range g.lines {
		l.certain = l.certain ||
			l.item != nil && max(l.date, l.item.day) <= agreed && !isCorrection(l.item)
	}
}

// correctionsOpenOn returns a test for entries that repeat the amount of an earlier entry whose
// reversal is dated after a day. The balance of that day counts such a payment twice, so it agrees
// with the bank if the correction is mistaken for another row.
func (g *register) correctionsOpenOn(day journal.Date) func(*item) bool {
	reversed := map[string][]*item{} // and reversals, by amount
	for _, it := range slices.Concat(g.items, g.cancelled) {
		if it.void && it.date <= day {
			reversed[it.amount.String()] = append(reversed[it.amount.String()], it)
		}
	}
	return func(it *item) bool {
		same := reversed[it.amount.String()]
		return len(same) > len(reversed[it.amount.Neg().String()]) &&
			slices.ContainsFunc(same, func(of *item) bool { return of.index < it.index })
	}
}

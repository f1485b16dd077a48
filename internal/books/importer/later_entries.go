package importer

import (
	"cmp"
	"slices"

	"juno/internal/command/imports"
)

// An entry that is dated long after a row is usually another payment, so these searches come last.

// pairLaterTexts finds the rows without evidence whose amount and text an open item has up to
// namedDaysMax days later, as after a mistyped month. An item that is dated after the file may well
// be the next payment, which only the next statement can show, so it gets the weaker reason
// nextPayment.
func (g *register) pairLaterTexts(lines []*line, items []*item, f *findings) {
	open := map[amountKey][]*item{}
	for i := 0; len(lines) > 0 && i < len(items); i++ {
		if it := items[i]; it.Status == imports.Open && it.Day > lines[0].date && it.Source == "" {
			open[keyOf(it.Amount)] = append(open[keyOf(it.Amount)], it)
		}
	}
	for _, l := range lines {
		later := between(open[keyOf(l.amount)], itemOrdinal, l.ordinal, l.ordinal+namedDaysMax)
		for _, it := range later[:min(len(later), textCandidatesMax)] {
			if f.byRow[l] != nil || f.taken[&it.Item] || !it.wording().agrees(l.wording()) {
				continue
			}
			e := &evidence{rows: []*line{l}, entries: []*item{it}, reason: laterText, register: g}
			if it.Day > g.last {
				e.reason = nextPayment
			}
			f.add(e)
		}
	}
}

// pairLaterEntries finds the rows that may be the correction of a reversed entry. The row must be
// near that entry, or at most twice --match-days after it, and open items that were booked after
// the entry must have the row's amount. Their texts and dates need not agree with the row's,
// because a correction need not resemble the entry that it replaces.
func (c *checker) pairLaterEntries(g *register, lines []*line, f *findings) {
	open := newOpenEntries(g, f.taken)
	s := &search{c: c, days: c.options.days(), work: searchStepsMax}
	for _, old := range g.items {
		if old.Reversal == nil || old.isReversal() || old.claimed || f.taken[old.Reversal] ||
			old.correction != nil && f.taken[&old.correction.Item] {
			continue
		}
		for _, l := range between(lines, lineOrdinal, old.ordinal-s.days, old.ordinal+2*s.days) {
			if !f.isFree(l) || len(open.inLog) == 0 || s.work < 0 {
				continue
			}
			if entries := open.correcting(s, old, l); entries != nil {
				f.add(&evidence{
					rows: []*line{l}, entries: entries, reason: correctedEntry, register: g,
				})
			}
		}
	}
}

// openEntries has the open items that were booked by hand and that no row has taken: in log order,
// and by amount.
type openEntries struct {
	inLog    []*item
	byAmount map[amountKey][]*item
	taken    map[*imports.Item]bool
}

func newOpenEntries(g *register, taken map[*imports.Item]bool) *openEntries {
	o := &openEntries{taken: taken}
	o.inLog = without(g.items, func(it *item) bool {
		return it.Status != imports.Open || it.claimed || it.Source != "" || taken[&it.Item]
	})
	slices.SortStableFunc(o.inLog, func(p, q *item) int { return cmp.Compare(p.Index, q.Index) })
	o.byAmount = groupBy(o.inLog, itemKey)
	return o
}

// correcting returns the entries that may correct the reversed entry old and have the amount of the
// row l, or nil. It prefers one entry with that amount to several entries of one day that add up to
// it. All must be booked after old, and be among the nearest to its reversal in the log.
func (o *openEntries) correcting(s *search, old *item, l *line) []*item {
	nearReversal := func(all []*item) []*item {
		at, _ := slices.BinarySearchFunc(all, old.Reversal.Index, func(it *item, n int64) int {
			return cmp.Compare(it.Index, n)
		})
		after, before := all[at:min(len(all), at+fewItems/2)], all[max(0, at-fewItems/2):at]
		return slices.DeleteFunc(slices.Concat(after, before), func(it *item) bool {
			return it.Index < old.Index || o.taken[&it.Item] || contradicts(l, it)
		})
	}
	s.spend(fewItems)
	if equal := nearReversal(o.byAmount[keyOf(l.amount)]); len(equal) > 0 {
		return equal[:1]
	}
	rest := nearReversal(o.inLog)
	slices.SortFunc(rest, byDay)
	for len(rest) > 0 {
		day := between(rest, itemOrdinal, rest[0].ordinal, rest[0].ordinal)
		rest = rest[len(day):]
		for _, why := range []*reason{runSum, scatteredSum} {
			if parts := findParts(s, day, itemAmount, l.amount, why); parts != nil {
				return parts
			}
		}
	}
	return nil
}

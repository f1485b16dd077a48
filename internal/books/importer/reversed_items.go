package importer

import (
	"maps"
	"slices"
	"strings"

	"juno/internal/command/imports"
)

// An entry can be reversed, and booked again, before its statement is imported. The row then has
// the date, reference and text of the reversed entry, and the amount of the correction. This file
// finds the correction of each reversed entry, and matches rows with the two together. It concerns
// only entries that never had a row. For these and their reversals, Item.Reversal is set.

// correctionsMax bounds the entries that a reversed entry is compared with: that many open ones and
// that many linked ones with its memo, and that many on the day of its reversal.
const correctionsMax = 256

// noteRebooked collects in g.rebooked the linked entries that have the memo of an earlier reversed
// entry. One of them may be its correction. Without them, a reversed entry whose correction has
// cleared would take the next payment with its memo for its correction.
func (g *register) noteRebooked(it *item) {
	if it.Memo == "" || !it.isVoid() && len(g.rebooked) == 0 {
		return
	}
	memo := strings.ToLower(it.Memo)
	switch all, needed := g.rebooked[memo]; {
	// A reversed entry only creates the key, which says that linked entries with its memo are
	// needed.
	case it.isVoid():
		g.rebooked[memo] = all
	case needed && len(it.Links) > 0:
		g.rebooked[memo] = append(all, it)
	}
}

// findCorrections sets item.correction for each reversed entry without a row. The candidates are
// the open items with its memo around the day of the reversal, the open items of that very day, and
// the linked items with its memo soon after. Each corrects at most one entry.
func (g *register) findCorrections() {
	if !g.hasReversed() {
		return
	}
	var open []*item
	byMemo := map[string][]*item{}
	for _, it := range g.items {
		it.ordinal = ordinalOf(it.Day)
		if it.Status == imports.Open && !it.claimed && it.Source == "" {
			memo := strings.ToLower(it.Memo)
			open, byMemo[memo] = append(open, it), append(byMemo[memo], it)
		}
	}
	for _, all := range g.rebooked { // order: each by itself
		slices.SortStableFunc(all, func(p, q *item) int { return int(p.Date) - int(q.Date) })
	}
	taken := map[*item]bool{}
	for _, it := range g.items {
		if it.Reversal == nil || it.isReversal() {
			continue
		}
		day := ordinalOf(it.Reversal.Date)
		within := func(all []*item, before, after int) []*item {
			all = between(all, itemOrdinal, day-before, day+after)
			return all[:min(len(all), correctionsMax)]
		}
		same := within(byMemo[strings.ToLower(it.Memo)], matchDaysDefault, namedDaysMax)
		linked := between(g.rebooked[strings.ToLower(it.Memo)], itemDate, day, day+matchDaysDefault)
		linked = linked[:min(len(linked), correctionsMax)]
		for _, next := range slices.Concat(same, within(open, 0, 0), linked) {
			if next.mayCorrect(it) && !taken[next] &&
				(it.correction == nil || next.rankFor(it) < it.correction.rankFor(it)) {
				it.correction = next
			}
		}
		taken[it.correction] = true
	}
}

// isReversal reports whether an item is the reversal of an entry, and not that entry itself.
func (it *item) isReversal() bool { return it.Reversed != 0 && it.Reversed != it.Index }

func (it *item) isVoid() bool { return it.Status == imports.Void }

func (it *item) hasMemoOf(other *item) bool {
	return it.Memo != "" && strings.EqualFold(it.Memo, other.Memo)
}

// mayCorrect reports whether an item may be the correction of the reversed entry old. It must be
// later in the log. It must also have the same memo, or else be dated on the day of the reversal
// and have a similar text or a mistyped amount.
func (it *item) mayCorrect(old *item) bool {
	if old.claimed && !it.Amount.Equal(old.Amount) { // its row shows that the amount was right
		return false
	}
	return it.Index > old.Index && (it.hasMemoOf(old) || it.Date == old.Reversal.Date &&
		(it.wording().agrees(old.wording()) ||
			isMistyped(it.Amount, old.Amount) && !imports.Conflict(it.Memo, old.Memo)))
}

// rankFor ranks the possible corrections of old, and the lowest rank wins. The rank is the distance
// in days from the reversal, with a penalty for another amount and a larger one for another memo.
func (it *item) rankFor(old *item) int {
	days := daysBetween(old.Reversal.Date, it.Date)
	rank := max(days, -days)
	if !it.Amount.Equal(old.Amount) {
		rank++
	}
	if !it.hasMemoOf(old) {
		rank += matchDaysDefault
	}
	return rank
}

// pairWithReversed runs pairAll, and then searches the remaining rows again with the reversed
// entries included. A standing entry thus comes first, unless it only resembles the row or
// withoutRebooked drops its pair. Last, it runs the searches of later_entries.go.
func (c *checker) pairWithReversed(g *register, lines []*line, items []*item) ([]*evidence, error) {
	found, err := c.pairAll(g, lines, items)
	if err != nil {
		return nil, err
	}
	f := newFindings(c.withoutRebooked(g, found))
	if lines = f.free(lines); len(lines) == 0 && !g.hasReversed() {
		return found, nil
	}
	copies, originals := g.beforeReversals(items, maps.Clone(f.taken))
	found, err = c.pairAll(g, lines, copies)
	for _, e := range found {
		if e.resolveReversed(originals) {
			f.add(e)
		}
	}
	slices.SortStableFunc(lines, byDate)
	if len(copies) > 0 {
		c.pairLaterEntries(g, f.free(lines), f)
	}
	g.pairLaterTexts(f.free(lines), items, f)
	return f.list(), err
}

// withoutRebooked drops the distant pairs with a correction whose reversed entry is near the row.
// The second search finds them again, with better evidence.
func (c *checker) withoutRebooked(g *register, found []*evidence) []*evidence {
	originals := map[*item]*item{}
	for _, it := range g.items {
		if it.correction != nil && it.isRebooked() && !it.claimed {
			originals[it.correction] = it
		}
	}
	return slices.DeleteFunc(found, func(e *evidence) bool {
		old := originals[e.entries[0]]
		return e.reason == lateAmount && old != nil && distance(e.rows[0], old) <= c.options.days()
	})
}

func (g *register) hasReversed() bool {
	return slices.ContainsFunc(g.items, func(it *item) bool { return it.Reversal != nil })
}

// beforeReversals returns the items as they were before any reversal: copies of the reversed
// entries, of their reversals and of the given items, without those that are taken, claimed or
// stated. The copies are sorted by day, and the map has the original of each. It returns nothing if
// no entry is reversed.
//
// The copy of a corrected entry has the correction's amount, and stands for the reversal and the
// correction too, which are added to taken.
func (g *register) beforeReversals(
	items []*item, taken map[*imports.Item]bool,
) ([]*item, map[*item]*item) {
	reversed := without(g.items, func(it *item) bool { return it.Reversal == nil })
	if len(reversed) == 0 {
		return nil, nil
	}
	originals, memos := map[*item]*item{}, map[*imports.Item]string{}
	var copies []*item
	for _, it := range slices.Concat(reversed, items) {
		if taken[&it.Item] || it.stated() {
			continue
		}
		copied, next := new(*it), it.correction
		if next != nil && next.Status == imports.Open && !taken[&next.Item] {
			copied.Amount, taken[&next.Item], taken[it.Reversal] = next.Amount, true, true
		} else {
			it.correction = nil
		}
		if it.Reversal != nil && !it.isReversal() && it.Reversal.Date <= it.Date {
			taken[it.Reversal] = true // it cancels the entry, and is no payment
		}
		// A reversal may be a payment that came back. The bank's row for that names the payment, so
		// a reversal without a memo gets the memo of its entry.
		if it.isReversal() && it.Memo == "" { // the row of a return names the payment
			copied.Memo, copied.text = memos[it.Reversal], nil
		}
		memos[it.Reversal] = it.Memo
		if !it.claimed {
			copies, originals[copied] = append(copies, copied), it
		}
	}
	slices.SortFunc(copies, byDay)
	return copies, originals
}

// resolveReversed replaces the copies from beforeReversals with the entries to link, and reports
// whether the evidence counts. Evidence without a reversed entry does not, because the first search
// has covered it. Without a correction, only the user knows whether an entry was wrong or was paid
// back, so such evidence gets the weak reason reversedEntry.
func (e *evidence) resolveReversed(originals map[*item]*item) (counts bool) {
	if !slices.ContainsFunc(e.entries, (*item).isVoid) {
		return false
	}
	day, through := e.rows[0].date, e.register.through
	// fits says that the pair is strong enough to count although its entry has no correction.
	fits := e.reason.certainty <= disputed || e.reason == nearAmount || e.reason == runSum
	for i, copied := range e.entries {
		it := originals[copied]
		e.entries[i] = it
		switch next := it.correction; {
		// A standing entry, in a sum with a reversed one.
		case !it.isVoid():
			counts = counts || fits || e.reason == otherAmount
		case next == nil:
			// The row may be the payment itself if the entry was not yet reversed on the row's day.
			// It may be a return of the payment if it matches the reversal, perhaps less a charge.
			stood := it.Date < it.Reversal.Date && day <= it.Reversal.Date
			returned := it.isReversal() && daysBetween(it.Date, day) <= transferDaysMax
			charged := e.reason == otherAmount && e.rows[0].amount.Cmp(it.Amount) < 0 &&
				e.rows[0].amount.Sign() == it.Amount.Sign()
			counts = counts || fits && stood || returned && (fits || charged)
		default:
			counts = true
			// The row is linked with the correction, unless that is certain, has the same amount,
			// and is on the same side of the statement's last day as the reversal. Then it is
			// linked with the reversed entry, which leaves nothing open before the correction's
			// day.
			if !it.isRebooked() || !next.Amount.Equal(it.Amount) ||
				(next.Date > through) != (it.Reversal.Date > through) {
				e.entries[i] = next
			}
			if !it.isRebooked() || day > it.Reversal.Date {
				e.reason = correctedEntry
			}
		}
	}
	if slices.ContainsFunc(e.entries, (*item).isUncorrected) {
		e.reason = reversedEntry
	}
	return counts
}

// isUncorrected reports whether an item is a reversed entry or a reversal with the status Void, and
// has no correction.
func (it *item) isUncorrected() bool { return it.isVoid() && it.correction == nil }

// isCancelled reports whether all entries of the evidence are reversed and not corrected, so that
// none can double a row.
func (e *evidence) isCancelled() bool {
	return !slices.ContainsFunc(e.entries, func(it *item) bool { return !it.isUncorrected() })
}

// isRebooked reports whether the correction of a reversed entry is certain: it has the same memo,
// and is dated no later than matchDaysDefault days after the reversal. The item must have a
// correction.
func (it *item) isRebooked() bool {
	return it.correction.hasMemoOf(it) &&
		daysBetween(it.Reversal.Date, it.correction.Date) <= matchDaysDefault
}

package importer

import (
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/imports"
)

// An entry with a mistyped amount equals no row, and spoils any sum that it is a part of. This file
// searches for such entries.

// typedScale is the number of decimal places at which the digits of amounts are compared. It covers
// the national currencies.
const typedScale = 3

// pairSimilar gives each free item that no statement has the nearest row that resembles it, but has
// another amount.
func (s *search) pairSimilar() error {
	lines, items := s.leftovers()
	items = slices.DeleteFunc(items, (*item).stated)
	s.pairNearest(lines, items, otherAmount, s.resembles)
	// A close amount counts only together with the same party or the same account. Collect the
	// candidates for the latter, whose accounts must be read first.
	var near []*item
	s.pairNearest(lines, items, otherAmount, func(l *line, it *item) bool {
		isClose := s.isClose(l, it)
		if isClose && l.other != "" && (near == nil || near[len(near)-1] != it) {
			near = append(near, it)
		}
		return isClose && l.sharedNames(it) != nil
	})
	err := s.c.loadAccounts(near)
	s.pairNearest(lines, near, otherAmount, func(l *line, it *item) bool {
		return s.isClose(l, it) && l.fitsAccounts(it)
	})
	addDifferences(lines, items)
	return err
}

// pairNearest gives each free item the nearest free line that fits, within the budget of search
// steps. The pair gets the reason why, or feeTransfer if the item is a transfer.
func (s *search) pairNearest(
	lines []*line, items []*item, why *reason, fits func(*line, *item) bool,
) {
	const stepsOfComparison = 4
	slow := s.c.transferDays()
	s.work = searchStepsMax
	for _, it := range items {
		// A row may be long after its entry. An entry by hand that has probably cleared, or that
		// has no memo, is compared only with near rows.
		near := between(lines, lineOrdinal, it.ordinal-slow, it.ordinal+max(slow, namedDaysMax))
		if it.Source == "" && (it.presumed || it.Memo == "") {
			near = between(near, lineOrdinal, it.ordinal-s.days, it.ordinal+s.days)
		}
		if it.line != nil || !s.spend(stepsOfComparison*len(near)) {
			continue
		}
		var best *line
		for _, l := range near {
			if !l.isTaken() && (best == nil || distance(l, it) < distance(best, it)) &&
				fits(l, it) {
				best = l
			}
		}
		if best != nil && it.Source != "" {
			best.prove(it, feeTransfer)
		} else if best != nil {
			best.prove(it, why)
		}
	}
}

// closeShare defines close amounts: they differ by at most 1/closeShare of the entry's amount, as
// after a charge or a discount.
const closeShare = 20

// areClose reports whether a row has an entry's amount, except for one typing error, a charge or a
// discount. Any two small amounts can be that close, so it is no evidence by itself.
func areClose(l *line, it *item) bool {
	gap, okGap := minus(l.amount.Abs(), it.Amount.Abs()).Abs().Minor(typedScale)
	size, ok := it.Amount.Abs().Minor(typedScale)
	return okGap && ok && gap <= size/closeShare || isMistyped(l.amount, it.Amount)
}

// isClose reports whether an item that was booked by hand is near a row and has a close amount, and
// no cheque speaks against the pair. The item must not be presumed, or dated after the file's last
// day.
func (s *search) isClose(l *line, it *item) bool {
	return s.isNear(l, it) && !it.presumed && it.Day <= s.last && areClose(l, it) &&
		!l.lacksCheque(it) && !contradicts(l, it)
}

// isNear reports whether an entry that was booked by hand is near a row in date, and has its
// direction.
func (s *search) isNear(l *line, it *item) bool {
	return distance(l, it) <= s.days && it.Source == "" && l.amount.Sign() == it.Amount.Sign()
}

// addDifferences looks, for each pair of different amounts, for a later entry whose amount is their
// difference. That entry has probably corrected the first, so the row is paired with both.
func addDifferences(lines []*line, items []*item) {
	wanted := map[amountKey][]*line{}
	for _, l := range lines {
		if l.item != nil {
			key := keyOf(minus(l.amount, l.item.Amount))
			wanted[key] = append(wanted[key], l)
		}
	}
	for _, it := range items {
		key := keyOf(it.Amount)
		if all := wanted[key]; len(all) > 0 && it.line == nil && it.Index > all[0].item.Index {
			all[0].pairSum([]*item{all[0].item, it}, correctedEntry)
			wanted[key] = all[1:]
		}
	}
}

// resembles reports whether a row may be an item although their amounts differ: by two exchanged
// digits, by the texts, by the item's reference, or as the other side of a transfer.
func (s *search) resembles(l *line, it *item) bool {
	switch {
	// The opposite direction counts only with the same amount, as after a mistyped sign.
	case l.amount.Sign() != it.Amount.Sign() && !l.amount.Equal(it.Amount.Neg()):
		return false
	// A transfer may have lost any fee, so only its direction, its accounts and its date count.
	case it.Source != "":
		return l.amount.Sign() == it.Amount.Sign() && imports.Covers(it.Source, l.counter) &&
			distance(l, it) <= s.c.transferDays()
	case distance(l, it) <= s.days:
		// A near item resembles the row in three cases: two digits are exchanged; the row's text
		// has the item's reference; or the texts agree, and the amounts are close, the texts share
		// a number or the item is reversed.
		return isTransposed(l.amount, it.Amount) || it.wording().agrees(l.wording()) &&
			(areClose(l, it) || it.text.sharesNumber(l.parsed) || it.isVoid()) ||
			len(it.Reference) >= 3 && strings.Contains(" "+l.words, " "+wordsOf(it.Reference))
	}
	// A distant item must precede the row and have its text, and also its document number or two
	// exchanged digits.
	return l.ordinal > it.ordinal && it.wording().agrees(l.wording()) &&
		(it.text.sharesNumber(l.parsed) || isTransposed(l.amount, it.Amount))
}

// isTransposed reports whether two amounts differ only by the order of two adjacent digits.
func isTransposed(a, b juno.Amount) bool {
	x, okX := a.Abs().Minor(typedScale)
	y, okY := b.Abs().Minor(typedScale)
	// Drop the equal digits at the end. The last two that remain must then be exchanged.
	for x != y && x%10 == y%10 {
		x, y = x/10, y/10
	}
	return okX && okY && x != y && min(x, y) >= 10 && x/100 == y/100 &&
		x%10 == y/10%10 && y%10 == x/10%10
}

// isMistyped reports whether one typing error turns an amount into another: two exchanged digits, a
// moved decimal point, or one wrong, missing or extra digit. The last case needs at least four
// significant digits, because round amounts differ by one digit too often.
func isMistyped(a, b juno.Amount) bool {
	const digitsMin = 4
	m, okM := a.Abs().Minor(typedScale)
	n, okN := b.Abs().Minor(typedScale)
	if !okM || !okN || a.Sign() != b.Sign() {
		return false
	}
	x, y := strconv.FormatInt(min(m, n), 10), strconv.FormatInt(max(m, n), 10)
	digitsX, digitsY := strings.TrimRight(x, "0"), strings.TrimRight(y, "0")
	// The same digits with other zeros at the end are a moved decimal point.
	if digitsX == digitsY || isTransposed(a, b) {
		return true
	}
	// Drop the equal digits at the start. The next digit of y must then be extra or wrong.
	for x != "" && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	return max(len(digitsX), len(digitsY)) >= digitsMin && (x == y[1:] || x != "" && x[1:] == y[1:])
}

// groupKey is what the payments of a batch have in common. The word, if any, begins their texts.
type groupKey struct {
	ordinal, sign int
	word          string
}

// group is some rows or some entries of one day, which the other side may have as their sum.
type group[T any] struct {
	groupKey
	parts []T
	sum   juno.Amount
}

// groupsOf groups a list by day and direction, and also by the first word of the texts. describe
// returns an element's ordinal, amount and words. Groups of one are left out.
func groupsOf[T any](all []T, describe func(T) (int, juno.Amount, string)) (found []*group[T]) {
	byKey := map[groupKey]*group[T]{}
	for _, x := range all {
		ordinal, amount, words := describe(x)
		first, _, _ := strings.Cut(words, " ")
		for _, word := range slices.Compact([]string{first, ""}) {
			key := groupKey{ordinal, amount.Sign(), word}
			b := byKey[key]
			if b == nil {
				b = &group[T]{groupKey: key}
				byKey[key], found = b, append(found, b)
			}
			b.parts, b.sum = append(b.parts, x), plus(b.sum, amount)
		}
	}
	return slices.DeleteFunc(found, func(b *group[T]) bool { return len(b.parts) < 2 })
}

// pairMistypedSums finds a row that is several entries of which one is mistyped, and a mistyped
// entry that is several rows.
func (s *search) pairMistypedSums() {
	lines, items := s.leftovers()
	if len(lines) == 0 {
		return
	}
	items = slices.DeleteFunc(items, func(it *item) bool {
		return it.stated() || it.isWrittenCheque()
	})
	if len(items) == 0 {
		return
	}
	for _, b := range groupsOf(items, func(it *item) (int, juno.Amount, string) {
		return it.ordinal, it.Amount, wordsOf(it.Memo)
	}) {
		near := between(lines, lineOrdinal, b.ordinal-s.days, b.ordinal+2*s.days)
		if slices.ContainsFunc(b.parts, func(it *item) bool { return it.line != nil }) ||
			!s.spend(len(near)*len(b.parts)) {
			continue
		}
		for _, l := range near { // a row that fits by chance must not hide the right one
			if l.mayTotal(b) {
				l.pairSum(b.parts, otherAmount)
			}
		}
	}
	for _, b := range groupsOf(lines, func(l *line) (int, juno.Amount, string) {
		return l.ordinal, l.amount, l.words
	}) {
		near := between(items, itemOrdinal, b.ordinal-2*s.days, b.ordinal+s.days)
		if slices.ContainsFunc(b.parts, (*line).isTaken) || !s.spend(len(near)) {
			continue
		}
		if i := slices.IndexFunc(near, func(it *item) bool {
			return it.line == nil && isMistyped(it.Amount, b.sum) && !it.isCheque()
		}); i >= 0 {
			total := totalOf(b.parts)
			total.prove(near[i], otherAmount)
			s.totals = append(s.totals, total)
		}
	}
}

// mayTotal reports whether a free row would be the sum of a group of items if one of them were
// corrected. That item must be off by one typing error. If the row's text calls it a batch, the
// item can be off by any amount up to its own.
func (l *line) mayTotal(b *group[*item]) bool {
	if l.isTaken() || l.amount.Sign() != b.sign {
		return false
	}
	gap, isBatch := minus(l.amount, b.sum), l.isBatch()
	return slices.ContainsFunc(b.parts, func(it *item) bool {
		return isBatch && gap.Abs().Cmp(it.Amount.Abs()) <= 0 ||
			isMistyped(it.Amount, plus(it.Amount, gap))
	})
}

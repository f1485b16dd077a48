package importer

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/internal/books/imports"
)

// A bank may show a batch as one row or as its payments, and the books may have it the other way.
// An entry may also have a mistyped amount. No index finds either, so both searches are bounded.

// searchStepsMax bounds each search, in additions or comparisons.
const searchStepsMax = 1 << 23

const unsearchedNote = "the search for sums and mistyped amounts stopped at its limit, as many " +
	"rows and entries are unmatched; a shorter file is searched further"

var zero juno.Amount

func lineAmount(l *line) juno.Amount  { return l.amount }
func itemAmount(it *item) juno.Amount { return it.Amount }

func sumOf(items []*item) (sum juno.Amount) {
	for _, it := range items {
		sum = plus(sum, it.Amount)
	}
	return sum
}

// totalOf returns a line that stands for several, with the date and the text of the first.
func totalOf(parts []*line) *line {
	total := new(*parts[0])
	total.pairing, total.parts, total.amount = pairing{}, slices.Clone(parts), zero
	for _, l := range parts {
		l.total, total.amount = total, plus(total.amount, l.amount)
	}
	return total
}

// totalsOf returns a line for each batch of the bank that has all its payments among some lines.
func totalsOf(lines []*line) (totals []*line) {
	for i, l := range lines {
		if end := i + l.batchSize; l.batchSize > 1 && end <= len(lines) &&
			lines[end-1].n == l.n+l.batchSize-1 {
			total := totalOf(lines[i:end])
			total.id, totals = l.batchID, append(totals, total)
		}
	}
	return totals
}

// spend reports whether the search may take some more steps.
func (s *search) spend(steps int) bool {
	s.work -= steps
	s.c.unsearched = s.c.unsearched || s.work < 0
	return s.work >= 0
}

// leftovers returns the rows and the entries without a partner, and starts a bounded search.
func (s *search) leftovers() ([]*line, []*item) {
	s.work = searchStepsMax
	return slices.DeleteFunc(slices.Clone(s.lines), (*line).isTaken),
		slices.DeleteFunc(slices.Clone(s.items), func(it *item) bool {
			return it.line != nil || it.presumed && s.opened
		})
}

// between returns the part of a list by day that lies between two days.
func between[T any](all []T, ordinal func(T) int, first, last int) []T {
	all = all[sort.Search(len(all), func(i int) bool { return ordinal(all[i]) >= first }):]
	return all[:sort.Search(len(all), func(i int) bool { return ordinal(all[i]) > last })]
}

func lineOrdinal(l *line) int  { return l.ordinal }
func itemOrdinal(it *item) int { return it.ordinal }

// pairSums finds a row that is several entries, and an entry that is several rows of one day.
// Successive parts are likelier than scattered ones, and are tried first. Cheques wait to be paid
// in, so the books can be twice the usual days ahead.
func (s *search) pairSums() {
	lines, items := s.leftovers()
	for _, why := range []*reason{runSum, scatteredSum} {
		for i := 0; i < len(lines) && s.work >= 0; i++ {
			s.splitRow(lines[i], items, why)
		}
		for i := 0; i < len(items) && len(lines) > 1 && s.work >= 0; i++ {
			s.splitEntry(items[i], lines, why)
		}
	}
}

func (s *search) splitRow(l *line, items []*item, why *reason) {
	near := between(items, itemOrdinal, l.ordinal-2*s.days, l.ordinal+s.days)
	for _, stated := range []bool{true, false} {
		if l.isTaken() || len(near) < 2 || !s.spend(len(near)) {
			return
		}
		parts := slices.DeleteFunc(slices.Clone(near), func(it *item) bool {
			return it.line != nil || it.stated() != stated || stated && it.Day != l.date
		})
		if why == scatteredSum {
			slices.SortStableFunc(parts, func(p, q *item) int {
				return cmp.Compare(distance(l, p), distance(l, q))
			})
		}
		if found := findParts(s, parts, itemAmount, l.amount, why); found != nil {
			l.pairSum(found, why)
		}
	}
}

func (s *search) splitEntry(it *item, lines []*line, why *reason) {
	if it.line != nil || it.Amount.Sign() < 0 && it.wording().isCheque() {
		return
	}
	near := between(lines, lineOrdinal, it.ordinal-s.days, it.ordinal+2*s.days)
	if it.stated() {
		near = between(near, lineOrdinal, it.ordinal, it.ordinal)
	}
	for len(near) > 0 && it.line == nil && s.work >= 0 {
		day := between(near, lineOrdinal, near[0].ordinal, near[0].ordinal)
		near = near[len(day):]
		s.spend(len(day))
		parts := slices.DeleteFunc(slices.Clone(day), (*line).isTaken)
		if found := findParts(s, parts, lineAmount, it.Amount, why); found != nil {
			total := totalOf(found)
			total.prove(it, why)
			s.totals = append(s.totals, total)
		}
	}
}

// findParts returns several candidates with a total, or nil. Only successive ones can have both
// signs, as a sale and its fee have.
func findParts[T any](
	s *search, all []T, amountOf func(T) juno.Amount, total juno.Amount, why *reason,
) []T {
	if len(all) < 2 || !s.spend(4*len(all)) {
		return nil
	}
	if why == runSum {
		return findRun(all, amountOf, total)
	}
	all = slices.DeleteFunc(all, func(x T) bool {
		return amountOf(x).Sign() != total.Sign() || amountOf(x).Cmp(total) == total.Sign()
	})
	if found := findRun(all, amountOf, total); found != nil {
		return found
	}
	if !s.spend(imports.SubsetWork(len(all))) {
		return nil
	}
	return imports.Subset(all, amountOf, total, 2)
}

func findRun[T any](all []T, amountOf func(T) juno.Amount, total juno.Amount) []T {
	starts := make(map[amountKey]int, len(all)) // by the sum of the candidates before them
	var sum juno.Amount
	for i, x := range all {
		next := plus(sum, amountOf(x))
		if start, found := starts[keyOf(minus(next, total))]; found {
			return all[start : i+1]
		}
		starts[keyOf(sum)], sum = i, next
	}
	return nil
}

// pairSimilar gives each open item the nearest row that resembles it, but has another amount.
func (s *search) pairSimilar() {
	const stepsOfComparison = 4
	lines, items := s.leftovers()
	slow := s.c.transferDays()
	for _, it := range items {
		near := between(lines, lineOrdinal, it.ordinal-slow, it.ordinal+max(slow, namedDaysMax))
		if it.Source == "" && (it.presumed || it.Memo == "") {
			near = between(near, lineOrdinal, it.ordinal-s.days, it.ordinal+s.days)
		}
		if it.stated() || !s.spend(stepsOfComparison*len(near)) {
			continue
		}
		var best *line
		for _, l := range near {
			if !l.isTaken() && (best == nil || distance(l, it) < distance(best, it)) &&
				s.resembles(l, it) {
				best = l
			}
		}
		switch {
		case best == nil:
		case it.Source != "":
			best.prove(it, feeTransfer)
		default:
			best.prove(it, otherAmount)
		}
	}
}

func (s *search) resembles(l *line, it *item) bool {
	switch {
	case l.amount.Sign() != it.Amount.Sign() && !l.amount.Equal(it.Amount.Neg()):
		return false
	case it.Source != "":
		return l.amount.Sign() == it.Amount.Sign() && imports.Covers(it.Source, l.other) &&
			distance(l, it) <= s.c.transferDays()
	case distance(l, it) <= s.days:
		return it.wording().agrees(l.wording()) || isTransposed(l.amount, it.Amount) ||
			len(it.Reference) >= 3 && strings.Contains(" "+l.words, " "+wordsOf(it.Reference))
	}
	return l.ordinal > it.ordinal && it.wording().agrees(l.wording()) &&
		(it.text.sharesNumber(l.parsed) || isTransposed(l.amount, it.Amount))
}

// isTransposed reports whether two amounts differ only by the order of two adjacent digits.
func isTransposed(a, b juno.Amount) bool {
	const scale = 3 // the most that a national currency has
	x, okX := a.Abs().Minor(scale)
	y, okY := b.Abs().Minor(scale)
	for x != y && x%10 == y%10 {
		x, y = x/10, y/10
	}
	return okX && okY && x != y && min(x, y) >= 10 && x/100 == y/100 &&
		x%10 == y/10%10 && y%10 == x/10%10
}

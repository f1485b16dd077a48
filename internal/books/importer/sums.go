package importer

import (
	"cmp"
	"slices"
	"sort"

	"juno"
	"juno/internal/command/imports"
)

// A bank may show a batch as one row or as its payments, and the books may have it the other way.
// This file searches for such sums. No index can find them, nor the mistyped amounts of
// mistyped.go, so both searches have a budget of steps.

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

// totalsOf returns a line for each batch of the bank that has all its payments among some lines,
// which are in the order of the file.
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

// spend takes some steps from the search's budget, and reports whether the budget allows them. If
// not, it sets checker.unsearched.
func (s *search) spend(steps int) bool {
	s.work -= steps
	s.c.unsearched = s.c.unsearched || s.work < 0
	return s.work >= 0
}

// leftovers returns the rows and the entries without a partner, and resets the budget of search
// steps. It leaves out the presumed items if the opening balance needs them to be cleared.
func (s *search) leftovers() ([]*line, []*item) {
	s.work = searchStepsMax
	return without(s.lines, (*line).isTaken),
		without(s.items, func(it *item) bool { return it.line != nil || it.presumed && s.opened })
}

// between returns the part of a list, sorted by day, that lies in [first, last].
func between[T any](all []T, ordinal func(T) int, first, last int) []T {
	all = all[sort.Search(len(all), func(i int) bool { return ordinal(all[i]) >= first }):]
	return all[:sort.Search(len(all), func(i int) bool { return ordinal(all[i]) > last })]
}

func lineOrdinal(l *line) int  { return l.ordinal }
func itemOrdinal(it *item) int { return it.ordinal }
func itemDate(it *item) int    { return ordinalOf(it.Date) }

// pairSums finds a row that is several entries, and an entry that is several rows of one day.
// Successive parts (runSum) are likelier than scattered ones, and are tried first. Cheques wait to
// be paid in, so an entry may be up to twice --match-days before its row.
func (s *search) pairSums() {
	lines, items := s.leftovers()
	for _, why := range []*reason{runSum, scatteredSum} {
		for i := 0; i < len(lines) && s.work >= 0; i++ {
			l := lines[i]
			s.splitRow(l, between(items, itemOrdinal, l.ordinal-2*s.days, l.ordinal+s.days), why)
		}
		for i := 0; i < len(items) && len(lines) > 1 && s.work >= 0; i++ {
			s.splitEntry(items[i], lines, why)
		}
	}
}

// fewItems is a number of open items with so few possible sums that a sum rarely fits a row by
// chance.
const fewItems = 12

// pairLateSums finds a row that is several open items of any age, if few are open.
func (s *search) pairLateSums() {
	lines, items := s.leftovers()
	if len(lines) == 0 {
		return
	}
	bySign := map[int][]*item{}
	for _, it := range items {
		if sign := it.Amount.Sign(); !it.stated() && !it.presumed && !it.isUncorrected() &&
			!it.isWrittenCheque() {
			bySign[sign] = append(bySign[sign], it)
		}
	}
	for _, l := range lines {
		open := between(bySign[l.amount.Sign()], itemOrdinal, -anyDays, l.ordinal+s.days)
		s.work = searchStepsMax // fewItems bounds this search
		if len(open) <= fewItems {
			s.splitRow(l, open, scatteredSum)
		}
	}
}

// pairPartialSums finds a deposit or a batch of which the books have only some payments.
func (s *search) pairPartialSums() {
	lines, items := s.leftovers()
	for _, l := range lines {
		near := between(items, itemOrdinal, l.ordinal-s.days, l.ordinal)
		if len(near) == 0 || l.isTaken() || !l.isBatch() && !l.isDeposit() || !s.spend(len(near)) {
			continue
		}
		parts := without(near, func(it *item) bool {
			return it.line != nil || it.Status != imports.Open || it.Source != "" ||
				it.Amount.Sign() != l.amount.Sign() || it.Amount.Abs().Cmp(l.amount.Abs()) >= 0 ||
				it.isWrittenCheque()
		})
		if len(parts) > 0 && sumOf(parts).Abs().Cmp(l.amount.Abs()) < 0 {
			l.pairSum(parts, partialSum)
		}
	}
}

func (l *line) isBatch() bool { return slices.ContainsFunc(batchWords, l.wording().Has) }

func (l *line) isDeposit() bool {
	return l.amount.Sign() > 0 && slices.ContainsFunc(depositWords, l.wording().Has)
}

// splitRow pairs a row with several near items that add up to it. It tries the rows of other
// statements on the same day first, and then the items without a row.
func (s *search) splitRow(l *line, near []*item, why *reason) {
	for _, stated := range []bool{true, false} {
		if l.isTaken() || len(near) < 2 || !s.spend(len(near)) {
			return
		}
		parts := without(near, func(it *item) bool {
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

// splitEntry pairs an item with several rows of one day that add up to it.
func (s *search) splitEntry(it *item, lines []*line, why *reason) {
	if it.line != nil || it.isWrittenCheque() {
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
		parts := without(day, (*line).isTaken)
		if found := findParts(s, parts, lineAmount, it.Amount, why); found != nil {
			total := totalOf(found)
			total.prove(it, why)
			s.totals = append(s.totals, total)
		}
	}
}

// findParts returns several of all that add up to total, or nil. For runSum they must be
// successive, and may have both signs, as a sale and its fee do. For scatteredSum they must all
// have the sign of the total.
func findParts[T any](
	s *search, all []T, amountOf func(T) juno.Amount, total juno.Amount, why *reason,
) []T {
	if len(all) < 2 || !s.spend(4*len(all)) {
		return nil
	}
	if why == runSum {
		return findRun(all, amountOf, total)
	}
	// A part has the sign of the total, and is not larger.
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

// findRun returns at least two successive candidates that add up to total, or nil.
func findRun[T any](all []T, amountOf func(T) juno.Amount, total juno.Amount) []T {
	starts := make(map[amountKey]int, len(all)) // by the sum of the candidates before them
	var sum juno.Amount
	for i, x := range all {
		next := plus(sum, amountOf(x))
		// The run begins where the sum so far was less by total. The start i is added only
		// afterwards, so a run has at least two candidates.
		if start, found := starts[keyOf(minus(next, total))]; found {
			return all[start : i+1]
		}
		starts[keyOf(sum)], sum = i, next
	}
	return nil
}

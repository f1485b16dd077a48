package importer

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
)

// The searches for a match are limited as follows. A --match-days above 21 takes the place of the
// 21 days.
//
//   - An entry that is dated after its row: 21 days; 62 if the row has its reference or text.
//   - An entry before the first statement that no balance shows to be open: 21 days; 62 if the row
//     has its reference, or the opening balance differs.
//   - The parts of a sum: any number of successive ones, two of the nearest 64, or three of the
//     nearest 24.
//   - The age of those entries: twice --match-days; any age if at most 12 items of the row's
//     direction are open.
//   - The correction of an entry that was reversed before its statement: 256 entries with the same
//     memo, and 256 on the day of the reversal.
//   - A correction with another memo and day, or in several parts: the 12 open items that were
//     booked just before and after the reversal.
//   - The parts of a mistyped sum: all unmatched entries or rows of one day and direction, or only
//     the ones whose texts begin with the same word.
//   - Sums, and mistyped amounts: 8,388,608 steps each, among 200,000 unmatched rows. Beyond that
//     the import has a note, and the statement is not called reconciled.

const (
	// namedDaysMax, about two months, is how far several searches reach if more than the amount
	// speaks for a pair, such as a reference or a text. For example, it bounds how long after a row
	// an entry that the row names can be dated, and how long before the file a presumed item can be
	// dated.
	namedDaysMax = 62
	// staleDays is the age from which an open item may well have a mistyped year.
	staleDays = 183
	// anyDays is more than any two dates are apart.
	anyDays = 1 << 23
)

// search pairs the rows and the entries of a register, using the best evidence first. It records
// its results in line.pairing and item.line, and sets checker.unsearched if it stops at its limit.
type search struct {
	*register
	c     *checker
	days  int     // the most days between a row and a near entry
	lines []*line // by date
	items []*item // the candidates, by day
	// totals has a line for each batch of the bank, and for each sum of rows that was found.
	totals []*line
	work   int // the steps that the search for sums, or for mistyped amounts, has left
}

// bucket has the items and the lines of one amount, both in the order of their days.
type bucket struct {
	items []*item
	lines []*line
}

// amountKey is an amount as the key of a map.
type amountKey struct {
	num, den int64
	large    string
}

func keyOf(a juno.Amount) amountKey {
	if num, den, ok := a.Fraction(); ok {
		return amountKey{num: num, den: den}
	}
	return amountKey{large: a.String()}
}

func itemKey(it *item) amountKey { return keyOf(it.Amount) }

// pairAll runs all searches on some lines, which are in the order of their file, and some items.
// The searches run from the strongest evidence to the weakest, and each sees only what the earlier
// ones have left, except as withResembling describes. It returns the evidence for the pairs that it
// finds.
func (c *checker) pairAll(g *register, lines []*line, items []*item) ([]*evidence, error) {
	if len(lines) == 0 || len(items) == 0 {
		return nil, nil
	}
	for _, it := range items {
		it.line, it.ordinal = nil, ordinalOf(it.Day)
	}
	for _, l := range lines {
		l.pairing = pairing{}
	}
	s := &search{register: g, c: c, days: c.options.days(), items: items, totals: totalsOf(lines)}
	s.lines = slices.Clone(lines)
	slices.SortStableFunc(s.lines, byDate)
	// A batch of the bank is first tried as a whole, together with the single rows, and then
	// payment by payment.
	wholes := slices.DeleteFunc(s.free(), func(l *line) bool { return l.total != nil })
	s.pairBatchIDs(wholes)
	if err := s.pairEqual(wholes); err != nil {
		return nil, err
	}
	parts := slices.DeleteFunc(s.free(), func(l *line) bool { return l.total == nil })
	if err := s.pairEqual(parts); err != nil {
		return nil, err
	}
	if err := s.pairValueDates(s.free()); err != nil {
		return nil, err
	}
	s.pairLate(slices.DeleteFunc(s.free(), func(l *line) bool { return l.total != nil }))
	s.pairLate(slices.DeleteFunc(s.free(), func(l *line) bool { return l.total == nil }))
	s.pairSums()
	if err := s.pairSimilar(); err != nil {
		return nil, err
	}
	s.withResembling(s.pairMistypedSums)
	s.withResembling(s.pairLateSums)
	s.pairPartialSums()
	// What is left may still have the text of a near entry, with a quite different amount.
	lines, items = s.leftovers()
	items = slices.DeleteFunc(items, (*item).stated)
	s.pairNearest(lines, items, otherPayment, func(l *line, it *item) bool {
		return s.isNear(l, it) && it.wording().agrees(l.wording())
	})
	return s.collect(), nil
}

// withResembling runs a search in which the items that are paired for the reason otherAmount count
// as free, because they may be parts of a sum instead. An item that the search does not take goes
// back to its line.
func (s *search) withResembling(run func()) {
	held := map[*item]*line{}
	for _, it := range s.items {
		if it.line != nil && it.line.reason == otherAmount {
			held[it], it.line = it.line, nil
		}
	}
	run()
	for it, l := range held { // order: each by itself
		it.line = cmp.Or(it.line, l)
	}
}

func byDate(p, q *line) int { return cmp.Or(cmp.Compare(p.date, q.date), cmp.Compare(p.n, q.n)) }

// free returns the lines and totals without a partner, by date.
func (s *search) free() []*line {
	all := slices.DeleteFunc(slices.Concat(s.totals, s.lines), (*line).isTaken)
	if len(s.totals) > 0 {
		slices.SortStableFunc(all, byDate)
	}
	return all
}

// buckets groups some lines, and the free items, by amount.
func (s *search) buckets(lines []*line) (all []*bucket) {
	byAmount := map[amountKey]*bucket{}
	for _, l := range lines {
		b := byAmount[keyOf(l.amount)]
		if b == nil {
			b = new(bucket)
			byAmount[keyOf(l.amount)], all = b, append(all, b)
		}
		b.lines = append(b.lines, l)
	}
	for i := 0; len(all) > 0 && i < len(s.items); i++ {
		if b := byAmount[keyOf(s.items[i].Amount)]; b != nil && s.items[i].line == nil {
			b.items = append(b.items, s.items[i])
		}
	}
	return slices.DeleteFunc(all, func(b *bucket) bool { return len(b.items) == 0 })
}

// pairEqual pairs lines with the items of their amount that they name, or that are near. After the
// strong evidence, it pairs the near items that fit the rows' rules, and then any near items.
func (s *search) pairEqual(lines []*line) error {
	buckets := s.buckets(lines)
	var contested []*item // the items that rows of different categories compete for
	for _, b := range buckets {
		// The strongest evidence comes first: a cheque number, a reference, another statement's row
		// of the same day, and the text.
		b.pairChecks()
		b.pairNamed(s.account, s.days, byReference)
		b.extend(b.lines, 0, (*item).stated)
		b.items = slices.DeleteFunc(b.items, (*item).stated)
		b.pairTexts(s.days, s.last)
		b.lines = slices.DeleteFunc(b.lines, (*line).isTaken)
		if slices.ContainsFunc(b.lines, func(l *line) bool { return l.other != b.lines[0].other }) {
			contested = append(contested, b.items...)
		}
	}
	contested = without(contested, func(it *item) bool { return it.line != nil || it.Source != "" })
	buckets = slices.DeleteFunc(buckets, func(b *bucket) bool { return len(b.lines) == 0 })
	if err := s.c.loadAccounts(contested); err != nil {
		return err
	}
	// No balance can confirm an entry that is dated after the file, so without --match all such an
	// entry is not due, and is paired last.
	due := func(it *item) bool { return it.Day <= s.last || s.c.options.Match == matchAll }
	for _, b := range buckets {
		b.pairByRules(s.days, due)
	}
	if err := s.c.confirmTransfers(lines); err != nil {
		return err
	}
	for _, b := range buckets {
		b.extend(b.lines, s.days, due)
		b.lines = slices.DeleteFunc(b.lines, (*line).isTaken)
		b.extend(b.lines, s.days, func(*item) bool { return true })
	}
	return s.c.confirmTransfers(lines)
}

// pairLate pairs lines with the other items of their amount: a row of another download whose date
// the bank has changed, an entry that the bank was slow to clear, and one that was booked late.
func (s *search) pairLate(lines []*line) {
	for _, b := range s.buckets(lines) {
		b.pairNamed(s.account, namedDaysMax, lateAmount)
		s.pairRedated(b)
		// pairNext gives each free line the earliest free item that fits. It considers only the
		// lines that takes accepts, and the items from before days before the line to after days
		// after it.
		pairNext := func(before, after int, takes func(*line) bool, fits func(*item) bool) {
			items := without(b.items, func(it *item) bool { return !fits(it) })
			for _, l := range b.lines {
				items = skipBefore(items, l.ordinal-before)
				for _, it := range items[:min(len(items), textCandidatesMax)] {
					if l.item == nil && it.line == nil && it.ordinal <= l.ordinal+after &&
						takes(l) && !contradicts(l, it) {
						l.prove(it, lateAmount)
					}
				}
			}
		}
		for _, withID := range []bool{false, true} {
			// Pair the rows of other downloads. Any of them can be the line if it is dated strictly
			// within the file's days. At the edges it is probably a row before or after the file,
			// and counts only if the opening balance is unexplained and the download has another
			// format, so that exactly one of the two has an id.
			pairNext(s.days, s.days, func(l *line) bool { return withID == (l.id != "") },
				func(it *item) bool {
					return it.stated() && (s.first < it.Day && it.Day < s.last || !s.opened &&
						it.Status == imports.Posted && len(it.Links) == 0 &&
						withID == bookfile.IsDerived(it.Reference))
				})
		}
		all, slow := func(*line) bool { return true }, s.c.transferDays()
		isOpen := func(it *item) bool { return !it.stated() && !it.presumed }
		// Try the recent open items first, then the older ones.
		pairNext(slow, 0, all, isOpen)
		pairNext(anyDays, 0, all, isOpen)
		// A presumed item is tried only if no opening balance shows that it has cleared.
		if s.balance == nil {
			pairNext(slow, 0, all, func(it *item) bool { return it.presumed })
		} else if !s.opened {
			pairNext(namedDaysMax, 0, all, func(it *item) bool { return it.presumed })
		}
		// Last come the entries that were booked after their row.
		pairNext(0, slow, all, func(it *item) bool {
			return isOpen(it) && (it.Day <= s.last || it.Source != "")
		})
	}
}

// collect returns the pairs as evidence, in the order of the file.
func (s *search) collect() (all []*evidence) {
	for _, l := range slices.Concat(s.totals, s.lines) {
		if l.item == nil {
			continue
		}
		e := &evidence{rows: l.parts, entries: l.items, reason: s.reasonOf(l), register: s.register}
		if e.rows == nil {
			e.rows = []*line{l}
		}
		if e.entries == nil {
			e.entries = []*item{l.item}
		}
		all = append(all, e)
	}
	slices.SortFunc(all, byFirstRow)
	return all
}

func byFirstRow(p, q *evidence) int { return cmp.Compare(p.rows[0].n, q.rows[0].n) }

// reasonOf returns the reason for the pair of a line. It completes or weakens the reason that the
// search gave, by the distance and the texts of the pair.
func (s *search) reasonOf(l *line) *reason {
	isStale := distance(l, l.item) > max(staleDays, s.days)
	switch it := l.item; {
	case s.isReported(l):
		return byReport
	// The entry has probably cleared while statements were missing. Only a reference or a common
	// number still links it.
	case it.beforeGap && l.ordinal-it.ordinal > s.c.transferDays() && l.reason != byReference:
		if l.reason == byText && !isStale && l.wording().sharesNumber(it.wording()) {
			return byCommonText
		}
		return otherPayment
	case l.reason == byText && l.hasOtherNumber(it) && contradicts(l, it):
		return otherCheque
	// The year of the entry may be mistyped. By default, only a cheque is linked by its text after
	// so long.
	case l.reason == byText && isStale && !it.isCheque():
		return lateAmount
	// The reference or the text fits, but the entry is so far from the row that the link gets a
	// note.
	case (l.reason == byText || l.reason == byReference) && isStale,
		l.reason == byReference && s.balance == nil && distance(l, it) > s.days:
		return byDistantReference
	case l.reason == byText && !it.stated():
		return s.weighText(l, it)
	case l.reason != nil && l.reason != lateAmount:
		return l.reason
	// The remaining pairs rest mainly on their amount.
	case it.stated():
		return otherDownload
	case contradicts(l, it):
		return otherCheque
	case l.reason == lateAmount && it.Source != "":
		return lateTransfer
	}
	return cmp.Or(l.reason, nearAmount)
}

// weighText returns the reason for a pair whose texts agree. The texts identify the payment
// (byText) if they share a number, or are equal and near, unless only the entry is a cheque.
// Otherwise another payment could have the same text.
func (s *search) weighText(l *line, it *item) *reason {
	row, memo, near := l.wording(), it.wording(), distance(l, it) <= s.days
	// onlyEntry says that the entry is a cheque and the row is not.
	onlyEntry := l.lacksCheque(it)
	switch numbered := row.sharesNumber(memo); {
	case !onlyEntry && (numbered || near && slices.Equal(row.Words, memo.Words)):
		return byText
	// A written cheque would have a row of its own.
	case onlyEntry && !near && !numbered && it.Amount.Sign() < 0:
		return againstCheque
	}
	return byCommonText
}

func distance(l *line, it *item) int { return max(l.ordinal-it.ordinal, it.ordinal-l.ordinal) }

// loadAccounts sets item.accounts, from the log or else from the state.
func (c *checker) loadAccounts(items []*item) error {
	var indexes []int64
	for _, it := range items {
		indexes = append(indexes, it.Index)
	}
	entries, err := c.books.heldAt(indexes)
	if err != nil {
		return err
	}
	var lost []string
	for _, it := range items {
		if _, held := entries[it.claimKey()]; !held {
			lost = append(lost, it.Reference)
		}
	}
	err = c.books.storedUnder(lost, func(e *entry) { entries[e.usedAt] = *e })
	for _, it := range items {
		it.accounts = nil
		for _, p := range entries[it.claimKey()].postings {
			it.accounts = append(it.accounts, p.Account)
		}
	}
	return err
}

// queues has lists of items by key, each sorted by day. The days that callers ask for must not
// decrease, because from forgets the earlier items.
type queues[K comparable] map[K][]*item

// from returns the items under a key from the first free one that is not before a day. It forgets
// the earlier ones.
func (q queues[K]) from(key K, ordinal int) []*item {
	all := q[key]
	rest := skipBefore(all, ordinal)
	if len(rest) < len(all) {
		q[key] = rest
	}
	return rest
}

// take returns the first free item under a key between two days, or nil. The item stays free until
// the caller gives it a line.
func (q queues[K]) take(key K, first, last int) *item {
	if all := q.from(key, first); len(all) > 0 && all[0].ordinal <= last {
		return all[0]
	}
	return nil
}

package imports

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// No row accounts for the entries before the first statement, or for the entries of a month whose
// statement was never imported. This file infers from the bank's closing balances which of them the
// bank has. The excess of a statement is the cleared balance less its closing balance. For example,
// an excess of -40 is explained if the bank has an open item of 40. The result is derived anew each
// time, so a later link corrects a wrong inference.

// Settle decides the status of the items without a row, from the recorded statements that end
// before the given day. It returns the statements whose closing balance the books agree with.
func (b *Book) Settle(before journal.Date) (agreed []Statement) {
	b.guessed = false
	for _, it := range b.pending {
		it.Status = Open
		// Until a balance shows otherwise, assume that the bank has everything that is dated before
		// the first statement.
		if it.Date < b.First && b.First != lastDate && !it.Matched {
			it.Status = Presumed
		}
	}
	days := slices.SortedFunc(maps.Keys(b.cleared), func(p, q clearing) int {
		return cmp.Compare(p.day, q.day)
	})
	// earlier is the cleared balance before a statement's first day, without the items that are
	// cleared although they have no row. inferred is the sum of those items.
	earlier, inferred := b.start, b.withoutRows(lastDate)
	var last *juno.Amount // what the previous statement left unexplained
	for _, s := range b.Statements {
		if !s.HasBalance || s.Through >= before {
			continue
		}
		for ; len(days) > 0 && days[0].day < s.From; days = days[1:] {
			earlier = b.plus(earlier, b.cleared[days[0]])
		}
		excess := b.plus(b.plus(earlier, inferred), s.Closing.Neg())
		var added juno.Amount
		for i := 0; i < len(days) && days[i].day <= s.Through; i++ {
			// A later download can add rows to the statement's last day. This closing balance does
			// not include them.
			if days[i].day < s.Through || days[i].by <= s.Index {
				excess = b.plus(excess, b.cleared[days[i]])
			} else {
				added = b.plus(added, b.cleared[days[i]])
			}
		}
		// A statement that agrees, after one that agreed too, can show nothing new.
		if excess.Sign() == 0 && last != nil && last.Sign() == 0 {
			agreed = append(agreed, s)
			continue
		}
		last = new(b.Explain(excess, AddDays(s.From, -1), s.Through))
		// Explain has changed the cleared balance by the difference between the new and the old
		// excess.
		inferred = b.plus(inferred, b.plus(*last, excess.Neg()))
		// A later download can also add rows before the rows of the statement.
		if last.Sign() == 0 || b.plus(*last, added).Sign() == 0 {
			agreed = append(agreed, s)
		}
	}
	return agreed
}

// Explain looks for items whose status accounts for an excess of the cleared balance over a balance
// of the bank, and changes their status. It returns zero if it finds them, and otherwise the whole
// excess.
//
// It considers first only the Presumed items, and then also the open items through each of the
// given days. In a first pass, it tests whether the bank has all items of such a set. Only if no
// set fits does a second pass guess a subset.
func (b *Book) Explain(excess juno.Amount, through ...journal.Date) juno.Amount {
	// The inserted day 0 selects no open item, which leaves only the Presumed ones.
	for _, day := range slices.Insert(through, 0, 0) {
		if b.explainBy(excess, day, false) {
			return juno.Amount{}
		}
	}
	for _, day := range slices.Insert(through, 0, 0) {
		if b.explainBy(excess, day, true) {
			return juno.Amount{}
		}
	}
	return excess
}

// explainBy tries to explain the excess with the Presumed items and the open ones through a day.
// Without guess, the bank's balance must include all of them. With guess, it searches for a subset.
func (b *Book) explainBy(excess juno.Amount, day journal.Date, guess bool) bool {
	// pool has the items that the bank's balance may or may not include, newest first, and open has
	// the open ones among them. lacking is the excess if all of pool counted as cleared, so it is
	// the sum of the items that the bank must lack.
	var pool, open []*Item
	lacking, oldest := excess, AddDays(b.First, -outstandingDaysMax)
	for _, it := range slices.Backward(b.pending) {
		switch {
		case it.Matched:
		case it.Status == Presumed && it.Date >= oldest:
			pool = append(pool, it)
		case it.Status == Open && it.Date <= day:
			pool, open, lacking = append(pool, it), append(open, it), b.plus(lacking, it.Amount)
		}
	}
	set := func(items []*Item, status Status) {
		for _, it := range items {
			it.Status = status
		}
	}
	if !guess {
		// After an earlier guess, agreement of the Presumed items alone proves nothing, because
		// they were chosen to agree.
		if lacking.Sign() == 0 && (!b.guessed || day != 0) {
			set(pool, Included)
		}
		return lacking.Sign() == 0
	}
	amountOf := func(it *Item) juno.Amount { return it.Amount }
	// Either a few open items have cleared, or all of pool has except a few.
	if found := Subset(open, amountOf, excess.Neg(), 1); found != nil {
		set(found, Presumed)
	} else if found := Subset(pool, amountOf, lacking, 1); found != nil {
		set(pool, Presumed)
		set(found, Open)
	} else {
		return false
	}
	b.guessed = true
	return true
}

// CoveredSince returns the first day after the last gap between statements, or 0 if there is no
// gap. It considers the statements that begin up to day, and assumes one that begins on day. isGap
// is called with the last day that is covered and the next one that is, and reports whether a
// statement is missing between them. Imports that recorded no statement cover the days of their
// rows.
func (b *Book) CoveredSince(
	day journal.Date, isGap func(through, from journal.Date) bool,
) (since journal.Date) {
	// ends maps the first day of each covered period to its last day.
	ends := map[journal.Date]journal.Date{day: day}
	for c := range b.cleared { // order: a set
		ends[c.day] = c.day
	}
	for _, s := range b.Statements {
		ends[s.From] = max(ends[s.From], s.Through)
	}
	var through journal.Date
	for _, from := range slices.Sorted(maps.Keys(ends)) {
		if through != 0 && from <= day && isGap(through, from) {
			since = from
		}
		through = max(through, ends[from])
	}
	return since
}

package views

import (
	"cmp"
	"fmt"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// A ledger whose log lacks early entries can report on the commit day of the last lost entry, and
// on later days. Lost entries that are dated after their commit day still count at their dates,
// because the state has the sums of their postings. Rules before juno.RulesAtomic kept no such
// sums, so reports can begin only at the latest date that a lost entry named under those rules, if
// that is later.

// unindexed finds the log entries that are neither held nor indexed. The entries up to the base are
// always among them. There can be a second range, from indexed+1 to lost, if the log begins within
// the incomplete index block. For example, if that block begins at 1536 and the log at 1550,
// indexed is 1535 and lost is 1549. Without a second range, both results are the base.
func (v *View) unindexed() (indexed, lost juno.Index) {
	start, first := store.BlockStart(store.BlockOf(v.at+1)), v.l.firstIndexable()
	if start >= first {
		return v.l.base, v.l.base
	}
	// The log lacks entries after the last indexed block.
	return max(v.l.base+1, start) - 1, min(first-1, v.at)
}

// checkDated refuses a date whose balances depend on entries that are neither held nor indexed.
func (v *View) checkDated(date journal.Date) error {
	_, lost := v.unindexed()
	if v.l.base == 0 && lost > 0 {
		// The store has the state at every index. If no entry up to lost has named a date, all are
		// dated by their commit day, and no balance needs a correction for them.
		if latest, err := v.latestDate(lost); latest == 0 {
			return err
		}
	}
	return v.checkLost(lost, date)
}

// checkLost refuses a date if one of the entries up to lost may have a later date that the sums in
// the state do not cover.
func (v *View) checkLost(lost juno.Index, date journal.Date) error {
	if lost == 0 {
		return nil
	}
	first, err := v.reportsFrom(lost)
	if err != nil || first <= date {
		return err
	}
	return query.NoEntriesForReport(lost,
		fmt.Sprintf("balances from %s on, and periods that begin after that day, need none of "+
			"them; for earlier ones, use a node that has the whole history, or an export made "+
			"with --whole", first))
}

// reportsFrom returns the first date whose balances need no entry up to the index lost.
func (v *View) reportsFrom(lost juno.Index) (journal.Date, error) {
	latest, err := v.latestDate(lost)
	if err != nil {
		return 0, err
	}
	t, err := v.l.times.At(lost)
	return max(latest, journal.DateOf(t)), err
}

// ReportsAt reports whether a ledger that begins with the view's state could report on the day of
// t.
func (v *View) ReportsAt(t juno.Millis) (bool, error) {
	first, err := v.reportsFrom(v.at)
	return first <= journal.DateOf(t), err
}

// latestDate returns the value of journal.LatestKey right after an entry, or 0 if there is none.
// That is the latest date that an entry has named. Under the newer rules, a date after the entry's
// commit day counts as that day, because the state has the sums of such postings.
func (v *View) latestDate(at juno.Index) (journal.Date, error) {
	latest, _, err := store.Parsed(v.l.store, []byte(journal.LatestKey), at, journal.ParseBooks)
	return latest, err
}

// LostAfter returns the sums of the postings that are dated after the scan's date, and whose
// entries are not held. It returns an error if they are unknown. The date 0 is before all others.
func (v *View) LostAfter(scan books.BalanceScan) (sql.Cursor[books.Sums], error) {
	lost := min(v.l.FirstEntry()-1, v.at)
	if err := v.checkLost(lost, scan.Date); err != nil {
		return nil, err
	}
	return v.futureSums(&scan, lost), nil
}

// LostTag reports whether entries that are not held may have a tag with the given key. The state
// does not have the tags that an entry was posted with, so only the tag index can rule that out.
func (v *View) LostTag(key string) (books.LostTag, error) {
	const searchedMax = 1 << 16
	first := v.l.FirstEntry()
	// The index can rule the tag out only if it covers all entries, and lists none before the first
	// one that is held.
	if _, lost := v.unindexed(); lost == 0 {
		q := &lookup{EntryScan: books.EntryScan{TagKey: key}}
		found, errFound := v.byTag(q, searchedMax)
		tags, err := v.tagged(q.tagPrefix(laterMark), searchedMax)
		if err = cmp.Or(errFound, err); err != nil && err != errTooMany {
			return books.LostTag{}, err
		}
		if err == nil && len(append(found, tags...).normalize().intersect(spans{{1, first}})) == 0 {
			return books.LostTag{}, nil
		}
	}
	// The lost entries may have the tag. Report also whether a reversal may name one of them.
	reversed, err := v.targetsOfReversals()
	some := len(reversed) > 0 && reversed[0].from < first
	return books.LostTag{MayHave: true, MayBeReversed: some}, err
}

// shiftLost subtracts from the scan's balances the postings that are dated after the scan's date,
// and whose entries are neither held nor indexed. charge counts the memory.
func (v *View) shiftLost(x *indexedShifts, charge func() error) error {
	// The sums at an entry cover all entries up to it. So the sums at lost cover both ranges of
	// unindexed, and the indexed entries between them.
	indexed, lost := v.unindexed()
	if err := v.shiftFuture(x, lost, false, charge); err != nil || indexed == v.l.base {
		return err
	}
	// The index already covers the entries after the base up to indexed, so their sums are put
	// back.
	if err := v.shiftFuture(x, indexed, true, charge); err != nil {
		return err
	}
	return v.shiftFuture(x, v.l.base, false, charge)
}

// shiftFuture subtracts from the balances the sums of later-dated postings that the state has right
// after the entry at. If back is set, it adds them instead.
func (v *View) shiftFuture(x *indexedShifts, at juno.Index, back bool, charge func() error) error {
	sums := v.futureSums(x.scan, at)
	defer sums.Close()
	for {
		s, err := sums.Next()
		if s == nil || err != nil {
			return err
		}
		key := journal.AppendPairKey(nil, "", s.Account, s.Currency)
		// Of(true) is the sum of the debits, and Of(false) the sum of the credits. Adding the
		// debits and subtracting the credits undoes the postings.
		x.shift(key, *s.Of(!back))
		x.shift(key, s.Of(back).Neg())
		if err := charge(); err != nil {
			return err
		}
	}
}

// futureSums returns the sums of postings dated after the scan's date, for the scan's accounts, as
// the state has them right after the entry at. They are in order of date, account and currency.
func (v *View) futureSums(scan *books.BalanceScan, at juno.Index) sql.Cursor[books.Sums] {
	const afterNames = "\xff" // no UTF-8 has this byte
	w := v.walkKeys([]byte(journal.FuturePrefix), books.Keys{}, at)
	w.skipTo(scan.Date.String() + afterNames)
	// Before the first entry there are no sums.
	w.over = at == 0
	var row books.Sums
	next := func() (*books.Sums, error) {
		for v.ctx.Err() == nil {
			more, err := w.advance()
			if !more {
				return nil, err
			}
			if row.BalanceDay, err = journal.ParseFutureKey(w.Key); err == nil {
				row.Held, err = journal.ParseHeld(w.Value)
			}
			switch {
			case err != nil:
				return nil, v.l.store.Damaged(fmt.Errorf("sums %.80q: %w", w.Key, err))
			case row.Account < scan.From:
				w.skipTo(row.Date.String() + scan.From)
			case scan.EndsBefore(row.Account):
				w.skipTo(row.Date.String() + afterNames)
			default:
				return &row, nil
			}
		}
		return nil, v.ctx.Err()
	}
	return &cursor[books.Sums]{ctx: v.ctx, next: next, end: w.Close}
}

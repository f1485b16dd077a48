package imports

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/command/journal"
)

// This file decides the status of reversed entries. If a row accounts for such an entry, whether
// posted or linked, there are three possibilities:
//
//   - The bank has the reversal too. The entry and the reversal are then two ordinary payments.
//   - A bookkeeper has posted a correction. The bank still has the row, so the correction is
//     cleared in place of the entry, and gets the status Replaces.
//   - There is no correction. The entry and its reversals get the status Revoked, unless the row is
//     imported again.

const (
	// These constants bound how many days before and after a reversed row its correction can be
	// dated, unless it fits the date of the reversal instead (correctionOf).
	correctionDaysBefore, correctionDaysAfter = 62, 5
	// rebookingDays is how many days from a reversal a correction with the same memo, or an already
	// posted row of a return, can be dated.
	rebookingDays = 21
)

// rowKey returns the date and the amount of the link's whole row.
func (l *Link) rowKey() datedAmount {
	_, amount := l.Row()
	return datedAmount{l.Date, amount}
}

// noteRow updates the tracking of reversed entries with a posted row. It keeps the entry of a row
// that was reversed by hand in b.revoked, until a later import posts the row again.
func (b *Book) noteRow(it *Item) {
	// Nothing needs tracking before the first reversed entry.
	if it.Reversed == 0 && len(b.void) == 0 {
		return
	}
	key := datedAmount{it.Date, it.Amount.String()}
	b.noteImport(key, it.By)
	if rows, needed := b.returns[key.amount]; needed {
		b.returns[key.amount] = append(rows, it)
	}
	// A later import of an equal row has posted the reversed row again. Imports without a record
	// have By 0, and cannot be told apart.
	if earlier := b.revoked[key]; len(earlier) > 0 && (earlier[0].By != it.By || it.By == 0) {
		b.revoked[key] = earlier[1:]
	}
	if it.Reversed == it.Index {
		b.revoked[key] = append(b.revoked[key], it)
	}
}

// noteImport records in b.lastImport that the import with the index by has a row. It ignores a row
// that is no key of that map.
func (b *Book) noteImport(row datedAmount, by int64) {
	if last, needed := b.lastImport[row]; needed {
		b.lastImport[row] = max(last, by)
	}
}

// addReversed adds a reversed entry or a reversal, with the status Void.
func (b *Book) addReversed(it *Item, o Origin) {
	it.Status, b.void = Void, append(b.void, it)
	it.imported = o.Account != "" || o.Undone
	// Undoing an import also ends the links that other imports have to its entries.
	if !o.Undone {
		it.Links = b.linksOf(it)
	}
	// From here on, noteRow collects the rows that may return this payment.
	if opposite := it.Amount.Neg().String(); it.Index == it.Reversed && b.returns[opposite] == nil {
		b.returns[opposite] = []*Item{}
	}
	// From here on, noteImport records the imports that have the linked rows again.
	for _, l := range it.Links {
		b.lastImport[l.rowKey()] = max(b.lastImport[l.rowKey()], l.By)
	}
}

// correcting is the state of the search for corrections. A group is a reversed entry followed by
// its reversals, in log order. It lacks the entry if that is dated before Book.From.
type correcting struct {
	*Book
	groups   map[int64][]*Item  // the void items, by Item.Reversed
	byAmount map[string][]*Item // the items without a row, once needed
}

// settleReversed decides the status of each reversed entry for which a row has accounted. It was
// returned by the bank, replaced by a correction, or revoked without one. It stays Void if its row
// is imported again.
func (b *Book) settleReversed() {
	c := correcting{Book: b, groups: map[int64][]*Item{}}
	for _, it := range b.void {
		c.groups[it.Reversed] = append(c.groups[it.Reversed], it)
	}
	// A later import may have linked the row of a reversed entry to another entry.
	for _, links := range b.links { // order: a maximum
		for i := 0; len(b.lastImport) > 0 && i < len(links); i++ {
			b.noteImport(links[i].rowKey(), links[i].By)
		}
	}
	// rowless has the reversed entries and the reversals that no statement has posted or linked. It
	// leaves out the entries of undone imports. uncorrected will have the entries that a row
	// accounts for and that have no correction.
	var rowless, uncorrected []*Item
	for _, it := range b.void {
		if n := len(it.Links); n == 0 && !it.imported && !c.isPosted(it) {
			rowless = append(rowless, it)
		} else if n > 0 && it.Index == it.Reversed &&
			b.lastImport[it.Links[0].rowKey()] > max(c.reversalOf(it).Index, it.Links[n-1].By) {
			// An import after both the reversal and the last link has posted or linked the row
			// again, so the row no longer accounts for this entry.
			it.Links = nil
		}
	}
	c.settleReturned()
	for _, it := range b.void {
		ends := func(l Link) bool { return b.Reimports(l, c.reversalOf(it)) }
		switch posted := c.isPosted(it); {
		case it == c.groups[it.Reversed][0] && it.Index != it.Reversed:
			// The reversed entry is too old to have been read. It is part of b.start, so its
			// reversal must be cleared to cancel it there.
			uncorrected = append(uncorrected, it)
		// Either no row accounts for the item, or replace finds and clears its correction.
		case !posted && len(it.Links) == 0, c.replace(it):
		// The row stays known, unless the file that is being imported may post it again, which ends
		// its link.
		case posted || it.Matched || b.Reimports == nil || !slices.ContainsFunc(it.Links, ends):
			uncorrected = append(uncorrected, it)
		}
	}
	for _, it := range uncorrected {
		c.revoke(it)
	}
	// Set Item.Reversal, unless the entry has turned out to be a return or a reversed correction. A
	// reversal gets it only if its entry has it.
	for _, it := range rowless {
		if it.Status == Void && it.original == 0 &&
			(it.Index == it.Reversed || c.groups[it.Reversed][0].Reversal != nil) {
			it.Reversal = c.reversalOf(it)
		}
	}
	b.pending = slices.DeleteFunc(b.pending, func(it *Item) bool { return it.Status == Replaces })
}

// settleReturned treats an entry and its reversal as two payments if the bank has the reversal too,
// as with a returned direct debit.
func (c *correcting) settleReturned() {
	returned := map[int64]bool{}
	for _, it := range c.void {
		first := c.groups[it.Reversed][0]
		mayReturn := first.Date < it.Date && (len(first.Links) > 0 || c.isPosted(first))
		// The bank has the reversal if a row is linked to it. It may also have it if it has the
		// entry, the reversal is dated later, and some row fits the reversal.
		if it.Index != it.Reversed && (len(it.Links) > 0 || mayReturn && c.hasReturn(first, it)) {
			returned[it.Reversed] = true
		}
	}
	for _, it := range c.void {
		if returned[it.Reversed] {
			it.Status, it.Reversed = Open, 0
			c.addStanding(it, c.isPosted(it))
		}
	}
	c.void = slices.DeleteFunc(c.void, func(it *Item) bool { return it.Reversed == 0 })
	c.byAmount = nil // rebuild it, since it lacks the reversals that are open now
}

// hasReturn reports whether some row may be the bank's side of the reversal of an entry. That row
// can be in the file that is being imported. It can also have been posted before the reversal,
// because people often learn of a return from the statement; it then counts only if the entry has
// no correction.
func (c *correcting) hasReturn(entry, reversal *Item) bool {
	if c.Returns != nil && c.Returns(reversal) {
		return true
	}
	return slices.ContainsFunc(c.returns[reversal.Amount.String()], func(row *Item) bool {
		return row.Index < reversal.Index && row.Date > entry.Date &&
			daysApart(row.Date, reversal.Date) <= rebookingDays
	}) && c.correctionOf(entry, entry) == nil
}

// isPosted reports whether a reversed item is the entry of a posted row that no later import has
// posted again.
func (c *correcting) isPosted(it *Item) bool {
	return slices.Contains(c.revoked[datedAmount{it.Date, it.Amount.String()}], it)
}

// reversalOf returns the last reversal in the group of a void item.
func (c *correcting) reversalOf(it *Item) *Item {
	group := c.groups[it.Reversed]
	return group[len(group)-1]
}

// revoke gives the status Revoked to the group of an item. It clears the entry and its reversals
// alike, so the cleared balance has the row until the day of the reversal and lacks it afterwards.
func (c *correcting) revoke(it *Item) {
	if it.Status == Revoked {
		return
	}
	for _, member := range c.groups[it.Reversed] {
		if len(member.Links) > 0 && !c.isPosted(member) {
			c.clearByLinks(member)
		} else {
			// The bank's date of a linked row can be later than the reversal, which must not be
			// cleared before the entry that it takes back.
			if len(it.Links) > 0 {
				member.Day = max(member.Day, it.Day)
			}
			c.clear(member.Day, member.By, member.Amount)
		}
		member.Status, member.original = Revoked, it.Reversed
	}
}

// replace clears the correction of a row's reversed entry, and reports whether there is one. A
// correction can itself be reversed and corrected.
func (c *correcting) replace(row *Item) bool {
	reversed := slices.Clone(c.groups[row.Reversed])
	best := c.correctionOf(row, row)
	for best != nil && best.Status == Void {
		reversed = append(reversed, c.groups[best.Reversed]...)
		best = c.correctionOf(row, best)
	}
	if best == nil {
		return false
	}
	best.Corrects, best.Links, row.Links = row, row.Links, nil
	if c.isPosted(row) {
		best.Day, best.By = row.Day, row.By
		c.clear(best.Day, best.By, best.Amount)
	} else {
		c.clearByLinks(best)
		row.Day = best.Day
	}
	best.Status, c.corrections = Replaces, append(c.corrections, best)
	for _, it := range append(reversed, best) {
		it.original = row.Index
	}
	return true
}

// correctionOf returns the item that corrects last, or nil. last is the entry of a row, or a
// correction of it that was reversed in turn. An item with the same memo is preferred, then the one
// nearest in date to the row, and then one that is itself reversed.
func (c *correcting) correctionOf(row, last *Item) *Item {
	// day is the later of the entry's date and the row's date. linkedBy is the import that linked
	// the row, or 0 if the row was posted.
	reversal, day, linkedBy := c.reversalOf(last), row.Date, int64(0)
	if !c.isPosted(row) {
		day, linkedBy = max(day, row.Links[0].Date), row.Links[0].By
	}
	// A correction may be dated long before the row, but hardly before the first statement.
	from := max(AddDays(row.Date, -correctionDaysBefore), AddDays(c.First, -correctionDaysAfter))
	from = min(from, AddDays(row.Date, -correctionDaysAfter))
	to := AddDays(day, correctionDaysAfter)
	var rebooked, near, void []*Item
	for _, it := range c.withAmountOf(row) {
		same := it.Memo != "" && strings.EqualFold(it.Memo, last.Memo)
		withReversal := it.Date == reversal.Date && !Conflict(it.Memo, last.Memo)
		// An item can be the correction if it is dated near the row. It can also be dated on the
		// day of the reversal, if its memo does not conflict, or near the reversal, if it has the
		// same memo.
		fits := from <= it.Date && it.Date <= to || withReversal ||
			same && daysApart(it.Date, reversal.Date) <= rebookingDays
		switch {
		// Skip an item with the wrong date, or one that belongs to another row.
		case !fits || it.Matched || it.original != 0:
		case !same && it.Index < linkedBy && (!withReversal || linkedBy < reversal.Index):
			// The item existed when the import linked the row to another entry, so it is a
			// different payment. That does not apply if it has the same memo, or if it accompanies
			// a reversal that preceded the import too.
		case it.Status == Void:
			if it.Index > last.Index {
				void = append(void, it)
			}
		case same:
			rebooked = append(rebooked, it)
		default:
			near = append(near, it)
		}
	}
	inLog := func(it *Item) int64 { return max(it.Index-reversal.Index, reversal.Index-it.Index) }
	inDays := func(it *Item) int64 { return daysApart(it.Date, row.Date) }
	return cmp.Or(nearest(rebooked, inLog), nearest(near, inDays), nearest(void, inLog))
}

// withAmountOf returns the possible corrections with the amount of a row's entry: open items, and
// reversed entries without a link or a row of a recorded, standing import.
func (c *correcting) withAmountOf(row *Item) []*Item {
	if c.byAmount == nil {
		c.byAmount = map[string][]*Item{}
		for _, it := range slices.Concat(c.pending, c.void) {
			if it.Status == Open || it.Index == it.Reversed && it.By == 0 && len(it.Links) == 0 {
				key := it.Amount.String()
				c.byAmount[key] = append(c.byAmount[key], it)
			}
		}
	}
	return c.byAmount[row.Amount.String()]
}

func daysApart(a, b journal.Date) int64 { return int64(a.Time().Sub(b.Time()).Abs().Hours()) / 24 }

// nearest returns the first item with the least distance away, or nil if there are none.
func nearest(items []*Item, away func(*Item) int64) *Item {
	if len(items) == 0 {
		return nil
	}
	return slices.MinFunc(items, func(p, q *Item) int { return cmp.Compare(away(p), away(q)) })
}

package imports

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// MovePrefix begins the reference of an entry that gives a row another category.
const MovePrefix = "import:moved:"

// A statement's opening balance is posted under the reference ACCOUNT/opening CURRENCY. If an older
// statement is imported later, it posts its own opening balance, and takes the first one back with
// an entry whose reference has MovedSuffix after the currency.
const OpeningInfix, MovedSuffix = "/opening ", " moved"

const (
	// outstandingDaysMax is how many days before the first statement an item can be dated and still
	// be open. Older items count as cleared, and usually need not be read (From).
	outstandingDaysMax = 366

	// firstDate and lastDate stand for "no limit". Their digits are YYYYMMDD.
	firstDate, lastDate = journal.Date(1000_01_01), journal.Date(9999_12_31)
)

// Statement is a recorded statement, with the index of its import.
type Statement struct {
	*journal.BankStatement
	Index int64
}

// Book decides which postings to one balance are cleared. The importer and the table function
// open_items both use it, so that they agree.
//
// Call AddImport and AddLink, then Add for each entry from the day From on, then Finish and Settle.
// A book keeps only the items whose status can still change.
type Book struct {
	Account, Currency string
	Statements        []Statement // in the order of their first days, after Finish
	// First is the first day of any statement, or lastDate if there is none. If an import has
	// recorded no statement, the dates of its rows count instead.
	First journal.Date
	// Reimports, if not nil, is called with a link whose entry was reversed and not corrected, and
	// with the last reversal of that entry. It reports whether the file that is being imported has
	// the link's row and can post it again. The link then no longer clears the entry, which stays
	// Void. The item keeps its Links.
	Reimports func(l Link, reversal *Item) bool
	// Returns, if not nil, reports whether the file that is being imported has a row that may be
	// the bank's side of the given reversal.
	Returns func(reversal *Item) bool
	// Err is the error of the first sum that was out of range. The results are unreliable if it is
	// set.
	Err error

	undated    bool                // some import has recorded no statement
	byImport   map[int64]Statement // by the index of the import
	links      map[Place][]Link    // by the key of the linked entry's place
	firstEntry journal.Date        // the earliest date of a linked entry

	start   juno.Amount                  // the book balance before From
	booked  map[journal.Date]juno.Amount // the sum of the items of each date
	cleared map[clearing]juno.Amount     // the sum that was cleared on each day, by each import
	pending []*Item                      // the items that are not void and have no row
	void    []*Item                      // the reversed entries and their reversals
	revoked map[datedAmount][]*Item      // the posted rows whose entries were reversed by hand
	// lastImport shows whether the row of a link to a reversed entry was imported again. Its keys
	// are the dates and amounts of those rows. The value is the last import that had such a row.
	lastImport map[datedAmount]int64
	// returns collects the posted rows that may be the bank's return of a reversed payment. Its
	// keys are the negated amounts of the reversed entries, and a value has the rows with that
	// amount.
	returns     map[string][]*Item
	corrections []*Item // the items with the status Replaces
	guessed     bool    // the open items before a statement were inferred from their sum
}

// clearing is the day on which the bank cleared an amount, and the index of the import that
// recorded it.
type clearing struct {
	day journal.Date
	by  int64
}

// datedAmount is the key by which equal rows of different imports are recognized.
type datedAmount struct {
	date   journal.Date
	amount string
}

// NewBook returns the empty book of a balance.
func NewBook(account, currency string) *Book {
	return &Book{
		Account: account, Currency: currency, First: lastDate, firstEntry: lastDate,
		byImport: map[int64]Statement{}, links: map[Place][]Link{},
		booked: map[journal.Date]juno.Amount{}, cleared: map[clearing]juno.Amount{},
		revoked: map[datedAmount][]*Item{}, lastImport: map[datedAmount]int64{},
		returns: map[string][]*Item{},
	}
}

// Covers reports whether account equals above, or is a subaccount of it. It reports false if above
// is empty.
func Covers(above, account string) bool {
	rest, found := strings.CutPrefix(account, above)
	return found && above != "" && (rest == "" || rest[0] == ':')
}

// AddImport adds the statement for the book's balance from an import, if it has one and is not
// undone.
func (b *Book) AddImport(o Origin, statements []journal.BankStatement) {
	if o.Undone || !Covers(o.Account, b.Account) {
		return
	}
	// Without a recorded statement, the days that the import covers are known only from its
	// entries, so From must include all entries.
	b.undated = b.undated || len(statements) == 0
	for i := range statements {
		if s := (Statement{&statements[i], o.Index}); s.Account == b.Account &&
			s.Currency == b.Currency {
			b.Statements, b.byImport[o.Index] = append(b.Statements, s), s
			b.First = min(b.First, s.From)
		}
	}
}

// AddLink adds a link of the balance whose import is not undone.
func (b *Book) AddLink(l Link) {
	at := l.Place().Key()
	b.links[at], b.firstEntry = append(b.links[at], l), min(b.firstEntry, l.EntryDate)
}

// From returns the first day whose entries the book needs.
func (b *Book) From() journal.Date {
	if b.undated || b.First == lastDate {
		return firstDate
	}
	return max(firstDate, min(b.firstEntry, AddDays(b.First, -outstandingDaysMax)))
}

// AddDays returns the date some days after another.
func AddDays(date journal.Date, days int) journal.Date {
	return journal.DateOfTime(date.Time().AddDate(0, 0, days))
}

// plus returns x + y, and records an overflow in b.Err.
func (b *Book) plus(x, y juno.Amount) juno.Amount {
	sum, err := x.Add(y)
	if b.Err == nil {
		b.Err = err
	}
	return sum
}

// Add gives an item its first status. o is the import that posted the item's entry. Items must come
// in log order. Posted and Linked are final; Finish and Settle may change the others.
func (b *Book) Add(it *Item, o Origin) {
	it.Day, b.booked[it.Date] = it.Date, b.plus(b.booked[it.Date], it.Amount)
	isRow := b.looksLikeRow(it, o) && !o.ThirdParty
	// An import has posted the entry, but not for a row of this balance. For example, it is a
	// transfer that the statement of another account has.
	if o.Account != "" && !it.leadsRow() {
		it.Source = o.Account
	}
	if isRow {
		it.By = o.Index
		// The entry that takes an opening balance back lies after the days of its statement. An
		// opening entry that the import of another account has corrected belongs to no statement.
		corrected := !Covers(o.Account, b.Account) && strings.Contains(it.Reference, OpeningInfix)
		if !b.movesOpening(it) && !corrected {
			it.Day = b.dayOf(it.Date, o.Index)
		}
		b.noteRow(it)
	}
	if it.Reversed != 0 {
		b.addReversed(it, o)
		return
	}
	it.Links = b.linksOf(it)
	b.addStanding(it, isRow)
}

// movesOpening reports whether an item takes back an opening balance; see MovedSuffix.
func (b *Book) movesOpening(it *Item) bool {
	return strings.Contains(it.Reference, MovedSuffix) &&
		strings.HasPrefix(it.Reference, b.Account+OpeningInfix+b.Currency+MovedSuffix)
}

// leadsRow reports whether the entry has the form of a row's entry: its first posting is to the
// balance, and it does not merely move a row to another category.
func (it *Item) leadsRow() bool { return it.Leads && !strings.HasPrefix(it.Reference, MovePrefix) }

// looksLikeRow reports whether an import seems to have posted the item for a row of the balance.
func (b *Book) looksLikeRow(it *Item, o Origin) bool {
	if o.Index == 0 { // below juno.RulesAtomic imports have no records, so go by the reference
		return strings.HasPrefix(it.Reference, b.Account+"/") ||
			it.Leads && strings.HasPrefix(it.Reference, "import:")
	}
	return o.Account != "" && it.leadsRow() && !o.Undone
}

// ClaimsRow reports whether an item looks like a row of a statement, although anybody could have
// posted it: it credits the account, which needs no authority, and it does not come from an import
// of exactly that account. If it reports true, the caller must check the signer's authority and set
// Origin.ThirdParty before it calls Add.
func (b *Book) ClaimsRow(it *Item, o Origin) bool {
	return b.looksLikeRow(it, o) && it.Amount.Sign() <= 0 && o.Account != b.Account
}

// addStanding gives a status to an item that is not reversed. isRow says that an import has posted
// the item for a row.
func (b *Book) addStanding(it *Item, isRow bool) {
	switch {
	case isRow:
		it.Status = Posted
		b.clear(it.Day, it.By, it.Amount)
	case len(it.Links) > 0:
		b.clearByLinks(it)
	case it.Amount.Sign() != 0:
		b.pending = append(b.pending, it)
	}
}

// dayOf returns the day on which the import with the index by cleared a row with that date. A value
// date can lie outside the days of the row's statement, so it is moved into them. If by is not 0
// and the import has recorded no statement, dayOf lowers b.First to the date instead.
func (b *Book) dayOf(date journal.Date, by int64) journal.Date {
	if s, recorded := b.byImport[by]; recorded {
		return min(max(date, s.From), s.Through)
	}
	if by != 0 {
		b.First = min(b.First, date)
	}
	return date
}

// clear adds an amount to the sum that an import has cleared on a day.
func (b *Book) clear(day journal.Date, by int64, amount juno.Amount) {
	key := clearing{day, by}
	b.cleared[key] = b.plus(b.cleared[key], amount)
}

// linksOf returns the links of an item, oldest import first. The ledger does not check them, so the
// links of an import count only if they add up to the item.
func (b *Book) linksOf(it *Item) (valid []Link) {
	all := b.links[it.Key()]
	slices.SortStableFunc(all, func(p, q Link) int { return cmp.Compare(p.By, q.By) })
	for len(all) > 0 {
		sum, n := juno.Amount{}, 0
		for ; n < len(all) && all[n].By == all[0].By; n++ {
			sum = b.plus(sum, all[n].Amount)
		}
		if sum.Equal(it.Amount) {
			valid = append(valid, all[:n]...)
		}
		all = all[n:]
	}
	return valid
}

// clearByLinks clears an item by the links of the oldest import that has linked it.
func (b *Book) clearByLinks(it *Item) {
	it.Status, it.By, it.Day = Linked, it.Links[0].By, 0
	for _, l := range it.Links {
		if l.By != it.By {
			break
		}
		day := b.dayOf(l.Date, l.By)
		it.Day = max(it.Day, day)
		b.clear(day, l.By, l.Amount)
		if len(it.Links) > 1 {
			it.parts = append(it.parts, part{day, l.Amount})
		}
	}
}

// Finish ends the adding of items. present is the balance with all entries of the ledger.
func (b *Book) Finish(present juno.Amount) {
	b.start = present
	for _, amount := range b.booked { // order: a sum
		b.start = b.plus(b.start, amount.Neg())
	}
	slices.SortFunc(b.Statements, func(p, q Statement) int {
		return cmp.Or(cmp.Compare(p.From, q.From), cmp.Compare(p.Index, q.Index))
	})
	b.settleReversed()
	slices.SortStableFunc(b.pending, func(p, q *Item) int { return cmp.Compare(p.Date, q.Date) })
	b.links = nil
}

// BookedOn returns the book balance at the end of a day.
func (b *Book) BookedOn(day journal.Date) juno.Amount {
	sum := b.start
	for date, amount := range b.booked { // order: a sum
		if date <= day {
			sum = b.plus(sum, amount)
		}
	}
	return sum
}

// ClearedOn returns the cleared balance at the end of a day, without the items that are Matched.
func (b *Book) ClearedOn(day journal.Date) juno.Amount {
	sum := b.plus(b.start, b.withoutRows(day))
	for c, amount := range b.cleared { // order: a sum
		if c.day <= day {
			sum = b.plus(sum, amount)
		}
	}
	return sum
}

// withoutRows returns the sum of the items through a day that are cleared although no row accounts
// for them, which are the Presumed and the Included ones.
func (b *Book) withoutRows(day journal.Date) (sum juno.Amount) {
	for _, it := range b.pending {
		if it.Status != Open && it.Date <= day {
			sum = b.plus(sum, it.Amount)
		}
	}
	return sum
}

// OpenOn returns a function that tells how much of an item the books have and the bank lacks at the
// end of a day. An entry is left out once its reversal has cancelled it. An entry, its reversal and
// its correction are left out while together they equal what the bank has.
func (b *Book) OpenOn(day journal.Date) func(*Item) juno.Amount {
	// standing is the sum of each reversed entry and its reversals through the day, by the index of
	// the entry. It is zero once they cancel.
	standing := map[int64]juno.Amount{}
	for _, it := range b.void {
		if it.Date <= day {
			standing[it.Reversed] = b.plus(standing[it.Reversed], it.Amount)
		}
	}
	// net is the amount that the books have and the bank lacks, summed over a row's reversed entry,
	// its reversals and its corrections. The key is Item.original.
	net := map[int64]juno.Amount{}
	for _, it := range slices.Concat(b.void, b.corrections) {
		net[it.original] = b.plus(net[it.original], it.ClearedOn(day).Neg())
		if it.Date <= day {
			net[it.original] = b.plus(net[it.original], it.Amount)
		}
	}
	return func(it *Item) juno.Amount {
		if it.original != 0 && net[it.original].Sign() == 0 {
			return juno.Amount{}
		}
		open := it.ClearedOn(day).Neg()
		if it.Date <= day && (it.Status != Void || standing[it.Reversed].Sign() != 0) {
			open = b.plus(open, it.Amount)
		}
		return open
	}
}

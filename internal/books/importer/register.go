package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// In a statement, a row's first posting is to the statement's own account, and the user's rules
// choose the other account, the row's category. A row that no rule fits goes by default to the
// suspense account, bookfile.DefaultCounterAccount. A move is a later entry that gives a posted row
// another category. A transfer is a payment between two of the user's accounts, and so is on two
// statements; item.Source names the other account whose statement has posted it. An interim report
// (camt.052, camt.054 or MT942) lists payments before the bank's statement does. A bank's batch is
// several payments that it has booked as one total. Consecutive statements form a chain, and share
// no rows (chain.go). A statement's balance is late if it may include payments after the file's
// last row.
//
// A register holds the items of one account in one currency around the days of a statement, and its
// book (imports.Book) decides their statuses. An item is the effect of one entry on that balance.
// It is open until the bank is known to have it, and then cleared. The book balance is the sum of
// all items, and the cleared balance is the sum of the cleared ones. An item's Date is the date of
// its entry, and its Day is the day on which the bank has it, or else Date. An ordinal is a date as
// a number of days since 1970. An item can also be:
//
//   - stated: a row of an imported statement accounts for it;
//   - stray: it is stated, but by another download, and no row of this file accounts for it;
//   - presumed: it counts as cleared, although no balance proves that;
//   - void: it is reversed or is a reversal, and no row accounts for it. Its correction is the
//     entry that was booked in its place;
//   - revoked: it is a row's entry that was reversed by hand and not corrected, or that reversal.

// register is one balance of a statement's account, as the file and the books have it. Amounts are
// positive if they come in.
type register struct {
	flowKey
	// first and last are the range of dates of the file's rows, which a closing balance extends
	// unless it is late. Without rows, first is the date of the first balance.
	first, last journal.Date
	// from and through are the first and last day that the statement covers. The dates of its rows
	// can lie outside of them, for example if they are value dates.
	from, through journal.Date

	balance *bookfile.Opening // the opening balance; nil if the file has no balance
	closing juno.Amount       // the closing balance
	assumed bool              // the opening entry is derived from the closing balance
	// prepended is the amount of the opening entry that the import has put before the rows.
	prepended juno.Amount
	// uncompared says why the file's balance was dropped, if it was.
	uncompared string
	// agreed has the recorded statements that do not end before the file, and whose closing
	// balances the books agree with before the import.
	agreed []imports.Statement
	// returns is the first day on which a row leads back to the opening balance. reaches is the
	// last day on which a row starts from the closing balance. See findReturns.
	returns, reaches journal.Date

	rows      int                  // the number of rows, without an opening entry
	missing   int                  // the number of missing rows
	missingOn map[journal.Date]int // the same by day
	// missingSums has the sums of the missing rows by day. knownFirst is the sum of the rows of the
	// first day that were known before findLinked ran.
	missingSums map[journal.Date]juno.Amount
	knownFirst  juno.Amount
	knownBy     int64 // the last import that has posted or linked a known row

	book  *imports.Book
	items []*item // the entries that are not cleared, and the cleared ones near the file, by day
	edges []*item // the stated items of the days first and last, claimed or not
	// early is the sum of the known rows whose entries count as cleared only after the statement.
	early juno.Amount
	// matches is the evidence whose rows are assumed to be linked or skipped rather than posted.
	matches []*evidence
	excess  juno.Amount // the cleared balance less the bank's, given these matches
	// opened says that the books explain the opening balance. repeats says that the opening balance
	// already includes the entries that the first rows were taken for, so that these rows are
	// really further payments.
	opened, repeats bool
	// lastPosted has, for each other account and direction, the last day of a row that is posted.
	// The account "" stands for any account.
	lastPosted map[transferKey]journal.Date
	// rebooked has, for each memo of a reversed entry, the later entries that are linked.
	rebooked map[string][]*item
	// transfers has the items without a row that statements of other accounts have posted. It is
	// loaded when first needed.
	transfers []*item
	// open has the items that the ledger's table function open_items lists, for isThirdParty. It is
	// loaded when first needed.
	open map[imports.Place]bool

	exists, loaded bool   // the account and the currency exist; loadRegister has run
	version        uint64 // the version of the balance
	lost           bool   // the ledger lacks the log of some of the book's days
	estimated      bool   // it also lacks the book balance of the statement's last day
}

// item is an entry of the books, as matching sees it.
type item struct {
	imports.Item
	actor    string
	ordinal  int      // its Day as a day number
	accounts []string // all accounts of the entry; set by loadAccounts
	text     *wording // the words of its memo; set by wording

	claimed bool // a known row of the file accounts for it
	apart   bool // the balances show that it belongs to another statement
	// presumed says that it counts as cleared before the file, although nothing proves that.
	presumed bool
	// beforeGap says that it may have cleared on days for which no statement was imported.
	beforeGap bool
	// overruled says that a decision posts a row that may have been the item. Another row may still
	// be the item.
	overruled bool
	line      *line // the line that a search has paired it with, or nil
	// correction is the open item that takes the place of a reversed entry without a row.
	correction *item
}

// stated reports whether a row of an imported statement accounts for the item.
func (it *item) stated() bool { return it.Status >= imports.Posted }

// isOpen reports whether the item stays open after the import.
func (it *item) isOpen() bool { return it.Status == imports.Open && !it.Matched }

// isByHand reports whether the item stands, no import has posted it, and no row accounts for it.
func (it *item) isByHand() bool {
	return !it.Matched && !it.stated() && it.Reversed == 0 && it.Source == ""
}

func (it *item) claimKey() usedAt {
	return (&entry{usedAt: usedAt{it.Index, it.Reference}, statement: it.Entry}).claimKey()
}

func (it *item) name() string {
	if it.Reference == "" || bookfile.IsDerived(it.Reference) {
		return fmt.Sprintf("entry %d", it.Index)
	}
	return fmt.Sprintf("entry %d (%s)", it.Index, it.Reference)
}

const firstDate, lastDate = journal.Date(1000_01_01), journal.Date(9999_12_31)

func addDays(date journal.Date, days int) journal.Date { return imports.AddDays(date, days) }

// ordinalOf returns the number of days from 1970 to a date.
func ordinalOf(date journal.Date) int {
	const daySeconds = 24 * 60 * 60
	return int(date.Time().Unix() / daySeconds)
}

func daysBetween(from, to journal.Date) int { return ordinalOf(to) - ordinalOf(from) }

func minus(a, b juno.Amount) juno.Amount { return plus(a, b.Neg()) }

// spans reports whether a day is within the dates of the file's rows, which a closing balance
// extends unless it is late.
func (g *register) spans(day journal.Date) bool { return g.first <= day && day <= g.last }

// eachRow calls visit with every entry of a statement, its register and its number.
func (c *checker) eachRow(visit func(*register, *bookfile.Entry, int) error) error {
	return c.eachNumbered(func(e *bookfile.Entry, n int) error {
		return visit(c.registerOf(e.Postings[0].Account, e.Postings[0].Currency), e, n)
	})
}

// registerOf returns the register of an account in a currency, and creates it if needed.
func (c *checker) registerOf(account, currency string) *register {
	g := c.registers[flowKey{account, currency}]
	if g == nil {
		g = c.newRegister(flowKey{strings.Clone(account), strings.Clone(currency)})
		c.registers[g.flowKey], c.registerList = g, append(c.registerList, g)
	}
	return g
}

func (c *checker) newRegister(key flowKey) *register {
	g := &register{
		flowKey: key, first: lastDate, returns: lastDate, rebooked: map[string][]*item{},
		lastPosted: map[transferKey]journal.Date{},
		missingOn:  map[journal.Date]int{}, missingSums: map[journal.Date]juno.Amount{},
	}
	g.book = imports.NewBook(g.account, g.currency)
	for _, r := range c.books.runs {
		g.book.AddImport(r.origin(), r.statements)
	}
	return g
}

// rowAmount is the amount of a row of a statement.
type rowAmount struct {
	*register
	date   journal.Date
	amount juno.Amount
}

// readRegisters finds the days and the balances of a statement.
func (c *checker) readRegisters() error {
	if c.file.Shape != bookfile.Statement {
		return nil
	}
	for _, o := range c.file.Openings() {
		g := c.registerOf(o.Account, o.Currency)
		// A late balance does not show where the statement ends, but its stated period does.
		if _, end := c.file.Period(); o.Late {
			g.through = min(end, cmp.Or(o.Through, end))
		}
		if g.uncompared = c.options.uncompared[g.flowKey]; g.uncompared != "" {
			c.Notes = append(c.Notes, g.uncompared)
			continue
		}
		g.balance, g.closing, g.first = &o, o.Amount, cmp.Or(o.From, g.first)
		if !o.Late {
			g.last = o.Through
		}
	}
	c.amounts = make([]rowAmount, 0, c.file.Rows()+c.file.Prepended())
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		amount := e.Postings[0].Amount
		g.first, g.last = min(g.first, e.Date), max(g.last, e.Date)
		c.amounts = append(c.amounts, rowAmount{g, e.Date, amount})
		if !e.IsOpening() {
			c.Turnovers.add(g.currency, amount)
		}
		if n < c.file.Prepended() {
			g.prepended, g.assumed = amount, g.balance.Derived
		} else {
			g.closing, g.rows = plus(g.closing, amount), g.rows+1
		}
		return nil
	})
	c.findReturns()
	for _, g := range c.registerList {
		g.from, g.through = g.first, max(g.through, g.last)
		// A file in a bank's own format with both balances states its last day, which the dates of
		// its rows can exceed.
		if s := c.lastStatement(); g.balance != nil && s.Opening != nil && s.Closing != nil {
			g.through = cmp.Or(g.balance.Through, g.last)
		}
		c.findChain(g)
		g.from = min(g.from, g.through)
	}
	return err
}

// lastStatement returns the last statement of a file in a bank's own format, or else an empty one.
func (c *checker) lastStatement() *bookfile.BankStatement {
	if n := len(c.file.Statements); n > 0 {
		return c.file.Statements[n-1]
	}
	return new(bookfile.BankStatement)
}

// countMissing adds the missing rows to their registers, and drops the known rows from c.amounts.
func (c *checker) countMissing() {
	c.known = append(c.known, make([]bool, len(c.amounts)-len(c.known))...)
	missing := c.amounts[:0]
	for n, r := range c.amounts {
		if !c.known[n] {
			missing = append(missing, r)
			r.count(r.date, r.amount, 1)
		} else if r.date == r.first {
			r.knownFirst = plus(r.knownFirst, r.amount)
		}
	}
	c.amounts = missing
}

// count adds an amount and a number of rows to the missing rows of a day. Both can be negated to
// take a row out again.
func (g *register) count(date journal.Date, amount juno.Amount, rows int) {
	g.missing += rows
	g.missingOn[date] += rows
	g.missingSums[date] = plus(g.missingSums[date], amount)
}

const registerSQL = "SELECT currency, balance, version FROM accounts WHERE name = ?"

// loadRegister reads the items of a register from the ledger, with their links, and lets the book
// decide their statuses.
func (c *checker) loadRegister(g *register) error {
	var present juno.Amount
	err := c.books.each(registerSQL, func(row []juno.Value) error {
		_, g.exists = c.books.scales[g.currency]
		if row[0].Text == g.currency {
			present, _ = amountOf(row[1])
			g.version = uint64(row[2].Integer)
		}
		return nil
	}, g.account)
	g.loaded, g.book.First = true, min(g.book.First, g.from)
	// A balance that has never changed has no entries.
	if err != nil || g.version == 0 && present.Sign() == 0 {
		return err
	}
	// unread has the lost entries that only their links describe. Each is dropped from it if the
	// state has the entry after all.
	unread, err := c.loadLinks(g)
	if err != nil {
		return err
	}
	from := c.firstDayOf(g)
	g.lost = !c.books.followsSnapshot(from)
	near := selection{
		from: addDays(g.first, -c.options.days()), to: addDays(g.last, c.options.days()),
	}
	// If a reversal's date is lost and its entry is not dated after the statement, it is added
	// last, because dateLost may change its date.
	var undated []*entry
	err = c.books.eachEntry(selection{g.account, from, lastDate}, func(e *entry) {
		delete(unread, e.place().Key())
		if e.undated && e.date <= g.through {
			undated = append(undated, e)
		} else {
			c.addItem(g, e, near)
		}
	})
	for _, e := range unread {
		c.addItem(g, e, near)
	}
	// The ledger stores credits less debits, and the book counts debits less credits.
	present = present.Neg()
	if g.lost && err == nil {
		present, err = c.dateLost(g, present, undated)
	}
	for _, e := range undated {
		c.addItem(g, e, near)
	}
	// The book needs two facts about the file to decide what a reversal means: whether a linked row
	// is imported again and can be posted, and whether a missing row may be the reversal itself, as
	// a returned payment is.
	g.book.Reimports = func(l imports.Link, reversal *imports.Item) bool {
		return g.spans(l.Date) && l.Date > c.books.closed && c.chained[l.By] == 0 &&
			(l.By < reversal.Index || c.options.Repost)
	}
	g.book.Returns = func(reversal *imports.Item) bool {
		return slices.ContainsFunc(c.amounts, func(r rowAmount) bool {
			return r.register == g && r.amount.Equal(reversal.Amount) &&
				r.date >= addDays(reversal.Date, -c.transferDays()) &&
				r.date <= addDays(reversal.Date, c.transferDays())
		})
	}
	g.book.Finish(present)
	slices.SortFunc(g.items, byDay)
	// A known row that claims a reversed entry also claims its correction, if an import has posted
	// or linked that entry.
	for _, it := range g.items {
		it.claimed = it.claimed || it.Corrects != nil && it.Corrects.Matched
	}
	g.findCorrections()
	g.findAgreed()
	c.withdrawOpenings(g)
	return cmp.Or(err, g.book.Err)
}

// firstDayOf returns the first day whose entries a register needs. An opening entry must account
// for all earlier transfers, however old they are.
func (c *checker) firstDayOf(g *register) journal.Date {
	o := c.openings[g.flowKey]
	if o != nil && o.oldest && c.books.followsSnapshot(firstDate) {
		return firstDate
	}
	return min(g.book.From(), g.first)
}

func byDay(a, b *item) int {
	return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Index, b.Index),
		cmp.Compare(a.Entry, b.Entry))
}

// loadLinks adds the recorded links to a register's book. A linked entry before the snapshot may
// have no reference, so that the state lacks it. loadLinks therefore returns the entries before the
// snapshot as reconstructed from the client's own links.
func (c *checker) loadLinks(g *register) (map[imports.Place]*entry, error) {
	if len(c.books.runs) == 0 {
		return nil, nil
	}
	first, err := c.books.firstHeld()
	if err != nil {
		return nil, err
	}
	lost, linkedBy, indexes := map[imports.Place]*entry{}, map[*entry]int64{}, map[[2]string]int64{}
	for _, r := range c.books.runs {
		indexes[[2]string{r.id, r.signer}] = r.index
	}
	const query = "SELECT log_index, entry, reference, date, entry_date, amount, text_hash, " +
		"id_hash, import_id, signer FROM import_links WHERE account = ? AND currency = ?"
	return lost, c.books.each(query, func(row []juno.Value) error {
		l := imports.Link{
			LogIndex: row[0].Integer, Entry: row[1].Integer, Reference: row[2].Text,
			Date: dateOf(row[3]), EntryDate: dateOf(row[4]), Text: row[6].Text, ID: row[7].Text,
			By: indexes[[2]string{row[8].Text, row[9].Text}],
		}
		l.Amount, _ = amountOf(row[5])
		g.book.AddLink(l)
		if l.LogIndex >= first || row[9].Text != c.client {
			return nil
		}
		e := lost[l.Place().Key()]
		if e == nil {
			e = &entry{usedAt: usedAt{l.LogIndex, l.Reference}, statement: l.Entry}
			e.date, lost[l.Place().Key()], linkedBy[e] = l.EntryDate, e, l.By
		}
		// The links of one import add up to the entry. The links of another would count it twice.
		if linkedBy[e] == l.By {
			e.postings = append(e.postings, journal.Posting{
				Debit: l.Amount.Sign() > 0, Amount: l.Amount.Abs(), Currency: g.currency,
			})
		}
		return nil
	}, g.account, g.currency)
}

// itemOf returns the effect in a currency of an entry whose postings were narrowed to one account.
func itemOf(e *entry, currency string) *item {
	it := &item{actor: e.actor, Item: imports.Item{
		Place: e.place(), Date: e.date, Day: e.date, Memo: e.memo, Reversed: e.reversed,
		Leads: e.leads && e.postings[0].Currency == currency,
	}}
	for _, p := range e.postings {
		if p.Currency == currency {
			it.Amount = minus(it.Amount, p.Change())
		}
	}
	return it
}

// addItem adds an entry to the book and to the register. To save memory, the register keeps a
// stated item only if it is unclaimed and near the file, or if known rows are reviewed too.
func (c *checker) addItem(g *register, e *entry, near selection) {
	it, key := itemOf(e, g.currency), e.claimKey()
	if it.Amount.Sign() == 0 {
		return
	}
	origin := c.books.runAt(e.index, e.actor).origin()
	// An entry whose row is posted again counts like an entry of an undone import.
	origin.Undone = origin.Undone || c.void[key] && c.reposts(key)
	origin.ThirdParty = c.isThirdParty(g, it, origin)
	// Rows of the chain's other statements count as claimed for isClaimed, but not here.
	it.claimed = !c.void[key] && c.chained[origin.Index] == 0 && !c.outside[key] && c.isClaimed(key)
	it.Matched = it.claimed
	g.book.Add(&it.Item, origin)
	g.noteRebooked(it)
	if it.claimed {
		g.knownBy = max(g.knownBy, it.By)
	}
	if it.stated() && it.claimed && it.Day > g.through {
		g.early = plus(g.early, it.Amount)
	}
	if it.stated() && (it.Day == g.first || it.Day == g.last) && !isOpening(it.Reference) {
		g.edges = append(g.edges, it)
	}
	isNear := max(it.Day, it.Date) >= near.from && min(it.Day, it.Date) <= near.to ||
		slices.ContainsFunc(it.Links, func(l imports.Link) bool { return g.spans(l.Date) })
	if !it.stated() || isNear && !it.claimed || c.reviews {
		g.items = append(g.items, it)
	}
}

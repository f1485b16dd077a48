package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// register is one balance of a statement's account, as the file and the books have it around the
// days of the file. Amounts are positive if they come in.
type register struct {
	flowKey
	first, last journal.Date         // of the file
	opening     *juno.Amount         // the bank's, if the file has balances
	moved       juno.Amount          // by all rows
	lastStated  bool                 // the file dates its closing balance
	missing     int                  // rows
	missingOn   map[journal.Date]int // before any is matched
	// knownOn has the sums of the known rows, by day.
	knownOn map[journal.Date]juno.Amount

	from  journal.Date // the first day that is read of the books
	start juno.Amount  // their balance before it
	// settled has, by day, the entries that known rows account for, less those rows.
	settled map[journal.Date]juno.Amount
	items   []*item // the other entries
	lines   []*line // the missing rows that have the amount of one of those
	// cancelled has the settled entries that were reversed by hand.
	cancelled []*item
	// transfers has the free items that statements of other accounts have posted, once needed.
	transfers queues[transferKey]

	exists  bool
	version uint64
	// lost says that the ledger lacks the log of those days, and has only entries with references.
	lost bool
}

// place names an entry: by its reference, or else by its place in its command.
type place struct {
	usedAt
	entry int64
}

func placeOf(index, entry int64, reference string) place {
	if reference != "" {
		entry = 0 // the state does not tell it
	}
	return place{usedAt{index, reference}, entry}
}

func (p place) name() string {
	if p.reference == "" || bookfile.IsDerived(p.reference) {
		return fmt.Sprintf("entry %d", p.index)
	}
	return fmt.Sprintf("entry %d (%s)", p.index, p.reference)
}

// item is what an entry of the books does to a register.
type item struct {
	place
	actor  string
	amount juno.Amount
	date   journal.Date
	// day is the date of the row that the entry is linked with, or else date.
	day     journal.Date
	ordinal int // of that day, in a bucket

	void   bool // it is reversed, or it reverses one that is
	stated bool // a row of another statement of the account has posted it, or is linked with it
	// source is the other account whose statement has posted it, if that is known.
	source      string
	accounts    []string // all of the entry, if they were needed
	links       []link
	outstanding bool // it precedes the file, and the bank's opening balance lacks it
	doubted     bool // a note says that a row may be this entry
	line        *line
}

// link is a row of the table import_links.
type link struct {
	date, entryDate journal.Date
	amount          juno.Amount
	text, id        string
	own             bool
}

// How many days around a file the books are read.
const (
	// namedDaysMax is how far from a row an entry can be that the row's text names.
	namedDaysMax = 62
	// outstandingDaysMax is how far back a reconciliation looks for entries that the bank lacks.
	outstandingDaysMax = 366
	lastDate           = journal.Date(9999_12_31)
)

func addDays(date journal.Date, days int) journal.Date {
	return journal.DateOfTime(date.Time().AddDate(0, 0, days))
}

// ordinalOf returns the number of days from 1970 to a date.
func ordinalOf(date journal.Date) int {
	const daySeconds = 24 * 60 * 60
	return int(date.Time().Unix() / daySeconds)
}

func daysBetween(from, to journal.Date) int { return ordinalOf(to) - ordinalOf(from) }

func minus(a, b juno.Amount) juno.Amount { return plus(a, b.Neg()) }

// eachRow calls visit with every entry of a statement, its place and its register.
func (c *checker) eachRow(visit func(*register, *bookfile.Entry, int) error) error {
	n := -1
	return c.file.Each(func(e *bookfile.Entry) error {
		n++
		return visit(c.registerOf(e.Postings[0].Account, e.Postings[0].Currency), e, n)
	})
}

func (c *checker) registerOf(account, currency string) *register {
	g := c.registers[flowKey{account, currency}]
	if g == nil {
		g = &register{
			flowKey: flowKey{strings.Clone(account), strings.Clone(currency)}, first: lastDate,
			settled: map[journal.Date]juno.Amount{}, missingOn: map[journal.Date]int{},
			knownOn: map[journal.Date]juno.Amount{},
		}
		c.registers[g.flowKey], c.registerList = g, append(c.registerList, g)
	}
	return g
}

// readRegisters sums the rows of the file.
func (c *checker) readRegisters() error {
	openings, err := c.file.Openings()
	if err != nil {
		return err
	}
	for _, o := range openings {
		if o.Late { // a difference from such a balance is no fault
			continue
		}
		g := c.registerOf(o.Account, o.Currency)
		g.opening, g.last, g.lastStated = &o.Amount, journal.Date(o.Through), o.Through != 0
		g.first = cmp.Or(journal.Date(o.From), g.first)
	}
	return c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		date, amount := journal.Date(e.Date), e.Postings[0].Amount
		g.first, g.last, g.moved = min(g.first, date), max(g.last, date), plus(g.moved, amount)
		if n < c.file.Prepended() { // the opening balance counts as a row
			*g.opening = minus(*g.opening, amount)
		}
		if n == len(c.known) {
			c.known = append(c.known, false)
		}
		if c.known[n] {
			g.settled[date] = minus(g.settled[date], amount)
			g.knownOn[date] = plus(g.knownOn[date], amount)
		} else {
			g.missing++
			g.missingOn[date]++
		}
		return nil
	})
}

// loadRegister reads the books of a register, from some days before the file.
func (c *checker) loadRegister(g *register, daysBefore int) error {
	var present juno.Amount
	const query = "SELECT currency, balance, version FROM accounts WHERE name = ?"
	err := c.books.each(query, func(row []juno.Value) error {
		_, g.exists = c.books.scales[g.currency]
		if row[0].Text == g.currency {
			present, _ = amountOf(row[1])
			g.version = uint64(row[2].Integer)
		}
		return nil
	}, g.account)
	if err != nil || g.version == 0 && present.Sign() == 0 {
		return err
	}
	g.from = addDays(g.first, -max(daysBefore, c.options.days()))
	to := addDays(g.last, max(namedDaysMax, c.options.days()))
	links, err := c.loadLinks(g, &to)
	if err != nil {
		return err
	}
	const before = "SELECT net_debit FROM balances(?) WHERE account = ? AND currency = ?"
	err = c.books.each(before, func(row []juno.Value) error {
		g.start, _ = amountOf(row[0])
		return nil
	}, addDays(g.from, -1).String(), g.account, g.currency)
	// Without the log of those days, the balance follows from the present one.
	if err != nil || !c.books.followsSnapshot(bookfile.Date(g.from)) {
		g.lost, g.start, to = true, present.Neg(), lastDate
	}
	first, err := c.books.firstHeld()
	if err == nil {
		err = c.loadHeld(g, to, first, links)
	}
	if err == nil && g.lost && c.atomic {
		err = c.loadLost(g, first, links)
	}
	slices.SortFunc(g.items, func(a, b *item) int {
		return cmp.Or(cmp.Compare(a.day, b.day), a.compare(b.usedAt), cmp.Compare(a.entry, b.entry))
	})
	return err
}

// loadLinks returns the links of a register's days, and extends those days to their entries.
func (c *checker) loadLinks(g *register, to *journal.Date) (map[place][]link, error) {
	links := map[place][]link{}
	if len(c.books.runs) == 0 {
		return links, nil
	}
	const query = "SELECT log_index, entry, reference, date, entry_date, amount, text_hash, " +
		"id_hash, signer FROM import_links WHERE account = ? AND currency = ? " +
		"AND (date >= ? OR entry_date >= ?)"
	return links, c.books.each(query, func(row []juno.Value) error {
		l := link{
			date: dateOf(row[3]), entryDate: dateOf(row[4]), text: row[6].Text, id: row[7].Text,
			own: row[8].Text == c.client,
		}
		l.amount, _ = amountOf(row[5])
		if g.first <= l.date && l.date <= g.last {
			g.from, *to = min(g.from, max(l.entryDate, 1000_01_01)), max(*to, l.entryDate)
		}
		at := placeOf(row[0].Integer, row[1].Integer, row[2].Text)
		links[at] = append(links[at], l)
		return nil
	}, g.account, g.currency, g.from.String(), g.from.String())
}

// loadHeld reads the postings of a register from the log.
func (c *checker) loadHeld(
	g *register, to journal.Date, first int64, links map[place][]link,
) error {
	var it *item
	leads := false
	query := fmt.Sprintf("SELECT log_index, entry, reference, actor, date, op, side, amount FROM "+
		"postings WHERE account = ? AND currency = ? AND date BETWEEN ? AND ? AND log_index >= %d",
		first)
	err := c.books.each(query, func(row []juno.Value) error {
		if at := placeOf(row[0].Integer, row[1].Integer, row[2].Text); it == nil || it.place != at {
			c.addItem(g, it, leads, links)
			it = &item{place: at, actor: row[3].Text, date: dateOf(row[4])}
			leads = row[5].Integer == 0
		}
		it.amount = plus(it.amount, debitOf(row[6], row[7]))
		return nil
	}, g.account, g.currency, g.from.String(), to.String())
	c.addItem(g, it, leads, links)
	if err != nil || len(g.items) == 0 {
		return err
	}
	return c.findVoid(g)
}

// debitOf reads the side and the amount of a posting. A credit is negative.
func debitOf(side, size juno.Value) juno.Amount {
	amount, _ := amountOf(size)
	if side.Text != "D" {
		return amount.Neg()
	}
	return amount
}

// addItem adds an entry, if it is not nil. leads says that its first posting is the register's, as
// in the entry of a row.
func (c *checker) addItem(g *register, it *item, leads bool, links map[place][]link) {
	if it == nil {
		return
	}
	if g.lost {
		g.start = minus(g.start, it.amount)
	}
	// A link counts only for an entry with its amount, whoever says otherwise.
	it.links = slices.DeleteFunc(links[it.place], func(l link) bool {
		return !l.amount.Equal(it.amount)
	})
	delete(links, it.place)
	claim := it.usedAt
	if it.reference == "" {
		claim.reference = fmt.Sprintf("\x00%d.%d", it.index, it.entry)
	}
	it.void = it.void || c.void[claim]
	if !it.void && c.isClaimed(claim) {
		g.settled[it.date] = plus(g.settled[it.date], it.amount)
		if c.cancelled[claim] {
			it.void, g.cancelled = true, append(g.cancelled, it)
		}
		return
	}
	r := c.books.runAt(it.index, it.actor)
	it.day = it.date
	switch {
	case r != nil && r.account == "":
	case r != nil && (!leads || isMove(it.reference)):
		it.source = r.account
	case r != nil, strings.HasPrefix(it.reference, g.account+"/"):
		it.stated = true
	default:
		it.stated = leads && strings.HasPrefix(it.reference, "import:")
	}
	if len(it.links) > 0 && !it.void {
		it.stated, it.day = true, it.links[0].date
	}
	g.items = append(g.items, it)
}

// findVoid marks the items that are reversed, and their reversals. A refund of a part is a payment
// like any other. Reversals are few, so it begins with them and looks up only their entries.
func (c *checker) findVoid(g *register) error {
	items, indexes := make(map[place]*item, len(g.items)), make(map[int64]bool, len(g.items))
	for _, it := range g.items {
		items[it.place], indexes[it.index] = it, true
	}
	reversals := map[*item]usedAt{}
	var references []string
	var reversed []int64
	query := fmt.Sprintf("SELECT log_index, entry, reference, reverses, reverses_reference FROM "+
		"journal WHERE log_index >= %d AND reverses IS NOT NULL", g.items[0].index)
	err := c.books.each(query, func(row []juno.Value) error {
		if it := items[placeOf(row[0].Integer, row[1].Integer, row[2].Text)]; it != nil {
			reversals[it] = usedAt{row[3].Integer, row[4].Text}
			references = append(references, row[4].Text)
		}
		if indexes[row[3].Integer] {
			reversed = append(reversed, row[3].Integer)
		}
		return nil
	})
	if err != nil {
		return err
	}
	uses, err := c.usesOf(references)
	if err != nil {
		return err
	}
	for it, of := range reversals {
		if !slices.ContainsFunc(uses[of.reference], func(u use) bool {
			return u.index == of.index && !u.reversed
		}) {
			it.void, it.day = true, it.date
		}
	}
	query = "SELECT log_index, entry, reference FROM journal WHERE reversed_by IS NOT NULL AND " +
		"log_index"
	return c.books.eachHeld(query, reversed, func(row []juno.Value) error {
		if it := items[placeOf(row[0].Integer, row[1].Integer, row[2].Text)]; it != nil {
			it.void, it.day = true, it.date
		}
		return nil
	})
}

// loadLost reads from the state the entries of a register that precede the first one in the log.
// Those without a reference or a date count as earlier than the file, unless a row is linked.
func (c *checker) loadLost(g *register, first int64, links map[place][]link) error {
	var all []*stored
	reversals := map[int64]bool{}
	query := fmt.Sprintf("%slog_index < %d AND (date >= ? OR reversed_by IS NOT NULL)", storedWhere,
		first)
	err := c.books.each(query, readStored(func(s *stored) {
		reversals[s.reversedBy] = true
		if slices.ContainsFunc(s.postings, g.has) {
			all = append(all, s)
		}
	}), g.from.String())
	for _, s := range all {
		it := &item{place: place{usedAt: s.usedAt}, actor: s.actor, date: s.date}
		it.void = s.reversedBy != 0
		if reversals[s.index] || it.void && s.reversedBy < first || s.date < g.from {
			delete(links, it.place)
			continue
		}
		for _, p := range s.postings {
			it.accounts = append(it.accounts, p.Account)
			if g.has(p) {
				it.amount = minus(it.amount, p.Change())
			}
		}
		c.addItem(g, it, g.has(s.postings[0]), links)
	}
	for at, of := range links {
		if l := of[0]; at.index < first && l.own && l.date >= g.first {
			c.addItem(g, &item{place: at, amount: l.amount, date: l.entryDate}, false, links)
		}
	}
	return err
}

func (g *register) has(p journal.Posting) bool {
	return p.Account == g.account && p.Currency == g.currency
}

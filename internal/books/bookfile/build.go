package bookfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// The accounts that are used where no option names one.
const (
	DefaultCounterAccount = "suspense"
	defaultFeeAccount     = "expenses:fees"
)

// builder turns rows into entries.
type builder struct {
	*File                      // the file that is read
	visit func(*builder) error // called with each finished entry
	// released makes the builder read the rows as release 0.3.0 (eb8a9c4) does, without the later
	// improvements. revised says that such an improvement has changed the current entry, which
	// releasedForm must then build again in the old way.
	released, revised bool

	entry       Entry    // the current entry; the fields up to moved are about it too
	id          string   // the cell of the id column
	description string   // the memo without notes, which people add later
	found       string   // the result of findText for the first row
	cells       []string // the texts that rules test
	label       string   // the cell that groups the rows of a journal's entry
	longLabel   bool     // a workbook stores label as a number of more than 15 digits
	first, last int      // the entry's first and last line in the file
	indexes     []int32  // the entry's rows in the spool
	long        []string // the cells that rounding to 15 digits would change
	sums        sums     // the sums of the postings so far
	comments    []string
	moved       movement       // the money of a statement's row
	tagged      row            // the buffer of addTags
	conversions memoized[bool] // caches isConversion
}

// build calls visit with each entry, which has no reference yet.
func (f *File) build(visit func(*builder) error) error { return f.buildRows(f.order, nil, visit) }

// buildRows is like build, but only for the rows with the given indexes. If edit is not nil, it may
// change each row before the row is read.
func (f *File) buildRows(indexes []int32, edit func(*row), visit func(*builder) error) error {
	return (&builder{File: f, visit: visit}).run(indexes, edit)
}

// run builds the entries of the rows with the given indexes, and calls b.visit with each.
func (b *builder) run(indexes []int32, edit func(*row)) error {
	f := b.File
	// A journal's entry is visited when the next one begins. In the other shapes, each row is an
	// entry.
	add := map[Shape]func(*row) error{
		Journal: b.addPosting, Payments: b.addPayment, Statement: b.addMovement,
	}[f.Shape]
	if f.source != nil {
		add = b.withRecord(add)
	}
	var r row
	for n, i := range indexes {
		if err := f.rows.read(int(i), &r); err != nil {
			return err
		}
		if edit != nil {
			edit(&r)
		}
		if err := add(&r); err != nil {
			return err
		}
		if n%4096 == 0 && f.rows.ctx.Err() != nil {
			return f.rows.ctx.Err()
		}
	}
	if f.Shape == Journal {
		return b.finishJournalEntry()
	}
	return nil
}

// begin starts a new entry with the date, the id and the texts of r, its first row.
func (b *builder) begin(r *row) (err error) {
	e := &b.entry
	*e = Entry{Date: b.date(r), Tags: e.Tags[:0], Postings: e.Postings[:0]}
	e.DateCell, e.ReferenceCell = r.cell(b.at[roleDate]), r.cell(b.idColumn())
	b.id, b.first, b.last = r.text(b.idColumn()), r.line, r.line
	b.sums, b.comments = b.sums[:0], b.comments[:0]
	b.indexes, b.long = b.indexes[:0], b.long[:0]
	b.noteRow(r)
	if e.Date == 0 {
		return b.fault(r, b.at[roleDate], "the date is missing")
	}
	// The description is part of a derived reference. The notes and the found texts, which are in
	// columns without a role or in continuation rows, extend the memo but not the reference; see
	// wording.go.
	description, notes, kind := b.wording.describe(r, b.Shape)
	b.description, b.revised, e.described = description, false, len(description)
	if b.found, err = b.findText(r); err != nil {
		return err
	}
	// A journal's entry that has a description gets the found texts as comments instead; see
	// addPosting.
	if e.Memo = joined(description, notes); b.Shape != Journal || description == "" {
		e.Memo = joined(joined(description, b.found), notes)
	}
	b.tag("type", kind)
	b.tag(codeTag, r.text(b.at[roleCode]))
	// If another column has the ids, the reference column is kept as a tag. In a statement it is
	// part of the description instead.
	if b.Shape != Statement && b.has(roleID) {
		e.label = r.text(b.at[roleReference])
		b.tag(ReferenceTag, e.label)
	}
	e.PaymentID, e.PaymentIDCell = r.text(b.paymentColumn), r.cell(b.paymentColumn)
	return nil
}

// textSeparator stands between the texts of a memo.
const textSeparator = " | "

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + textSeparator + b
}

func (b *builder) tag(name, value string) {
	if value != "" {
		b.entry.Tags = append(b.entry.Tags, Tag{name, value})
	}
}

// post adds a posting to an account that does not come from a cell. from is the cell of the amount.
func (b *builder) post(account string, a juno.Amount, currency string, from Cell) {
	b.entry.Postings = append(b.entry.Postings, Posting{
		Account: account, Amount: a, Currency: currency,
		AccountCell: Cell{from.row, noColumn}, AmountCell: from,
	})
	b.sums.add(currency, a)
}

// postTo adds a posting to the account in r's column with the role to. from is the column of the
// amount.
func (b *builder) postTo(r *row, to role, a juno.Amount, currency string, from int) error {
	name := accountName(r.text(b.at[to]))
	if n := len(name); n > 2 && name[0] == '[' && name[n-1] == ']' && b.Shape == Journal {
		name = name[1 : n-1] // a balanced virtual posting of hledger
	}
	if name == "" {
		return b.fault(r, b.at[to], "the account is missing")
	}
	b.post(name, a, currency, r.cell(from))
	b.entry.Postings[len(b.entry.Postings)-1].AccountCell = r.cell(b.at[to])
	return nil
}

func (b *builder) postFee(r *row, m *movement) {
	if m.fee.Sign() != 0 {
		account := cmp.Or(b.options.feeAccount, defaultFeeAccount)
		b.post(account, m.fee, m.currency, r.cell(b.at[roleFee]))
	}
}

// addMovement makes an entry of a row of a statement.
func (b *builder) addMovement(r *row) (err error) {
	if err := b.begin(r); err != nil {
		return err
	}
	if b.moved, err = b.movement(r); err != nil {
		return err
	}
	m := &b.moved
	// The row's fee also has a row of its own, which posts it; see findFeeRows.
	if b.feesElsewhere[r.index] && !b.released {
		m.gross.Amount, m.fee, b.revised = m.net(), juno.Amount{}, true
	}
	// bought is not nil if the row exchanges one currency for another within the account. Both
	// sides are then postings to that account, and the conversion account takes the place of a
	// counter account.
	bought, err := b.readTarget(r)
	if err != nil {
		return err
	}
	if b.options.account != "" {
		b.post(b.ownAccount(r), m.net(), m.currency, r.cell(m.gross.column))
	} else if err := b.postTo(r, roleAccount, m.net(), m.currency, m.gross.column); err != nil {
		return err
	}
	b.postFee(r, m)
	if bought != nil {
		b.post(b.ownAccount(r), bought.gross.Amount, bought.currency, r.cell(bought.gross.column))
		err = b.balance("the row")
	} else {
		err = b.postOtherSide(r, b.found)
	}
	if err != nil {
		return err
	}
	return b.visit(b)
}

// addPayment makes an entry of a row of a payment list: the target is debited.
func (b *builder) addPayment(r *row) error {
	if err := b.begin(r); err != nil {
		return err
	}
	if err := b.readReverses(r); err != nil {
		return err
	}
	m, err := b.movement(r)
	if err != nil {
		return err
	}
	source, target := roleCreditAccount, roleDebitAccount
	if b.Transfers {
		if source, target = roleSource, roleTarget; m.gross.Sign() < 0 {
			return b.fault(r, m.gross.column, "a payment is not negative: swap source and target")
		}
	}
	// A gross or a net column means that the fee is taken from the payment: the source pays the
	// gross amount, and the target receives the net amount. Otherwise the fee comes on top.
	paid, received, currency := m.gross.Amount, m.net(), m.currency
	if !b.has(roleNet) && !b.has(roleGross) {
		paid, received = plus(paid, m.fee), paid
	}
	other, err := b.amount(r, roleTargetAmount)
	if err != nil {
		return err
	}
	// A target amount replaces what the target receives.
	from := m.gross.column
	if other.present {
		received, from = other.Amount, other.column
		if b.namesTargetCurrency(r, other) {
			currency, err = b.currency(r, other, roleTargetCurrency)
		}
	}
	err = cmp.Or(err, b.postTo(r, target, received, currency, from),
		b.postTo(r, source, paid.Neg(), m.currency, m.gross.column))
	if err != nil {
		return err
	}
	b.postFee(r, &m)
	if err := b.balance("the payment"); err != nil {
		return err
	}
	return b.visit(b)
}

// addPosting adds a row of a journal to its entry.
func (b *builder) addPosting(r *row) error {
	m, err := b.movement(r)
	if err != nil {
		return err
	}
	if b.startsEntry(r, &m) {
		if err := b.finishJournalEntry(); err != nil {
			return err
		}
		if err := b.begin(r); err != nil {
			return err
		}
		b.label, b.entryCurrency = r.text(b.key), m.currency
		b.longLabel = isLongNumber(r.raw(b.key))
	} else if date := b.date(r); date != 0 && date != b.entry.Date {
		return b.fault(r, b.at[roleDate], "%s has the date %s on line %d, and does not balance "+
			"before this line", b.entryName(), b.entry.Date, b.first)
	} else {
		b.noteJoin(r, &m)
		b.noteRow(r)
	}
	if len(b.entry.Postings) == postingsMax {
		return b.fault(r, noColumn, "%s, which begins on line %d, has more than %d postings",
			b.entryName(), b.first, postingsMax)
	}
	if err := b.readReverses(r); err != nil {
		return err
	}
	if b.Exported || b.PostingsTable {
		b.noteExported(r)
	}
	b.first, b.last = min(b.first, r.line), max(b.last, r.line)
	for _, i := range b.texts {
		b.comment(r.text(i))
	}
	found, err := b.findText(r)
	if err != nil {
		return err
	}
	b.comment(found)
	return b.postTo(r, roleAccount, m.gross.Amount, m.currency, m.gross.column)
}

// noteJoin sets Entry.Joined if the rows before r balance already, so that only the entry column
// joins r to them. That is worth a warning if no option chose the column, since it may number
// something other than entries.
func (b *builder) noteJoin(r *row, m *movement) {
	if b.entry.Joined != nil || len(b.indexes) < 2 || !b.has(roleEntry) || m.gross.Sign() == 0 {
		return
	}
	c := &b.columns[b.key]
	// hledger's column txnidx and the labels of an export, such as 12.0, are known to number
	// entries.
	ofProgram := c.name == "txnidx" || b.PostingsTable ||
		b.Exported && strings.Contains(b.label, ".")
	if !c.given && !ofProgram && r.text(b.key) != "" && len(b.sums.open()) == 0 {
		b.entry.Joined = new(r.cell(b.key))
	}
}

// comment adds text to the entry's comments, unless the entry has it already.
func (b *builder) comment(text string) {
	if text != "" && !strings.Contains(b.entry.Memo, text) && !slices.Contains(b.comments, text) {
		b.comments = append(b.comments, text)
	}
}

// startsEntry reports whether a row of a journal begins another entry. The key column is the column
// that numbers the entries, if there is one.
func (b *builder) startsEntry(r *row, m *movement) bool {
	if len(b.entry.Postings) == 0 {
		return true
	}
	key, date := r.text(b.key), b.date(r)
	switch {
	// A new key begins an entry.
	case key != "" && key != b.label:
		return true
	// Otherwise a row without a date continues the entry.
	case date == 0:
		return false
	// A key may be used again on another day, but only once its entry balances.
	case key != "":
		return date != b.entry.Date && len(b.sums.open()) == 0
	// Without a key, a new date begins an entry. So does any date, if the file has rows without
	// one, because only the first row of an entry then has its date.
	case b.undated || date != b.entry.Date:
		return true
	}
	// On the same day, an entry ends when it balances. A posting of zero still belongs to it.
	return len(b.entry.Postings) > 1 && len(b.sums.open()) == 0 && m.gross.Sign() != 0
}

func (b *builder) entryName() string {
	if b.label == "" {
		return "the entry"
	}
	return fmt.Sprintf("entry %.60s", strings.Trim(fmt.Sprintf("%q", b.label), `"`))
}

// finishJournalEntry balances and visits the journal's current entry, if there is one.
func (b *builder) finishJournalEntry() error {
	if len(b.entry.Postings) == 0 {
		return nil
	}
	if b.longLabel && len(b.indexes) >= JoinedPostingsMin {
		// The rows may belong to two entries whose numbers the spreadsheet has rounded to the same
		// value.
		at := Cell{int(b.indexes[0]), b.key}
		return b.Errorf(at, "the cell "+causeLongNumber)
	}
	if len(b.sums.open()) > 0 {
		if err := b.balance(b.entryName()); err != nil {
			return err
		}
	}
	b.entry.Ambiguity = b.repeatedPostings()
	// A label such as "JE-17" is worth keeping. A mere number may change with each download.
	if b.has(roleEntry) && !allDigits(strings.TrimSuffix(b.label, ".0")) {
		b.tag("entry", b.label)
	}
	// The number may be rounded when the file is saved as a workbook; see Entry.Joinable.
	if isLong(b.label) {
		b.entry.Joinable = len(b.indexes)
	}
	b.tag("comment", strings.Join(b.comments, "\n"))
	b.tagComments()
	return b.visit(b)
}

// balance refuses an entry that does not sum to zero, unless it exchanges currencies and
// --conversion-account is given. It then completes the entry with postings to that account. name
// describes the entry in an error.
func (b *builder) balance(name string) error {
	open := b.sums.open()
	if len(open) == 0 {
		return nil
	}
	at := b.entry.Postings[0].AmountCell
	exchange := len(open) == 2 && open[0].amount.Sign() != open[1].amount.Sign()
	// The reader of a Ledger journal has checked that its entries balance at their costs.
	if (exchange || b.source != nil) && b.options.conversionAccount != "" {
		for _, s := range open {
			b.post(b.options.conversionAccount, s.amount.Neg(), s.currency, at)
		}
		return nil
	}
	switch {
	case b.last == b.first:
	case len(b.entry.Postings) == 2:
		name += fmt.Sprintf(" (lines %d and %d)", b.first, b.last)
	default:
		name += fmt.Sprintf(" (lines %d to %d)", b.first, b.last)
	}
	if exchange {
		return b.Errorf(at, "%s exchanges %s and %s: give --conversion-account", name,
			Money(open[0].amount.Abs(), open[0].currency),
			Money(open[1].amount.Abs(), open[1].currency))
	}
	excess := "debits exceed credits"
	if open[0].amount.Sign() < 0 {
		excess = "credits exceed debits"
	}
	return b.Errorf(at, "%s does not balance: %s by %s", name, excess,
		Money(open[0].amount.Abs(), open[0].currency))
}

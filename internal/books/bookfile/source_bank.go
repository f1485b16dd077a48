package bookfile

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/books/bookfile/bankfile"
)

// StatedBalance is a booked balance that a bank's file states with its date.
type StatedBalance struct {
	Line     int
	Date     Date
	Amount   juno.Amount
	Currency string
	// Opening says that the balance precedes the rows of its statement, even the rows of its own
	// day. Any other balance follows the rows of its day.
	Opening bool
}

// BankStatement is one of the statements in a file of a bank's own format.
type BankStatement struct {
	// Number is the bank's, such as "17", or "17/2" for a second page. It can be empty.
	Number string
	// Interim says that it is a report or a notification (camt.052, camt.054, MT942). The final
	// statement lists the same payments again, perhaps with other texts and ids, or as a total.
	Interim bool
	// Opening and Closing are nil unless the file states them. A row's date can lie outside their
	// dates if the file has only value dates.
	Opening, Closing *StatedBalance
}

// Batch is an amount that the bank booked as a whole, and whose payments are consecutive entries.
type Batch = bankfile.Batch

// bankFields are the columns that a statement in a bank's format can have.
var bankFields = []field{
	{"date", roleDate},
	{"amount", roleAmount},
	{"fee", roleFee},
	{"balance", roleBalance},
	{"currency", roleCurrency},
	{"status", roleStatus},
	{"id", roleID},
	{"type", roleType},
	{"code", roleCode},
	{"category", roleNone},
	{"payee", rolePayee},
	{"memo", roleMemo},
	{"note", roleNote},
	{"reference", roleReference},
}

// bankValues returns the values of bankFields. loose says that the format, such as QIF, does not
// fix how amounts are written. The amount is then passed on as written, to be surveyed like a CSV
// column.
func bankValues(r *bankfile.Row, loose bool) []string {
	amount, fee, balance, status := r.Written, "", "", ""
	if !loose {
		amount = exactCell(r.Amount)
	}
	if r.Fee.Sign() != 0 {
		fee = exactCell(r.Fee)
	}
	if r.Balance != nil {
		balance = exactCell(*r.Balance)
	}
	if r.Pending {
		status = "pending"
	}
	return []string{
		r.Date, amount, fee, balance, r.Currency, status, r.ID, r.Type, r.Code, r.Category, r.Payee,
		r.Memo, r.Note, r.Reference,
	}
}

// exactCell returns a cell that reads as exactly a, whatever the decimal mark of its column.
func exactCell(a juno.Amount) string { return typedMark + a.String() }

// parseBank reads the statements of a file that begins with head.
func (f *File) parseBank(
	format bankfile.Format, data *io.SectionReader, head string,
) (*bankfile.File, error) {
	left := int64(sourceBytesMax)
	text, err := f.loadText(data, bankfile.DeclaredEncoding(head), &left)
	if err != nil {
		return nil, err
	}
	f.source, f.format = &source{format: format}, format.Name
	f.nameLayout(format.Name)
	o := &f.options
	options := bankfile.Options{
		Decimal: o.decimal, Unmarked: o.unmarked, Outgoing: map[string]bool{},
		IgnoreBalances: o.ignores("balance"), IgnoreCurrency: o.ignores("currency"),
		Owed: o.positiveBalance == balanceOwed,
	}
	for value, s := range o.directions {
		options.Outgoing[value] = s == debitSide
	}
	// With --negate, the user has said how the signs are meant, so the reader must not ask for
	// --unmarked.
	if o.negate {
		options.Unmarked = cmp.Or(o.unmarked, "in")
	}
	file, err := format.Read(text, options)
	return file, bankFault(err)
}

func bankFault(err error) error {
	if fault, ok := errors.AsType[*bankfile.Error](err); ok {
		return Ask(&Error{Line: fault.Line, File: fault.File, Cause: fault.Cause}, fault.Answers...)
	}
	return err
}

// readBank fills the spool with the rows of one account.
func (f *File) readBank(file *bankfile.File) error {
	o := &f.options
	account, err := file.Select(o.bankAccount)
	if err != nil {
		return bankFault(err)
	}
	// Unless the format is loose, the reader has given every amount its sign. The options that it
	// has applied must not be applied a second time to the table.
	if !file.Loose {
		if o.unmarked == "out" {
			o.directions = nil
		}
		o.unmarked, f.BankAccount = "in", bankfile.AccountKey(account.Name)
	}
	if account.Name != "" {
		f.format += ", of the account " + strconv.Quote(account.Name)
	}
	f.Notes = append(f.Notes, file.Notes...)
	f.source.bank, f.source.proven, f.source.card = true, account.Proven, account.Card
	f.source.batches, f.source.late = file.Batches, account.Late
	f.source.itemized = file.Itemized
	f.period = period{isoDate(account.From), isoDate(account.Through)}
	f.source.classed = map[string]bool{}
	f.noteBalances(account)
	return f.addBankRows(account.Rows, file.Loose)
}

// noteBalances records the account's statements and their balances. With --negate, a balance that
// the rows do not confirm could have either sign, so it is dropped unless --positive-balance is
// given.
func (f *File) noteBalances(account *bankfile.Account) {
	ignored := f.options.negate && !account.Proven && f.options.positiveBalance == ""
	keep := func(b *bankfile.Balance) *StatedBalance {
		if b == nil || ignored {
			return nil
		}
		stated := StatedBalance{b.Line, isoDate(b.Date), b.Amount, b.Currency, b.Opening}
		f.Balances = append(f.Balances, stated)
		return &stated
	}
	for _, s := range account.Statements {
		f.Statements = append(f.Statements,
			&BankStatement{s.Number, s.Interim, keep(s.Opening), keep(s.Closing)})
	}
	for i := 0; ignored && i < len(account.Rows); i++ {
		account.Rows[i].Balance = nil
	}
	if n := len(f.Balances); n > 0 && !f.Balances[n-1].Opening {
		b := f.Balances[n-1]
		f.note("the file's closing balance is %s on %s", Money(b.Amount, b.Currency), b.Date)
	}
}

// isoDate converts a valid date of the form YYYY-MM-DD. It returns 0 for "".
func isoDate(text string) Date {
	date, _ := strconv.Atoi(strings.ReplaceAll(text, "-", ""))
	return Date(date)
}

// addBankRows adds the rows to the spool. A field becomes a column only if some row has a value for
// it, except that the date and the amount, fields 0 and 1, always do.
func (f *File) addBankRows(rows []bankfile.Row, loose bool) error {
	fields, filled := slices.Clone(bankFields), make([]bool, len(bankFields))
	filled[0], filled[1] = true, true
	for _, r := range rows {
		// The bank's amount is what the account moved, so it is net of any fee.
		if r.Fee.Sign() != 0 {
			fields[1].role = roleNet
		}
		for _, part := range append([]bankfile.Row{r}, r.Parts...) {
			// The type has the whole QIF category. If it differs from the category, it has a class.
			if part.Category != "" && part.Category != part.Type {
				f.source.classed[accountName(cleanCell(part.Type))] = false
			}
			for i, value := range bankValues(&part, loose) {
				filled[i] = filled[i] || value != ""
			}
		}
	}
	t, err := f.newTable(fields, func(i int) bool { return filled[i] })
	for i := 0; err == nil && i < len(rows); i++ {
		r := &rows[i]
		err = t.add(r.Line, bankValues(r, loose), t.recordOf(r))
	}
	return err
}

// recordOf returns the record of a bank's row. A split row, whose amount is divided among several
// categories, gets the cells of each part, and a tag that lists the parts.
func (t *sourceTable) recordOf(r *bankfile.Row) record {
	all := record{number: r.Number, file: r.File, batch: r.Batch}
	if len(t.Statements) > 0 {
		all.statement = t.Statements[r.Statement]
	}
	for _, tag := range r.Tags {
		all.tags = append(all.tags, Tag{tag[0], strings.Clone(tag[1])})
	}
	var texts []string
	for _, part := range r.Parts {
		part.Date, part.Currency, part.Payee = r.Date, r.Currency, r.Payee
		texts = append(texts, strings.Join(strings.Fields(part.Written+" "+part.Type+" "+part.Memo),
			" "))
		part.Memo = cmp.Or(part.Memo, r.Memo)
		all.parts = append(all.parts, cleanRow(t.cells(bankValues(&part, true))))
	}
	if len(texts) > 0 {
		all.tags = append(all.tags, Tag{"split", strings.Join(texts, "\n")})
	}
	return all
}

// addSplit makes one entry of a split row. The account gets one posting, as the bank booked it, and
// each part gives its own counter postings.
func (b *builder) addSplit(r *row, parts [][]string) (err error) {
	var others []Posting
	var total juno.Amount
	// Each part is built as an entry of its own, and only its counter postings are kept.
	visit := b.visit
	b.visit = func(b *builder) error {
		others, total = append(others, b.entry.Postings[1:]...), plus(total, b.moved.net())
		return nil
	}
	for i := 0; err == nil && i < len(parts); i++ {
		err = b.addMovement(&row{index: r.index, line: r.line, cells: parts[i], rounded: r.rounded})
	}
	if b.visit = visit; err != nil {
		return err
	}
	own, category := b.entry.Postings[0], b.entry.Category
	if err = b.begin(r); err == nil {
		b.moved, err = b.movement(r)
	}
	if err != nil {
		return err
	}
	if own.Amount = b.moved.net(); !own.Amount.Equal(total) {
		return b.fault(r, b.moved.gross.column, "the parts of the split add up to %s",
			Money(total, own.Currency))
	}
	b.entry.Category = category
	b.entry.Postings = append(append(b.entry.Postings, own), others...)
	return visit(b)
}

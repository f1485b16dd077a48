package bookfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// notesMax is how many skipped rows are named one by one. Some other notes are left out once a file
// has that many.
const notesMax = 20

// File is an input file whose reading has been decided. It is not safe for concurrent use.
type File struct {
	Shape Shape
	// Transfers says that a payment list names sources and targets, not debits and credits.
	Transfers bool
	// Skipped counts the rows that their status or a rule excludes.
	Skipped int
	// Notes are warnings for the user, mostly about what the file has and the entries lack, such as
	// skipped rows or an opening balance.
	Notes []string
	// Ambiguity, if not nil, describes why the entries may be wrong, for example because a column
	// is ignored or something contradicts the signs. The caller must not post any of them. It is no
	// error of [Open], because a file whose entries an earlier release has posted stays known.
	Ambiguity error
	// LiabilityAmbiguity counts like Ambiguity, but only if the ledger has the account as a
	// liability, although its name does not say so.
	LiabilityAmbiguity error
	// UnmarkedOut says that amounts without a mark go out in this file. UnmarkedAmbiguity is set if
	// they come in, and nothing says that they should. It counts like Ambiguity if they went out in
	// another download of the account.
	UnmarkedOut       bool
	UnmarkedAmbiguity error
	// UnitAmbiguity is nil unless the file names a scale, as the header amount_cents does, and
	// --unit is not given.
	UnitAmbiguity *UnitAmbiguity
	// SkippedIDs are the skipped rows with an id that no posted row has.
	SkippedIDs []SkippedID
	// Exported says that the file has the postings of a ledger, as juno export writes them.
	Exported bool
	// PostingsTable says that the file has the columns of a ledger's table postings.
	PostingsTable bool
	// Balances are the opening and closing balances that a bank's own format states, in the order
	// of its statements. A statement that has both balances has been checked against its rows. For
	// a file without rows, --balance replaces them. A file with parts has only its newest part's.
	Balances []StatedBalance
	// Statements lists the statements in a file of a bank's own format, oldest first.
	Statements []*BankStatement
	// BankAccount is the bank's number for the account, in capitals and without blanks, or "". Each
	// format has its own spelling, such as an IBAN in camt and BANK/NUMBER in MT940.
	BankAccount string
	// Prices lists the prices that a journal declares, in its order.
	Prices []Price
	// HasAssignments says that some entry has Assignments.
	HasAssignments bool
	// ComputesCosts says that --round-costs may change an amount.
	ComputesCosts bool
	// Digest is the SHA-256 of the file's bytes, in hexadecimal. For several files it is the
	// SHA-256 of their sorted digests.
	Digest string

	layout string            // see Reading.Layout; "" until it is known
	roles  map[string]string // see Reading.Roles
	recall *recall           // nil for the first file of a layout
	// wrongBalances says that the file is read only because --columns balance=- is given.
	wrongBalances bool
	initial       Options // the options before any step has changed them

	options Options
	source  *source // nil for a table
	rows    spool

	name  string  // set if the file is one of several
	parts []*part // set if the file is made of several; it then has no rows of its own

	format     string // a description for the user
	workbook   bool
	cells      *sheetCells // of a workbook
	places     *int        // see findPlaces
	since1904  bool        // the workbook counts days from 1904
	lastRowCut bool        // the last row is short and has no line end
	headWidths map[int]int // by line, the widths of the first rows, with their empty last cells

	separator   rune     // 0 unless the file is CSV or TSV
	trimmed     bool     // blanks at the ends of lines were left out
	escaped     bool     // the apostrophes before some formulas were left out
	strayQuotes bool     // some quotation marks were taken as text
	widths      []uint16 // the width of each row of a text file, with its empty last cells

	labels map[int]label  // by row: rows of data that are named like a balance
	stated map[int]amount // by row: the amounts of such rows that are the opening balance
	// datedOpenings has the same opening balances with their currencies.
	datedOpenings []datedOpening
	// lastLabels has, by currency, the last labelled row that is a balance.
	lastLabels  map[string]StatedBalance
	unclearRows []unclearRow

	paymentColumn int               // the column payment_id
	kindColumn    int               // the column account_kind of an export
	accountKinds  map[string]string // by account, the kind that the file gives it
	repeatedIDs   map[string]bool   // the repeated values of the column with the role id

	header        []string
	first         int  // the index of the first row after the header
	guessed       bool // there is no header, so the roles were guessed from the cells
	camelCase     bool // the header names the date or the amount only in camel case
	columns       []column
	at            [roles]int // the column of each role, or noColumn
	money, texts  []int      // the columns with a money role, and the columns in wording.texts
	key           int        // the column that groups a journal's rows into entries
	titleCurrency string     // the currency that a row above the table names
	entryCurrency string     // the currency of the first row of a journal's current entry

	// wording says which columns give an entry's description, and otherWordings lists the choices
	// that an earlier import may have made; see wording.go.
	wording       wording
	otherWordings []wording
	foundTexts    []int          // columns without a role whose texts are added to the memo
	continued     map[int]int    // by row: how many rows below it continue its text
	ruleColumns   map[string]int // the columns that rules name, by those names

	// feeRows holds the rows that are a fee. feesElsewhere holds the rows whose fee column repeats
	// one of those fees.
	feeRows, feesElsewhere map[int]bool

	period     period
	chains     []chain // the balances that were checked
	owed       bool    // the balances rise with money that goes out
	prepended  []Entry
	signsGiven bool // the user has said that positive amounts come in

	kinds       []rowKind // the kind of each row
	order       []int32   // the indexes of the rows to post, in that order
	dates       dateColumn
	byDate      bool     // order is by ascending date
	undated     bool     // some rows of data have no date
	feeIncluded bool     // the amount column is net of the fee
	occurrences []uint32 // for each entry, its number among the entries of equal content
	counted     bool     // occurrences is complete
	uniqueIDs   bool     // the id column gives the references
	idsCount    bool     // the ids count up from 0 or 1
	rowNumbers  bool     // the ids are taken for row numbers, and give no references
	checked     []string // what was checked, for Interpretation
	// unlessBalanced refuses a row that may be a total, unless the balances confirm the rows.
	unlessBalanced error

	scales  map[string]int // the ledger's decimal places by currency, under MinorUnit
	factors memoized[factor]

	namedSymbol string // the symbol that --currency was taken for
	units       memoized[resolved]
	sides       memoized[side]
	directions  memoized[side]
	statuses    memoized[status]
	ownAccounts memoized[string]
}

// Open reads a file and decides how to interpret it. ctx also bounds the later calls of the File's
// methods. The caller must close the File.
func Open(ctx context.Context, path string, options Options) (*File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	switch {
	case err != nil:
		return nil, err
	case info.IsDir():
		return nil, errors.New("it is a directory, not a file")
	case info.Mode().IsRegular():
		options.path = path
		return read(ctx, io.NewSectionReader(file, 0, info.Size()), options)
	}
	return Read(ctx, file, options)
}

// Read is [Open] for a stream, which it copies to a temporary file unless [Keep] has done so.
func Read(ctx context.Context, r io.Reader, options Options) (*File, error) {
	if data, ok := r.(*io.SectionReader); ok {
		return read(ctx, data, options)
	}
	data, drop, err := Keep(r)
	if err != nil {
		return nil, err
	}
	defer drop()
	return read(ctx, data, options)
}

// Keep copies a stream to a temporary file, so that [Read] can read it several times. drop removes
// the copy.
func Keep(r io.Reader) (_ *io.SectionReader, drop func(), err error) {
	scratch, err := ScratchFile()
	if err != nil {
		return nil, nil, err
	}
	size, err := io.Copy(scratch, io.LimitReader(r, fileBytesMax+1))
	drop = func() { _ = CloseScratch(scratch) }
	if err != nil {
		drop()
	}
	return io.NewSectionReader(scratch, 0, size), drop, err
}

// read reads a zip archive of files as several files, and anything else, such as a workbook, as
// one.
func read(ctx context.Context, data *io.SectionReader, options Options) (*File, error) {
	if archive := openArchive(data); archive != nil {
		var all members
		if err := all.addArchive(archive, ""); err != nil {
			return nil, err
		}
		return all.read(ctx, options)
	}
	return readOne(ctx, data, options)
}

func readOne(ctx context.Context, data *io.SectionReader, options Options) (*File, error) {
	return openStored(ctx, options, func(f *File) error {
		if err := f.decode(data); err != nil {
			return err
		}
		return f.hash(data)
	})
}

func newFile(ctx context.Context, options Options) *File {
	f := &File{options: options, rows: spool{ctx: ctx}, headWidths: map[int]int{}, key: noColumn}
	f.labels, f.stated = map[int]label{}, map[int]amount{}
	f.lastLabels = map[string]StatedBalance{}
	f.paymentColumn, f.signsGiven = noColumn, options.unmarked == "in"
	f.initial = options
	f.accountKinds, f.repeatedIDs = map[string]string{}, map[string]bool{}
	return f
}

// settle calls fill, which must fill the spool, and then decides step by step how to read the rows.
// It closes the file if a step fails.
func (f *File) settle(fill func(*File) error) (*File, error) {
	err := inTurn(func() error { return fill(f) },
		f.checkTableOptions, f.finishRows, f.findLayout, f.checkLayout, f.alignRows, f.findExport,
		f.findPaymentIDs, f.findPlaces, f.classifyRows, f.checkRefundsShape, f.vetReading,
		f.skipTrailingRows, f.skipNotices, f.readStatementTitle, f.adoptOpeningRows,
		f.vetBalanceColumn, f.findNamedUnit, f.adoptBalance, f.dateOpenings, f.findContradictions,
		f.surveyIDs, f.listOtherWordings, f.noteConversionAccount)
	if err != nil {
		return nil, cmp.Or(f.Close(), err)
	}
	return f, nil
}

// inTurn runs steps in order until one fails.
func inTurn(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// classifyRows decides which rows are posted. If a step fails, an error from checkCells takes
// precedence. That error is about a workbook's cell whose stored value is not what a spreadsheet
// shows, which is the likely cause of any other error.
func (f *File) classifyRows() error {
	err := inTurn(f.survey, f.checkSigns, f.adoptColumns, f.settleDatedTotals, f.settleLabels,
		f.vetNewestRow, f.refuseUnclearRows, f.checkTotals)
	if err != nil {
		err = cmp.Or(f.unlessBalanced, err)
	}
	return cmp.Or(f.checkCells(), err)
}

// decode detects the format of data and fills the spool.
func (f *File) decode(data *io.SectionReader) error {
	if data.Size() > fileBytesMax {
		return fmt.Errorf("a file has at most %d GiB: split it", fileBytesMax>>30)
	}
	head := make([]byte, 16)
	if _, err := data.ReadAt(head, 0); err != nil && err != io.EOF {
		return err
	}
	isSource, err := f.readSource(data)
	if !isSource {
		err = cmp.Or(err, refuseOtherFormats(head))
	}
	switch f.workbook = isZip(data); {
	case err != nil || isSource:
	case f.workbook:
		err = f.readWorkbook(data)
	default:
		err = f.readText(data, 0)
	}
	return err
}

func (f *File) finishRows() error {
	f.kinds = make([]rowKind, f.rows.count())
	return f.rows.finish()
}

// Close removes the spool.
func (f *File) Close() error {
	err := f.rows.reset()
	for _, p := range f.parts {
		err = errors.Join(err, p.Close())
	}
	return err
}

// Rows returns the number of rows that are posted.
func (f *File) Rows() int {
	n := len(f.order)
	for _, p := range f.parts {
		n += p.Rows()
	}
	return n
}

// PaymentRule returns the value of --payments, or "". With "books", a payment credits its source,
// as in double-entry books. With "wallets", it debits its source.
func (f *File) PaymentRule() string { return f.options.payments }

func (f *File) note(format string, args ...any) {
	f.Notes = append(f.Notes, fmt.Sprintf(format, args...))
}

// recordAmbiguity sets f.Ambiguity, unless an earlier finding has.
func (f *File) recordAmbiguity(fault error) { f.Ambiguity = cmp.Or(f.Ambiguity, fault) }

// Interpretation describes for the user how the file is read, as pairs of a name and a text.
func (f *File) Interpretation() [][2]string {
	if f.parts != nil {
		return f.interpretParts()
	}
	shape := string(f.Shape)
	if f.Shape == Statement && f.options.account != "" {
		shape += " of " + f.options.account
	}
	var used []string
	for i, c := range f.columns {
		switch name := f.columnName(i); {
		case !f.isUsed(i):
		case i == f.at[roleDirection]:
			used = append(used, roleNames[roleDirection]+" = "+name)
		case slices.Contains(f.foundTexts, i):
			used = append(used, roleNames[roleNote]+" = "+name)
		case isMoney(c.role):
			used = append(used, fmt.Sprintf("%s = %s (decimal %q)", roleNames[c.role], name,
				markBytes[c.numbers.mark]))
		case c.role != roleNone:
			used = append(used, roleNames[c.role]+" = "+name)
		default:
			used = append(used, name)
		}
		if c.tagging != noTags {
			used = append(used, taggingNames[c.tagging]+" = "+f.columnName(i))
		}
	}
	if f.isScaled() {
		shape += ", in the unit " + string(f.options.unit)
	}
	if f.guessed {
		shape += ", without a header"
	}
	dates := orderNames[f.dates.order]
	if f.dates.differ == [orders]*int{} {
		dates = "unambiguous"
	}
	references := "from content and occurrence number"
	if f.uniqueIDs {
		references = fmt.Sprintf("from column %d", f.idColumn()+1)
	}
	if f.HasBankIDs() {
		references = "from the bank's ids, or else from content"
	}
	return [][2]string{
		{"format", f.format},
		{"shape", shape},
		{"columns", strings.Join(used, ", ")},
		{"ignored", cmp.Or(f.Ignored(), "none")},
		{"dates", dates},
		{"references", references},
		{"checked", strings.Join(append([]string{"entries"}, f.checked...), ", ")},
	}
}

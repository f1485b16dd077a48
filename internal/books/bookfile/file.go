package bookfile

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

// notesMax is how many skipped rows are named one by one.
const notesMax = 20

// File is a file whose interpretation is settled. One goroutine may use it at a time.
type File struct {
	Shape Shape
	// Transfers says that a payment list names sources and targets, not debits and credits.
	Transfers bool
	// Skipped counts the rows that their status or a rule excludes.
	Skipped int
	// Notes say what the file has and the entries have not: skipped rows, an opening balance.
	Notes []string
	// Doubt names what may make the amounts of a statement wrong: an ignored column, or a
	// contradiction of its signs. The caller decides whether that refuses the file, because it
	// depends on what the books have.
	Doubt error
	// LiabilityDoubt is a Doubt if the ledger has the account as a liability, although its name
	// does not say so.
	LiabilityDoubt error
	// SignDoubt is a LiabilityDoubt that is reported for any other account. A seller's "Purchase"
	// comes in, and "Payment received" lowers a receivable.
	SignDoubt error
	// UnmarkedOut says that amounts without a mark go out. UnmarkedDoubt applies if they did in
	// another download of the account: as a Doubt if the file is MostlyUnmarked, or else as a note.
	UnmarkedOut, MostlyUnmarked bool
	UnmarkedDoubt               error
	// UnitDoubt is nil unless the file names a unit, and no option does.
	UnitDoubt *UnitDoubt
	// SkippedIDs are the skipped rows with an id that no posted row has.
	SkippedIDs []SkippedID
	// Exported says that the file has the postings of a ledger, as juno export writes them.
	Exported bool
	// Balances are those that a bank's own format states, by statement. They are checked against
	// the rows, which have the running balance that follows from them.
	Balances []StatedBalance
	// Statements are those of a bank's own format, oldest first.
	Statements []*BankStatement
	// BankAccount is the bank's number for the account, in capitals and without blanks, or "". Each
	// format has its own spelling, such as an IBAN in camt and BANK/NUMBER in MT940.
	BankAccount string
	// Prices are those of a journal, in its order.
	Prices []Price
	// HasAssignments says that some entry has Assignments.
	HasAssignments bool
	// ComputesCosts says that --round-costs may change an amount.
	ComputesCosts bool
	// Digest is the SHA-256 of the file's bytes, hexadecimal.
	Digest string

	options Options
	source  *source
	rows    spool

	name  string  // if it is one of several files
	parts []*part // if it is made of several; it has no rows of its own then

	format     string
	workbook   bool
	cells      *sheetCells // of a workbook
	places     *int        // see findPlaces
	since1904  bool        // the workbook counts days from 1904
	lastRowCut bool        // the last row is short and has no line end
	headWidths map[int]int // cells of the first lines, with the empty ones at their end

	decoded     *textFile // of a CSV or TSV file
	separator   rune
	trimmed     bool     // blanks at the ends of lines were left out
	strayQuotes bool     // some quotation marks were taken as text
	widths      []uint16 // fields of each row of a text file, with the empty ones at its end

	labels   map[int]label  // rows of data that are named like a balance
	stated   map[int]amount // those that are the opening balance
	openings map[int]bool   // those that are posted as the opening balance

	paymentColumn int
	kindColumn    int
	accountKinds  map[string]string
	repeatedIDs   map[string]bool

	header        []string
	first         int // row after the header
	guessed       bool
	columns       []column
	at            [roles]int // column of each role
	money, texts  []int      // columns
	key           int        // column that groups a journal's rows
	titleCurrency string
	entryCurrency string // of the first row of a journal's current entry

	wording       wording
	otherWordings []wording
	foundTexts    []int          // columns of text that have no role
	continued     map[int]int    // how many rows below a row continue its text
	ruleColumns   map[string]int // by the names that rules give them

	// feesElsewhere has the rows whose fee is one of feeRows.
	feeRows, feesElsewhere map[int]bool

	chains     []chain // the balances that were checked
	owed       bool    // they rise with money that goes out
	prepended  []Entry
	signsGiven bool // the user has said that positive amounts come in

	kinds       []rowKind // of each row
	order       []int32   // the rows of data, as they are posted
	dates       dateColumn
	byDate      bool     // order is by ascending date
	undated     bool     // some rows of data have no date
	feeIncluded bool     // the amount column is net of the fee
	occurrences []uint32 // of each entry's content
	counted     bool     // occurrences is complete
	uniqueIDs   bool
	idsCount    bool // from 0 or 1
	rowNumbers  bool
	checked     []string

	scales  map[string]int // of the ledger, under MinorUnit
	factors memoized[factor]

	namedSymbol string // the symbol that --currency was taken for
	units       memoized[resolved]
	sides       memoized[side]
	directions  memoized[side]
	statuses    memoized[status]
	ownAccounts memoized[string]
}

// Open reads a file and settles its interpretation. The context also bounds later calls.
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

// Read is [Open] for a stream, which it copies to a temporary file.
func Read(ctx context.Context, r io.Reader, options Options) (*File, error) {
	scratch, err := scratchFile()
	if err != nil {
		return nil, err
	}
	defer closeScratch(scratch)
	size, err := io.Copy(scratch, io.LimitReader(r, fileBytesMax+1))
	if err != nil {
		return nil, err
	}
	return read(ctx, io.NewSectionReader(scratch, 0, size), options)
}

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
	f := newFile(ctx, options)
	return f.settle(func() error {
		if err := f.decode(data); err != nil {
			return err
		}
		return f.hash(data)
	})
}

func newFile(ctx context.Context, options Options) *File {
	f := &File{options: options, rows: spool{ctx: ctx}, headWidths: map[int]int{}, key: noColumn}
	f.labels, f.stated, f.openings = map[int]label{}, map[int]amount{}, map[int]bool{}
	f.paymentColumn, f.signsGiven = noColumn, options.unmarked == "in"
	f.accountKinds, f.repeatedIDs = map[string]string{}, map[string]bool{}
	return f
}

// settle decides how to read the rows with which fill fills the spool.
func (f *File) settle(fill func() error) (*File, error) {
	for _, step := range []func() error{
		fill, f.checkTableOptions, f.finishRows, f.findLayout, f.alignRows, f.findExport,
		f.findPaymentIDs, f.findPlaces, f.classifyRows, f.vetReading, f.findNamedUnit,
		f.adoptBalance, f.findContradictions, f.surveyIDs, f.listOtherWordings,
		f.noteConversionAccount,
	} {
		if err := step(); err != nil {
			return nil, cmp.Or(f.Close(), err)
		}
	}
	return f, nil
}

// classifyRows decides which rows are posted. A cell that does not hold what it shows is reported
// first, because it is the likely cause of any other fault.
func (f *File) classifyRows() (err error) {
	for _, step := range []func() error{
		f.survey, f.checkSigns, f.adoptColumns, f.settleDatedTotals, f.settleLabels, f.checkTotals,
	} {
		if err = step(); err != nil {
			break
		}
	}
	return cmp.Or(f.checkCells(), err)
}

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
	switch f.workbook = bytes.HasPrefix(head, []byte("PK\x03\x04")); {
	case err != nil || isSource:
	case f.workbook:
		err = f.readWorkbook(data)
	default:
		err = f.readText(data, f.findSeparator)
	}
	if err != nil {
		return err
	}
	return f.noteEncoding(f.decoded)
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

// PaymentRule returns "books" or "wallets" if an option says what a payment list means.
func (f *File) PaymentRule() string { return f.options.payments }

func (f *File) note(format string, args ...any) {
	f.Notes = append(f.Notes, fmt.Sprintf(format, args...))
}

// Interpretation describes how the file is read, one fact in each pair of a name and a text.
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
		case c.role >= roleAmount && c.role <= roleBalance:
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

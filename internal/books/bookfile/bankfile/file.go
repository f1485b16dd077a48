// Package bankfile reads the formats in which banks deliver statements: OFX and QFX, camt.052 to
// camt.054, MT940, MT942 and QIF. docs/reference/IMPORT.md says what is taken from each. Read
// file.go first, and then account.go.
//
// [Detect] finds the format, and [Format.Read] parses a decoded text into statements with rows. A
// reader opens no file and resolves no XML entity that the text declares, and it names the fields
// of a row that it does not keep. [File.Select] then joins the statements of one account, and
// checks them against their balances. A fault is an error in the file, and a note is a warning for
// the user.
//
// A final statement covers whole days. An interim one (a report or a notification) is sent earlier,
// and lists payments that the final statement lists again. A report can come in several messages,
// its pages, which have numbers such as "5/1" and "5/2". One statement continues another if it
// opens with the balance with which the other closes.
//
// A batch is several payments that the bank booked as one total. A row is booked, or else pending.
// Its date is the booking date; the value date, from which the amount earns interest, may differ.
package bankfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/text/lazy"
)

// Limits of the input, beside the size of the text, which the caller bounds.
const (
	rowsMax       = 1_000_000 // counts also the parts of split rows, and the statements
	elementsMax   = 500_000   // of one entry of a camt file
	valuesMax     = 100       // of one transaction of an OFX file
	fieldLinesMax = 1000      // of a field of MT940, or a record of QIF
	depthMax      = 32        // of XML elements
	unreadMax     = 50        // the most ignored fields or accounts that a message names
)

// Format is a kind of file.
type Format struct {
	Name string
	// Chained says that each statement in this format continues the one before, so that several
	// files can be joined with [File.Join].
	Chained bool
	read    func(*File, string) error
}

// Options supply what a file does not say about itself.
type Options struct {
	// Decimal is the decimal mark, where an amount has two readings.
	Decimal string
	// Unmarked is "in", "out" or empty. It says which way a debit without a minus goes.
	Unmarked string
	// Outgoing says, by the type of such a row in lower case, whether the row goes out.
	Outgoing map[string]bool
	// Owed says that a positive balance of an OFX file is a debt.
	Owed bool
	// IgnoreBalances skips the checks against balances and totals.
	IgnoreBalances bool
	// IgnoreCurrency says that the caller knows the currency of every amount.
	IgnoreCurrency bool
}

// File holds the statements of a file, of all its accounts.
type File struct {
	// Notes are warnings for the user, about what the file has and its rows lack.
	Notes []string
	// Loose says that the format (QIF) does not fix the form of dates and amounts. The rows then
	// have them as written, and the caller decides how to read them.
	Loose bool
	// Batches says that the format has batches. One id can then stand for a batch's total in one
	// download, and for its first payment in another.
	Batches bool
	// Itemized holds the date and the amount of each total that Select has replaced by the single
	// payments from an interim report.
	Itemized map[[2]string]bool

	options    Options
	statements []*statement
	unread     []string // the names of the fields that no row keeps
	joined     bool     // there are several files
	number     int      // Row.Number of the last row
	held       int      // the rows, parts and statements so far, for rowsMax
}

// statement is the rows of one account in one period. number is the bank's number for it, and card
// says that the account is a credit card or a credit line.
type statement struct {
	file             string // the name of its file, if there are several
	card             bool
	line             int
	account          string
	number           string
	interim          bool
	opening, closing *Balance
	rows             []Row
	// filePlace identifies its file, because several files can have one name. It is the number of
	// statements in the files that were joined earlier.
	filePlace int
	// from and through are the first and the last day that the statement says it covers, or "".
	from, through string
	// late says that the closing balance may include rows which the statement does not list.
	late bool
	// refusal is the reason why the statement cannot be read, or nil. It is returned only if the
	// statement's account is selected or no statement is readable, so other accounts can still be
	// read.
	refusal error
}

// Row is a movement of an account. A positive amount comes in.
type Row struct {
	File string // the name of its file, if there are several
	Line int
	// Number counts the rows of the file from 1. It helps to find a row, as a whole file can be on
	// one line.
	Number   int
	Date     string      // YYYY-MM-DD, unless the file is Loose
	Amount   juno.Amount // after the fee
	Written  string      // the amount in a Loose file
	Fee      juno.Amount
	Currency string
	Pending  bool
	// Balance is the account's balance after the row, if the file states or implies it.
	Balance *juno.Amount
	// Statement is the place of the row's statement in [Account.Statements].
	Statement int
	Batch     Batch

	ID, Type, Code string
	// Payee, Memo and Reference describe the row. Note has what only some downloads have.
	Payee, Memo, Reference, Note string
	Tags                         [][2]string // pairs of a name and a value
	// Category is the counter account that a QIF file names. Parts are the parts of a split row,
	// each with its own amount and category.
	Category string
	Parts    []Row
}

// Batch is an amount that the bank booked as a whole, and whose payments are consecutive rows. It
// is zero for any other row.
type Batch struct {
	Place, Size int         // the row's place among the payments, from 0, and their number
	Total       juno.Amount // after fees
	ID          string      // the bank's id of the total, which one of the payments has too
}

// Balance is a balance that a file states.
type Balance struct {
	Line     int
	Date     string
	Amount   juno.Amount
	Currency string
	// Opening says that the balance precedes the rows of its statement, even the rows of its own
	// day.
	Opening bool
}

// Error is a fault of a file.
type Error struct {
	File  string // if there are several
	Line  int
	Cause string
	// Answers are the options that decide the fault, as lines of a rules file, likeliest first.
	Answers []string
}

// Error returns the line and the cause.
func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Cause) }

func fault(line int, format string, args ...any) error {
	return &Error{Line: line, Cause: fmt.Sprintf(format, args...)}
}

const causeCut = "the file is cut off: %s; download it again"

// formats has each format with a pattern for the start of its files.
var formats = []struct {
	Format
	start *regexp.Regexp
}{
	{Format{"OFX", false, readOFX}, regexp.MustCompile(
		`(?i)\A\s*(?:OFXHEADER:|DATA:OFXSGML|(?:<[?!][^>]*>\s*)*<(?:OFX[\s>]|\?OFX))`)},
	{Format{"camt", true, readCamt}, regexp.MustCompile(`\A\s*<(?s:.*)[<:]BkToCstmr`)},
	{Format{"MT940", true, readMT940}, regexp.MustCompile(
		`\A\s*(?::\d\d[A-Z]?:|(?:.*\n\s*){0,10}(?:.*\{4:|\x01)?:20:.*\n(?:.*\n){0,4}:25P?:)`)},
	{Format{"QIF", false, readQIF}, regexp.MustCompile(
		`(?i)\A(?:[\s^]|#.*\n)*!(?:type:|account\s*\n|option:|clear:)`)},
}

// Detect returns the format of a text that begins with head.
func Detect(head string) (Format, bool) {
	for _, f := range formats {
		if f.start.MatchString(head) {
			return f.Format, true
		}
	}
	return Format{}, false
}

// declaration matches the encoding in an XML declaration, or the character set in a header of OFX
// 1. The latter is often only the number of a Windows code page.
var declaration = lazy.Regexp(
	`\A\s*(?:<\?xml[^>]*encoding=["']([\w-]+)|OFXHEADER[^<]*CHARSET:[ \t]*([\w-]+))`)

// DeclaredEncoding returns the name of the encoding that a file claims to have, or "".
func DeclaredEncoding(head string) string {
	m := declaration().FindStringSubmatch(head)
	switch {
	case m == nil:
		return ""
	case isDigits(m[2]):
		return "windows-" + m[2]
	}
	return m[1] + m[2]
}

// Read reads a text whose lines end with LF. A fault of the text is an [*Error].
func (format Format) Read(text string, options Options) (*File, error) {
	f := &File{options: options}
	if err := format.read(f, text); err != nil {
		return nil, err
	}
	return f, nil
}

// note adds a warning, unless the file has it already or has too many.
func (f *File) note(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); len(f.Notes) <= unreadMax &&
		!slices.Contains(f.Notes, text) {
		f.Notes = append(f.Notes, text)
	}
}

// ignore records the name of a field whose text no row keeps, for noteIgnored.
func (f *File) ignore(name string) {
	name = strings.Trim(fmt.Sprintf("%.40q", name), `"`)
	if len(f.unread) < unreadMax && !slices.Contains(f.unread, name) {
		f.unread = append(f.unread, name)
	}
}

func (f *File) noteIgnored() {
	if len(f.unread) > 0 {
		slices.Sort(f.unread)
		f.note("these fields are ignored: %s", strings.Join(f.unread, ", "))
	}
}

// count counts one more row, part or statement, and fails above rowsMax.
func (f *File) count(line int) error {
	if f.held++; f.held > rowsMax {
		return fault(line, "a bank file has at most %d rows and statements: split it", rowsMax)
	}
	return nil
}

// add numbers a row and appends it to s.
func (f *File) add(s *statement, r Row) error {
	f.number++
	r.Number = f.number
	s.rows = append(s.rows, r)
	return f.count(r.Line)
}

// begin adds an empty statement that starts on a line.
func (f *File) begin(line int) (*statement, error) {
	s := &statement{line: line}
	f.statements = append(f.statements, s)
	return s, f.count(line)
}

// ValueDateTag names the tag of a value date that is not the date of its row.
const ValueDateTag = "value-date"

func (r *Row) tag(name, value string) {
	if value != "" {
		r.Tags = append(r.Tags, [2]string{name, value})
	}
}

// identifier returns id without blanks around it, or "" if it is a placeholder that banks write
// where they have no id.
func identifier(id string) string {
	id = strings.TrimSpace(id)
	switch strings.ToUpper(strings.Trim(id, "0-. ")) {
	case "", "NONREF", "NOREF", "NOTPROVIDED", "NOT PROVIDED", "NOTAVAILABLE", "NONE", "NULL",
		"N/A", "UNKNOWN":
		return ""
	}
	return id
}

// join joins the distinct texts that are not empty, each with its white space reduced to single
// blanks.
func join(separator string, texts ...string) string {
	var kept []string
	seen := map[string]bool{"": true}
	for _, text := range texts {
		if text = squeeze(text); !seen[text] {
			seen[text], kept = true, append(kept, text)
		}
	}
	return strings.Join(kept, separator)
}

func squeeze(text string) string { return strings.Join(strings.Fields(text), " ") }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// day returns, as YYYY-MM-DD, the date with which a text begins. A time and its zone do not change
// it: the day is the one that the bank wrote.
func day(layout, text string) (string, bool) {
	t, err := time.Parse(layout, text[:min(len(text), len(layout))])
	return t.Format(time.DateOnly), err == nil
}

// decimal reads a number without a sign, with the given decimal mark. The mark may be its first or
// last character.
func decimal(text, mark string) (juno.Amount, bool) {
	whole, fraction, _ := strings.Cut(text, mark)
	if !isDigits(whole+fraction) || len(text) > 60 {
		return juno.Amount{}, false
	}
	a, err := juno.ParseAmount("0" + whole + "." + fraction + "0")
	code, _ := a.Movable()
	return a, err == nil && code == ""
}

// plus adds two amounts of a file. It cannot overflow, because decimal accepts only amounts that a
// ledger could move.
func plus(a, b juno.Amount) juno.Amount {
	c, err := a.Add(b)
	if err != nil {
		panic(fmt.Sprintf("bankfile: %s + %s: %v", a, b, err))
	}
	return c
}

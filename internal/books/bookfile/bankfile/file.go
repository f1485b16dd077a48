// Package bankfile reads the formats in which banks deliver statements: OFX and QFX, camt.052 to
// camt.054, MT940, MT942 and QIF. docs/IMPORT.md says what is taken from each.
//
// A reader is a function of a decoded text. It opens no file and resolves no entity, and it names
// the fields that it does not keep. [File.Select] then joins the statements of one account, and
// checks them against their balances.
package bankfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"juno"
)

// Limits of the input, beside the size of the text, which the caller bounds.
const (
	rowsMax       = 1_000_000 // with the parts of split rows, and the statements
	elementsMax   = 500_000   // of one entry of a camt file
	valuesMax     = 100       // of one transaction of an OFX file
	fieldLinesMax = 1000      // of a field of MT940, or a record of QIF
	depthMax      = 32        // of XML elements
	unreadMax     = 50        // names of fields that are reported
)

// Format is a kind of file.
type Format struct {
	Name string
	// Chained says that each statement continues the last, so that files can be joined.
	Chained bool
	read    func(*File, string) error
}

// Options say what a file does not.
type Options struct {
	// Decimal is the decimal mark, where an amount has two readings.
	Decimal string
	// Unmarked is "in" or "out": the direction of a debit without a minus.
	Unmarked string
	// Outgoing says which way the types of such rows go. Its keys are in lower case.
	Outgoing map[string]bool
	// Owed says that a positive balance of an OFX file is a debt.
	Owed bool
	// IgnoreBalances skips the checks against balances and totals.
	IgnoreBalances bool
	// IgnoreCurrency says that the caller knows the currency of every amount.
	IgnoreCurrency bool
}

// File is what a file says.
type File struct {
	// Notes say what the file has and its rows have not.
	Notes []string
	// Loose says that dates and amounts are as written, and that the caller decides their form.
	Loose bool
	// Batches says that one id can stand for a batch's total, or for its first payment.
	Batches bool
	// Itemized has the dates and amounts of the totals that gave way to the payments of a report.
	Itemized map[[2]string]bool

	options    Options
	statements []*statement
	unread     []string
	joined     bool // there are several files
	number     int  // of the last row
	held       int  // rows, parts and statements
}

// statement is the rows of one account in one period.
type statement struct {
	file             string // if there are several
	card             bool
	line             int
	account          string
	number           string
	interim          bool
	opening, closing *Balance
	rows             []Row
	// late says that the closing balance may include rows which the statement does not list.
	// sameDay says that these can only be of its last day.
	late, sameDay bool
	// refusal says why the statement cannot be read. Those of other accounts still can.
	refusal error
}

// Row is a movement of an account. A positive amount comes in.
type Row struct {
	File string // if there are several
	Line int
	// Number counts the rows of the file from 1, as a whole file can be one line.
	Number   int
	Date     string      // YYYY-MM-DD, unless the file is Loose
	Amount   juno.Amount // after the fee
	Written  string      // the amount in a Loose file
	Fee      juno.Amount
	Currency string
	Pending  bool
	// Balance is the account's after the row, if the file says or implies it.
	Balance *juno.Amount
	// Statement is the place of the row's statement in [Account.Statements].
	Statement int
	Batch     Batch

	ID, Type, Code string
	// Payee, Memo and Reference describe the row. Note has what only some downloads have.
	Payee, Memo, Reference, Note string
	Tags                         [][2]string
	// Category is the other side of the row, and Parts are the other sides of a split row.
	Category string
	Parts    []Row
}

// Batch is an amount that the bank booked as a whole, and whose payments are consecutive rows. It
// is zero for any other row.
type Batch struct {
	Place, Size int         // of the row among the payments, from 0, and their number
	Total       juno.Amount // after fees
	ID          string      // the bank's id of the total, which one of the payments has too
}

// Balance is a balance that a file states.
type Balance struct {
	Line     int
	Date     string
	Amount   juno.Amount
	Currency string
	// Opening says that the balance precedes the rows of its statement, even those of its day.
	Opening bool
}

// Error is a fault of a file.
type Error struct {
	File  string // if there are several
	Line  int
	Cause string
}

// Error returns the line and the cause.
func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Cause) }

func fault(line int, format string, args ...any) error {
	return &Error{Line: line, Cause: fmt.Sprintf(format, args...)}
}

const causeCut = "the file is cut off: %s; download it again"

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

var declaration = regexp.MustCompile(
	`\A\s*(?:<\?xml[^>]*encoding=["']([\w-]+)|OFXHEADER[^<]*CHARSET:[ \t]*([\w-]+))`)

// DeclaredEncoding returns the name of the encoding that a file claims to have, or "".
func DeclaredEncoding(head string) string {
	m := declaration.FindStringSubmatch(head)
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

func (f *File) note(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); len(f.Notes) <= unreadMax &&
		!slices.Contains(f.Notes, text) {
		f.Notes = append(f.Notes, text)
	}
}

// ignore reports a field whose text no row keeps.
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

// count refuses the row or the statement that is one too many.
func (f *File) count(line int) error {
	if f.held++; f.held > rowsMax {
		return fault(line, "a bank file has at most %d rows and statements: split it", rowsMax)
	}
	return nil
}

func (f *File) add(s *statement, r Row) error {
	f.number++
	r.Number = f.number
	s.rows = append(s.rows, r)
	return f.count(r.Line)
}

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

// identifier returns an id, or "" for what banks write where they have none.
func identifier(id string) string {
	id = strings.TrimSpace(id)
	switch strings.ToUpper(strings.Trim(id, "0-. ")) {
	case "", "NONREF", "NOREF", "NOTPROVIDED", "NOT PROVIDED", "NOTAVAILABLE", "NONE", "NULL",
		"N/A", "UNKNOWN":
		return ""
	}
	return id
}

// join returns the distinct texts that are not empty, each with single blanks.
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

// day returns the date with which a text begins. A time and its zone do not change it: the day is
// the one that the bank wrote.
func day(layout, text string) (string, bool) {
	t, err := time.Parse(layout, text[:min(len(text), len(layout))])
	return t.Format(time.DateOnly), err == nil
}

// decimal reads a number without a sign, whose mark may be its first or last character.
func decimal(text, mark string) (juno.Amount, bool) {
	whole, fraction, _ := strings.Cut(text, mark)
	if !isDigits(whole+fraction) || len(text) > 60 {
		return juno.Amount{}, false
	}
	a, err := juno.ParseAmount("0" + whole + "." + fraction + "0")
	code, _ := a.Movable()
	return a, err == nil && code == ""
}

// plus adds amounts of a file. They are movable, so that their sums are in range.
func plus(a, b juno.Amount) juno.Amount {
	c, err := a.Add(b)
	if err != nil {
		panic(fmt.Sprintf("bankfile: %s + %s: %v", a, b, err))
	}
	return c
}

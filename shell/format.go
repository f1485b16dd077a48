package shell

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/text/spreadsheet"
)

// Results go to standard output, or to the file of \o. Errors, notes and progress go to standard
// error. The result of a query is printed as it arrives, so a table takes its column widths from
// the first rows. Colour, progress bars and truncation are used only on terminals, and NO_COLOR is
// obeyed.
//
//	table     aligned columns, numbers to the right. On a terminal, text that does not fit is cut
//	          and ends in …; a number or a time never is. If that is not enough the least
//	          important columns are left out, and a line below says so; one row or two are printed
//	          as vertical, and so is a result of which not even three columns fit.
//	vertical  one line per value, or more for a text of several lines; nothing is cut
//	csv       RFC 4180 with a header; lines end with LF. NULL is an empty field, an empty text ""
//	json      per statement one array of objects, a row per line. Integers are numbers, exact
//	          amounts strings, blobs hexadecimal. Of equal column names the second becomes name_2.
//	          The array of an answer that failed half-way is not closed.
//	markdown  a table as GitHub reads it
//
// In the formats for programs, the outcome of a command is a result with one row: status ("ok",
// "refused", "unknown" or "failed"), log_index, error_code, value, message, committed_at, replayed.
// The log_index is NULL if the text was not a valid command, and so was not sent. A command that
// waits for COMMIT has no outcome yet, and prints no such row.
//
// In the formats for people amounts are padded to the decimal places of the currency beside them,
// if it has at most eight (\places). An exact fraction is written with a percent sign: one third is
// 1%3. On a terminal, the formats for people show it rounded, as ≈0.333333, unless \places is off.
//
// Texts in a ledger may come from untrusted clients. The formats for people replace control
// characters, and characters that change the direction of writing or hide text, by visible symbols.
// json escapes them. csv replaces them only on a terminal, since a program must get the exact text.

// Format is how answers are printed.
type Format string

// The formats. Table and Vertical are for people, the others for programs; see the package
// comment for what each promises.
const (
	FormatTable    Format = "table"
	FormatCSV      Format = "csv"
	FormatJSON     Format = "json"
	FormatMarkdown Format = "markdown"
	FormatVertical Format = "vertical"
)

// Formats lists all formats, for help and completion.
var Formats = []Format{FormatTable, FormatCSV, FormatJSON, FormatMarkdown, FormatVertical}

// ParseFormat reads the name of a format.
func ParseFormat(s string) (Format, error) {
	f := Format(strings.ToLower(s))
	if !slices.Contains(Formats, f) {
		return "", fmt.Errorf("format %.40q: want %s", s, listed(Formats))
	}
	return f, nil
}

// listed joins names as people do, "a, b or c".
func listed[S ~string](names []S) string {
	var b strings.Builder
	for i, n := range names {
		switch {
		case i > 0 && i == len(names)-1:
			b.WriteString(" or ")
		case i > 0:
			b.WriteString(", ")
		}
		b.WriteString(string(n))
	}
	return b.String()
}

// forPeople reports whether the format is read by people, and so may have titles, footers and other
// text beside the rows.
func (f Format) forPeople() bool { return f == FormatTable || f == FormatVertical }

// look describes the destination of a printer.
type look struct {
	width int // the columns into which a result must fit; 0 for no limit
	style style
	now   func() time.Time
	// terminal is true if the output goes to a terminal, so that no format may let a control
	// character through.
	terminal bool
	// escaper is set if the output goes to a file that the user has named, which a spreadsheet may
	// open. Streams are for programs, and get the exact text.
	escaper *spreadsheet.Escaper
}

// printer prints one result. The caller calls begin once, then row for each row, and then end. It
// need not call end after an error of the printer or of the result. A printer must not keep a row
// or its values after the call.
type printer interface {
	begin(columns []juno.Column) error
	row(values []juno.Value) error
	end() error
	// forPeople reports whether the output is for people, and not for a program.
	forPeople() bool
}

// newPrinter returns a printer for one answer. It may write in small pieces: w is buffered.
func newPrinter(f Format, w io.Writer, l look) printer {
	switch f {
	case FormatCSV:
		return &csvPrinter{w: w, look: l}
	case FormatJSON:
		return &jsonPrinter{w: w}
	case FormatMarkdown:
		return &markdownPrinter{w: w}
	case FormatVertical:
		return &verticalPrinter{w: w, look: l}
	}
	return &tablePrinter{w: w, look: l}
}

// table returns an empty result with the given columns.
func table(names ...string) *juno.FixedRows {
	t := &juno.FixedRows{}
	for _, n := range names {
		t.Shape = append(t.Shape, juno.Column{Name: n})
	}
	return t
}

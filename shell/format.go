package shell

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"juno"
)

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

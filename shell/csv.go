package shell

import (
	"cmp"
	"io"
	"slices"

	"juno"
	"juno/internal/query/csvrow"
)

// AppendCSVHeader appends the record of the columns' names to b, as RFC 4180 with LF at its end.
func AppendCSVHeader(b []byte, columns []juno.Column) []byte {
	return csvrow.AppendHeader(b, columns)
}

// AppendCSV appends the record of a row to b. NULL is an empty field, and an empty text is "".
func AppendCSV(b []byte, values []juno.Value) []byte { return csvrow.Append(b, values) }

// csvLayout has the options of COPY. The zero value is the format csv.
type csvLayout struct {
	headless  bool
	delimiter csvrow.Delimiter // 0: a comma
}

// csvPrinter prints CSV. On a terminal control characters are replaced.
type csvPrinter struct {
	csvLayout
	w    io.Writer
	look look
	line []byte
}

func (c *csvPrinter) forPeople() bool { return false }

func (c *csvPrinter) begin(columns []juno.Column) error {
	c.delimiter = cmp.Or(c.delimiter, csvrow.Comma)
	if c.headless {
		return nil
	}
	columns = slices.Clone(columns)
	for i := range columns {
		columns[i].Name = c.shown(columns[i].Name)
	}
	_, err := c.w.Write(c.delimiter.AppendHeader(nil, columns))
	return err
}

func (c *csvPrinter) row(values []juno.Value) error {
	if c.look.terminal || c.look.escaper != nil {
		values = slices.Clone(values)
		for i, v := range values {
			if v.Kind == juno.Text {
				values[i].Text = c.shown(v.Text)
			} else {
				values[i].Text = clean(v.Text)
			}
		}
	}
	c.line = c.delimiter.Append(c.line[:0], values)
	_, err := c.w.Write(c.line)
	return err
}

func (c *csvPrinter) end() error { return nil }

// shown returns a text as it is safe for a spreadsheet or a terminal.
func (c *csvPrinter) shown(text string) string {
	if c.look.escaper != nil {
		text = c.look.escaper.Text(text)
	}
	if c.look.terminal {
		text = clean(text)
	}
	return text
}

// noteEscaped says how many cells of a result got an apostrophe.
func (s *session) noteEscaped(out *output) {
	if e := out.look.escaper; e != nil && e.Count > 0 {
		s.note("note: " + count(e.Count, "text cell", "text cells") + " that a spreadsheet would " +
			`evaluate got a leading apostrophe; the option RAW of \copy writes the exact text`)
	}
}

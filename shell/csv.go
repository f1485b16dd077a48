package shell

import (
	"io"

	"juno"
	"juno/internal/text/csvrow"
)

// AppendCSVHeader appends the record of the columns' names to b, as RFC 4180 with LF at its end.
func AppendCSVHeader(b []byte, columns []juno.Column) []byte {
	return csvrow.AppendHeader(b, columns)
}

// AppendCSV appends the record of a row to b. NULL is an empty field, and an empty text is "".
func AppendCSV(b []byte, values []juno.Value) []byte { return csvrow.Append(b, values) }

// csvPrinter prints CSV. On a terminal control characters are replaced.
type csvPrinter struct {
	w    io.Writer
	look look
	line []byte
}

func (c *csvPrinter) forPeople() bool { return false }

func (c *csvPrinter) begin(columns []juno.Column) error {
	if c.look.terminal {
		shown := make([]juno.Column, len(columns))
		for i, column := range columns {
			shown[i] = juno.Column{Name: clean(column.Name)}
		}
		columns = shown
	}
	_, err := c.w.Write(AppendCSVHeader(nil, columns))
	return err
}

func (c *csvPrinter) row(values []juno.Value) error {
	if c.look.terminal {
		shown := make([]juno.Value, len(values))
		for i, v := range values {
			shown[i] = v
			shown[i].Text = clean(v.Text)
		}
		values = shown
	}
	c.line = AppendCSV(c.line[:0], values)
	_, err := c.w.Write(c.line)
	return err
}

func (c *csvPrinter) end() error { return nil }

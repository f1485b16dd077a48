package handover

import (
	"bufio"
	"io"
	"strings"

	"juno"
	"juno/internal/query/csvrow"
	"juno/internal/text/spreadsheet"
)

// table writes one CSV file.
type table struct {
	w     *bufio.Writer
	cells []juno.Value
	line  []byte
}

func newTable(w io.Writer, f *file) *table {
	t := &table{w: bufio.NewWriterSize(w, 64<<10)}
	header := make([]juno.Column, len(f.columns))
	for i, c := range f.columns {
		header[i].Name = c.name
	}
	_, _ = t.w.Write(csvrow.AppendHeader(nil, header)) // the writer keeps its error for flush
	return t
}

// add writes a row, with an apostrophe before a text that a spreadsheet would take for a formula.
// So a text that begins with an apostrophe gets a second one: otherwise the accounts "=a" and "'=a"
// would be written alike. This rule is part of the package's format, so it is not the Escaper's.
func (t *table) add(row ...juno.Value) error {
	t.cells = append(t.cells[:0], row...)
	for i := range t.cells {
		c := &t.cells[i]
		if c.Kind != juno.Text {
			continue
		}
		if strings.HasPrefix(c.Text, "'") || spreadsheet.Evaluated(c.Text) {
			c.Text = "'" + c.Text
		}
	}
	t.line = csvrow.Append(t.line[:0], t.cells)
	_, err := t.w.Write(t.line)
	return err
}

func (t *table) flush() error { return t.w.Flush() }

package bookfile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Table is a CSV file with any columns, as SQL's read_csv returns it.
type Table struct {
	Columns []TableColumn
	// Rows has a cell for each column: a text, a number with a decimal point, or a date or time in
	// ISO 8601.
	Rows [][]string
	// Warnings name the lines that are left out, and the cells that made a column text or may be
	// misread.
	Warnings []string
	// Harmless has the warnings that only describe the file, and do not suggest that it is misread.
	Harmless map[string]bool
	// Digest is the SHA-256 of the file's bytes, hexadecimal.
	Digest string
}

// TableColumn is a column of a [Table].
type TableColumn struct {
	Name string // unique, whatever the case of its letters
	Type string // of SQL: text, bigint, numeric, date, timestamp or timestamptz
}

// tableReader reads a Table with the decoder and the column surveys of a File.
type tableReader struct {
	*File
	given   TableOptions
	data    []row // the rows that are not yet known to be a title, the header or a footer
	leftOut []int // the lines below the header that are left out without the option omit
	mixed   []int // the text columns that have mostly numbers
	table   Table
}

// ReadTable reads the bytes of a CSV, TSV or xlsx file. Unlike [Open], it needs no date and no
// amount.
func ReadTable(ctx context.Context, content []byte, o TableOptions) (_ *Table, err error) {
	if err := refuseOtherFormats(content); err != nil {
		return nil, err
	}
	data := io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content)))
	f := &File{options: o.shared, rows: spool{ctx: ctx}, headWidths: map[int]int{}}
	f.options.inSQL, f.workbook = true, isZip(data)
	for r := range f.at {
		f.at[r] = noColumn
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	t := &tableReader{File: f, given: o, table: Table{Harmless: map[string]bool{}}}
	err = inTurn(func() error { return t.readRows(data) }, func() error { return f.hash(data) },
		f.rows.finish, t.load, t.cutTitle, t.cutHeader, t.cutFooter, f.checkStrayQuotes,
		t.checkWideRows, t.cutTotals, t.cutUnits, t.checkShortRows, t.fill, t.checkSheet,
		t.chooseTypes, t.checkTexts)
	if err != nil {
		return nil, err
	}
	t.removeMarks()
	t.table.Warnings, t.table.Digest = f.Notes, f.Digest
	return &t.table, nil
}

// load reads into t.data all rows except a first line such as "sep=;", the fences of Markdown, and
// the rows that the options skip and omit leave out.
func (t *tableReader) load() error {
	for i := range t.rows.count() {
		var r row
		if err := t.rows.read(i, &r); err != nil {
			return err
		}
		declaration := i == 0 && strings.HasPrefix(strings.ToLower(r.raw(0)), "sep=")
		fence := len(r.cells) == 1 && codeFence().MatchString(r.cells[0])
		if !declaration && !fence && !t.given.leavesOut(r.line) {
			t.data = append(t.data, r)
		}
	}
	if len(t.data) == 0 {
		return errEmpty
	}
	return nil
}

// fill copies the cells into the table, and empties those that the option nullstr names. It also
// checks that the columns which the options text and numeric name exist.
func (t *tableReader) fill() error {
	for i := range t.data {
		r := &t.data[i]
		for k, cell := range r.cells {
			if t.given.nulls.has(cell) {
				r.cells[k] = ""
			}
		}
		cells := make([]string, len(t.columns))
		copy(cells, r.cells)
		t.table.Rows = append(t.table.Rows, cells)
	}
	texts := slices.DeleteFunc(slices.Clone(t.given.texts),
		func(name string) bool { return name == allColumns })
	for _, name := range slices.Concat(texts, t.given.numerics) {
		named := func(c TableColumn) bool { return strings.EqualFold(c.Name, name) }
		if !slices.ContainsFunc(t.table.Columns, named) {
			return fmt.Errorf("the option text or numeric names %.60q, which is not a column", name)
		}
	}
	return nil
}

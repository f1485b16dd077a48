package bookfile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"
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
	given TableOptions
	data  []row // the rows that are not yet known to be a title, the header or a footer
	total *row  // the last row, if it is left out as a total
	mixed []int // the text columns that have mostly numbers
	table Table
}

// ReadTable reads the bytes of a CSV, TSV or xlsx file. Unlike [Open], it needs no date and no
// amount.
func ReadTable(ctx context.Context, content []byte, o TableOptions) (_ *Table, err error) {
	if err := refuseOtherFormats(content); err != nil {
		return nil, err
	}
	f := &File{options: o.shared, rows: spool{ctx: ctx}, headWidths: map[int]int{}}
	f.options.inSQL, f.workbook = true, bytes.HasPrefix(content, []byte("PK\x03\x04"))
	defer func() { err = errors.Join(err, f.Close()) }()
	t := &tableReader{File: f, given: o, table: Table{Harmless: map[string]bool{}}}
	data := io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content)))
	for _, step := range []func() error{
		func() error { return t.readRows(data) },
		func() error { return f.hash(data) },
		f.rows.finish, t.load, t.cutTitle, t.cutHeader, t.cutFooter, f.checkStrayQuotes, t.fill,
		t.checkSheet, t.chooseTypes, t.checkTotals, t.noteWarnings,
	} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	t.removeMarks()
	t.table.Warnings, t.table.Digest = f.Notes, f.Digest
	return &t.table, nil
}

// separatorOf returns the separator that gives most rows the same number of cells. The comma comes
// last, because it also stands in names and numbers.
func (t *tableReader) separatorOf(head string) rune {
	if t.given.delimiter != 0 {
		return t.given.delimiter
	}
	if separator, ok := declaredSeparator(head); ok {
		return separator
	}
	best, bestScore := ',', 0
	for _, separator := range "\t;|," {
		in := newCSV(unpadded(strings.NewReader(head), separator), separator, true)
		var widths []int
		for range headRowsMax {
			cells, err := in.Read()
			if err != nil {
				break
			}
			widths = append(widths, len(cells))
		}
		widths = slices.DeleteFunc(widths, func(n int) bool { return n == 1 })
		if _, score := mostCommon(widths); score > bestScore {
			best, bestScore = separator, score
		}
	}
	return best
}

// mostCommon returns the number that occurs most often, the greatest of several, and how often.
func mostCommon(numbers []int) (number, times int) {
	counts := map[int]int{}
	for _, n := range numbers {
		counts[n]++
		if counts[n] > times || counts[n] == times && n > number {
			number, times = n, counts[n]
		}
	}
	return number, times
}

// load reads into t.data all rows except a first line such as "sep=;" and the rows that the options
// skip and omit leave out.
func (t *tableReader) load() error {
	for i := range t.rows.count() {
		var r row
		if err := t.rows.read(i, &r); err != nil {
			return err
		}
		declaration := i == 0 && strings.HasPrefix(strings.ToLower(r.raw(0)), "sep=")
		if !declaration && !t.given.leavesOut(r.line) {
			t.data = append(t.data, r)
		}
	}
	if len(t.data) == 0 {
		return errEmpty
	}
	return nil
}

// cutTitle leaves out the narrow rows above the header.
func (t *tableReader) cutTitle() error {
	if t.given.skip != nil || t.given.headerless() {
		return nil
	}
	var widths []int
	for _, r := range t.data[:min(len(t.data), headRowsMax)] {
		widths = append(widths, len(r.cells))
	}
	// The header is the first row that reaches the most common width among the rows with several
	// cells. That width must occur more than once, unless the row is the last one and has the known
	// names of a header.
	wide := slices.DeleteFunc(slices.Clone(widths), func(n int) bool { return n == 1 })
	usual, times := mostCommon(wide)
	n := slices.IndexFunc(widths, func(width int) bool { return width >= usual })
	if n > 0 && (times > 1 || n == len(widths)-1 && t.headerScore(t.data[n].cells) > 0) {
		t.inform("the lines before the header in line %d are left out", t.data[n].line)
		t.data = t.data[n:]
	}
	return nil
}

// cutHeader takes the header from the rows and names the columns. If the first row looks like data,
// it fails unless the option header is given, so that no data is lost.
func (t *tableReader) cutHeader() error {
	first := &t.data[0]
	width := int(t.widths[first.index])
	t.first = first.index
	if !t.given.headerless() {
		if at := t.dataCell(); at >= 0 && t.given.header == nil {
			return t.fault(first, at, "this looks like data, not like a header: give header => "+
				"false or true, or correct the layout with skip => LINES or delim => ';'")
		}
		t.header, t.first = first.cells, first.index+1
		t.data = slices.DeleteFunc(t.data[1:], func(r row) bool {
			return len(r.cells) > 1 && slices.Equal(r.cells, t.header) // repeated on each page
		})
	}
	// The table is at most as wide as its first row. Columns at the end that have neither a name
	// nor a value are left out.
	used := len(t.header)
	for _, r := range t.data {
		used = max(used, len(r.cells))
	}
	header, taken := row{cells: t.header}, map[string]bool{}
	for i := range min(width, used) {
		base := strings.Join(strings.Fields(header.text(i)), " ")
		if base == "" {
			base = "column" + strconv.Itoa(i+1)
		}
		name := base
		for n := 2; taken[strings.ToLower(name)]; n++ {
			name = base + "_" + strconv.Itoa(n)
		}
		taken[strings.ToLower(name)] = true
		t.columns = append(t.columns, t.nameColumn(base))
		t.table.Columns = append(t.table.Columns, TableColumn{name, typeText})
	}
	return nil
}

// dataCell returns the column of a cell in the first row that is a number, a date, or an id like
// the one below it. It returns -1 if there is none.
func (t *tableReader) dataCell() int {
	// An id is like the one below it if only their digits differ, as in INV-17 and INV-18.
	letters := func(s string) []string { return strings.FieldsFunc(s, unicode.IsDigit) }
	for i, cell := range t.data[0].cells {
		if !strings.ContainsFunc(cell, unicode.IsDigit) {
			continue
		}
		_, isNumber := lexQuantity(cell)
		serial := len(t.data) > 1 && slices.Equal(letters(cell), letters(t.data[1].raw(i)))
		if isNumber || serial || isWrittenDate(cell) {
			return i
		}
	}
	return -1
}

// cutFooter leaves out the rows that the option footer names, or else a total in the last row.
func (t *tableReader) cutFooter() error {
	last := len(t.data) - 1
	switch {
	case t.given.footer != nil:
		t.data = t.data[:max(0, len(t.data)-*t.given.footer)]
	case last > 0 && isTotal(t.data[last].cells):
		t.inform("line %d is left out as a total; footer => 0 keeps it", t.data[last].line)
		t.data, t.total = t.data[:last], &t.data[last]
	// A last row that is shorter than the row before it may be a footer, but is kept.
	case last > 0 && int(t.widths[t.data[last].index]) < len(t.columns) &&
		int(t.widths[t.data[last-1].index]) >= len(t.columns):
		t.note("the last row, in line %d, lacks cells; footer => 1 leaves it out",
			t.data[last].line)
	}
	return nil
}

// isTotal reports whether a row has a label such as Total, and otherwise only amounts.
func isTotal(cells []string) bool {
	labels, amounts := 0, 0
	for _, cell := range cells {
		label := slices.DeleteFunc(words(cell), func(w string) bool { return totalPrefixes[w] })
		_, isNumber := lexQuantity(cell)
		switch {
		case isNumber:
			amounts++
		case len(label) == 1 && totalWords[fold(label[0])]:
			labels++
		case cell != "" && !isKnownUnit(cell):
			return false
		}
	}
	return labels == 1 && amounts > 0
}

// fill copies the cells into the table, and empties those that the option nullstr names. It also
// checks that the columns which the options text and numeric name exist.
func (t *tableReader) fill() error {
	for i := range t.data {
		r := &t.data[i]
		if len(r.cells) > len(t.columns) {
			return t.fault(r, len(r.cells)-1, "the row has %d cells and the first row %d: quote a "+
				"cell that contains the separator %q, or give skip => LINES or another delim",
				len(r.cells), len(t.columns), t.separator)
		}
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

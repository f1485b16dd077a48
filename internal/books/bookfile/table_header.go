package bookfile

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// This file finds the header of a Table, and leaves out what stands around it. A row of data that
// is taken for a title or a header would be lost, so a file with two readings is refused.

// cutTitle leaves out the narrow rows above the header.
func (t *tableReader) cutTitle() error {
	if t.given.skip != nil || t.given.headerless() {
		return nil
	}
	var widths []int
	for _, r := range t.data[:min(len(t.data), headRowsMax)] {
		widths = append(widths, len(r.cells))
	}
	// A summary above the table can have more rows than the table itself. So a wider row after a
	// blank line is the header if it names a date and an amount, and no row above it does.
	isHeader := func(r row) bool { return t.headerScore(r.cells) > 0 }
	n := slices.IndexFunc(t.data[:len(widths)], isHeader)
	if n > 0 && t.followsBlank(n) && widths[n] > slices.Max(widths[:n]) {
		t.cutAbove(n)
		return nil
	}
	// The table begins no later than the first row that reaches the most common width among the
	// rows with several cells. That width must occur more than once, unless the row is the last one
	// and has the known names of a header.
	wide := slices.DeleteFunc(slices.Clone(widths), func(n int) bool { return n == 1 })
	usual, times := mostCommon(wide)
	n = slices.IndexFunc(widths, func(width int) bool { return width >= usual })
	if n <= 0 || times <= 1 && (n < len(widths)-1 || t.headerScore(t.data[n].cells) == 0) {
		return nil
	}
	n, err := t.chooseHeader(n)
	if n > 0 {
		t.cutAbove(n)
	}
	return err
}

func (t *tableReader) cutAbove(header int) {
	t.inform("the lines before the header in line %d are left out", t.data[header].line)
	t.data = t.data[header:]
}

// chooseHeader returns the header, which is the first full row of t.data, or a narrower row above
// it. A header is narrower if its last columns have no names.
func (t *tableReader) chooseHeader(full int) (int, error) {
	narrow, best := 0, -1
	for k, r := range t.data[:full] {
		// One cell can be the header of a list such as "Smith, John" without quotation marks.
		single := t.widths[r.index] == 1 && t.separator == ',' && len(t.data[full].cells) == 2
		score := t.headerEvidence(k)
		if score > best && (len(r.cells) > 1 || single && t.nameColumn(r.raw(0)).role != roleNone) {
			narrow, best = k, score
		}
	}
	score := t.headerEvidence(full)
	switch {
	case best < 0, score > best:
		return full, nil
	// A blank line sets off a title.
	case score == best && t.followsBlank(full) && !t.followsBlank(full+1):
		return full, nil
	// A full row with numbers may be a header with years, so little evidence is not enough then.
	case best > score && (score >= 0 || best > 1):
		return narrow, nil
	}
	r := &t.data[narrow]
	return 0, t.fault(r, noColumn, "this row has fewer cells than line %d: give skip => %d if it "+
		"is the header, or skip => %d if it is a title", t.data[full].line, r.line-1,
		t.data[full].line-1)
}

// headerEvidence counts the signs that row k is a header: the known names of columns, and the texts
// above numbers or dates. It returns -1 if the row looks like data.
func (t *tableReader) headerEvidence(k int) (n int) {
	if t.given.header == nil && t.dataCell(k) >= 0 {
		return -1
	}
	below := t.data[k+1 : min(len(t.data), k+headRowsMax)]
	for i, cell := range t.data[k].cells {
		if t.nameColumn(cell).role != roleNone {
			n++
		}
		next := slices.IndexFunc(below, func(r row) bool { return r.raw(i) != "" })
		if cell != "" && next >= 0 && isValue(below[next].raw(i)) {
			n++
		}
	}
	return n
}

// followsBlank reports whether there is a blank line above row k.
func (t *tableReader) followsBlank(k int) bool {
	return k > 0 && k < len(t.data) && !t.data[k].adjoins(&t.data[k-1])
}

// cellKind says what a cell holds.
type cellKind int

const (
	textCell cellKind = iota // also an empty one
	numberCell
	dateCell
)

func kindOfCell(cell string) cellKind {
	if !strings.ContainsFunc(cell, unicode.IsDigit) {
		return textCell
	}
	if _, ok := lexQuantity(cell); ok {
		return numberCell
	}
	if isWrittenDate(cell) {
		return dateCell
	}
	return textCell
}

// isValue reports whether a cell is a number or a date.
func isValue(cell string) bool { return kindOfCell(cell) != textCell }

// cutHeader takes the header from the rows and names the columns. If the first row looks like data,
// it fails unless the option header is given, so that no data is lost.
func (t *tableReader) cutHeader() error {
	first := &t.data[0]
	width := int(t.widths[first.index])
	t.first = first.index
	if !t.given.headerless() {
		if at := t.dataCell(0); at >= 0 && t.given.header == nil {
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

// dataCell returns the column of a cell in row k that is a number, a date, or an id like the one
// below it. It returns -1 if there is none.
func (t *tableReader) dataCell(k int) int {
	// An id is like the one below it if only their digits differ, as in INV-17 and INV-18.
	letters := func(s string) []string { return strings.FieldsFunc(s, unicode.IsDigit) }
	for i, cell := range t.data[k].cells {
		if !strings.ContainsFunc(cell, unicode.IsDigit) {
			continue
		}
		serial := k+1 < len(t.data) && slices.Equal(letters(cell), letters(t.data[k+1].raw(i)))
		if serial || isValue(cell) {
			return i
		}
	}
	return -1
}

package bookfile

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// A sheet is read like a CSV file of the values that it stores, except that the cells stored as
// numbers or dates are never ambiguous.

// sheetBytesMax bounds the cells of a sheet, which a Table holds in memory.
const sheetBytesMax = 64 << 20

// readRows fills the spool.
func (t *tableReader) readRows(data *io.SectionReader) error {
	if !t.workbook {
		return t.readText(data, t.given.delimiter)
	}
	if err := t.readWorkbook(data); err != nil {
		return err
	}
	if t.rows.flushed > sheetBytesMax {
		return fmt.Errorf("the sheet has more than %d MiB of cells: split it", sheetBytesMax>>20)
	}
	t.widths = slices.Repeat([]uint16{columnsMax}, t.rows.count()) // no row of a sheet lacks cells
	return t.checkFormulas()
}

// tableCell returns a cell of a sheet in the form that a Table needs. Apart from a date that is out
// of range, only a number with a fraction keeps typedMark, which says that its point is the decimal
// mark.
func (w workbook) tableCell(cell string, of *sheetCells, line, column int) string {
	number, typed := strings.CutPrefix(cell, typedMark)
	switch {
	case of.boolean.has(line, column) && cell == "0":
		return "FALSE"
	case of.boolean.has(line, column) && cell == "1":
		return "TRUE"
	case typed && of.dated.has(line, column):
		return serialText(number, w.since1904)
	case strings.Contains(number, "."):
		return cell
	}
	return number
}

// checkSheet warns of merged cells, and refuses a number with more digits than a spreadsheet keeps.
func (t *tableReader) checkSheet() error {
	if !t.workbook || len(t.data) == 0 {
		return nil
	}
	first, last := t.data[0].line, t.data[len(t.data)-1].line
	if i := slices.IndexFunc(t.cells.merges, func(m merge) bool {
		return int(m.bottom) >= first && int(m.top) <= last
	}); i >= 0 {
		m := t.cells.merges[i]
		t.note("cell %s is merged with others, which do not get its value",
			cellName(int(m.top), int(m.left)))
	}
	for i, c := range t.table.Columns {
		k := slices.IndexFunc(t.data, func(r row) bool {
			return t.cells.numeric.has(r.line, i) && allDigits(r.raw(i)) &&
				len(r.raw(i)) > shownDigits
		})
		if k >= 0 && !t.given.isText(c.Name) && !t.given.numerics.has(c.Name) {
			return t.fault(&t.data[k], i, "a spreadsheet keeps only the first %d digits of a "+
				"number: store it as text, or accept it with text => '%s' or numeric => '%[2]s'",
				shownDigits, c.Name)
		}
	}
	return nil
}

// nearShorter matches a decimal that is very near a shorter one.
var nearShorter = lazy.Regexp(`\.\d*(0{4}|9{4})\d+$`)

// hasFloatError reports whether a number is very near a shorter decimal, and longer than a person
// would type it: it has all 15 digits of a spreadsheet, or more places than an amount of bitcoin.
func hasFloatError(number string) bool {
	const typedPlacesMax = 8
	_, fraction, _ := strings.Cut(number, ".")
	long := len(fraction) > typedPlacesMax || wholeDigits(number)+len(fraction) >= shownDigits
	return long && nearShorter().MatchString(number)
}

// noteSheetNumbers warns of a numeric column whose values may differ from what a spreadsheet shows.
func (t *tableReader) noteSheetNumbers(i int) {
	name := t.table.Columns[i].Name
	if t.given.numerics.has(name) {
		return
	}
	if k := slices.IndexFunc(t.data, func(r row) bool {
		return t.cells.numeric.has(r.line, i) && hasFloatError(r.text(i))
	}); k >= 0 {
		t.note("column %s has numbers such as %s, which may have a floating-point error: use "+
			"round(x, 2) for cents; numeric => '%s' confirms them", t.columnName(i),
			t.data[k].text(i), name)
	}
	// Digits that the sheet stores as text may be ids, unless the header names money or a document.
	if k := slices.IndexFunc(t.data, func(r row) bool {
		return !t.cells.numeric.has(r.line, i) && !isBlank(r.raw(i))
	}); k >= 0 && !t.holdsMoney(i) && !t.namesDocument(i) {
		t.note("column %s has text cells such as %q, and is read as numbers: give text => '%s', "+
			"or confirm it with numeric => '%[3]s'", t.columnName(i), t.data[k].text(i), name)
	}
}

// checkFormulas refuses a formula without a result, which would be read as NULL.
func (t *tableReader) checkFormulas() error {
	for line := 1; line <= len(t.cells.uncomputed); line++ {
		for i := range columnsMax {
			if t.cells.uncomputed.has(line, i) && !t.given.leavesOut(line) {
				return fmt.Errorf("cell %s has a formula without a stored result: recalculate and "+
					"save the workbook in a spreadsheet program, or give omit => %d",
					cellName(line, i), line)
			}
		}
	}
	return nil
}

// removeMarks leaves no typedMark in the columns that have stayed text.
func (t *tableReader) removeMarks() {
	for _, cells := range t.table.Rows {
		for i := range cells {
			cells[i] = strings.TrimPrefix(cells[i], typedMark)
		}
	}
}

package bookfile

import (
	"slices"
	"strings"
)

// SQL reads every text with a decimal point. So the numbers of a Table are written with one, and a
// column that must stay as it is gets a warning if SQL would misread it.

// ownMark returns the decimal mark that the cells of a column show, if they show exactly one.
func (c *numberColumn) ownMark() (mark int, known bool) {
	if c.only[comma] > 0 {
		return comma, c.only[point] == 0
	}
	return point, c.only[point] > 0
}

// fileMark returns the decimal mark of the option decimal, or else the mark on which the numeric
// columns agree. A point counts only in a money column or in a file separated by commas, since 1.1
// may number a section.
func (t *tableReader) fileMark() (mark int, known bool) {
	if t.options.decimal != "" {
		return strings.Index(markBytes, t.options.decimal), true
	}
	var all numberColumn
	for i, c := range t.table.Columns {
		mark, known := t.columns[i].numbers.ownMark()
		if known && c.Type == typeNumeric &&
			(mark == comma || t.holdsMoney(i) || t.separator == ',') {
			all.only[mark]++
		}
	}
	return all.ownMark()
}

// decideMark chooses the decimal mark of column i. It warns if the column is ambiguous and takes
// the mark of the other columns.
func (t *tableReader) decideMark(i int) error {
	c := &t.columns[i].numbers
	mark, known := t.fileMark()
	if known && t.options.decimal == "" && c.ambiguous != nil && c.only == [marks]int{} {
		c.mark = mark
		t.note("column %s has two readings, and gets the decimal mark of the other columns; "+
			"decimal => '%c' confirms it", t.columnName(i), markBytes[mark])
		return nil
	}
	// decideNumbers works on the columns in t.money, so this column is decided by itself.
	t.money = []int{i}
	return t.decideNumbers()
}

// convertNumbers rewrites the cells of a numeric column as plain numbers with a decimal point.
func (t *tableReader) convertNumbers(i int) error {
	if err := t.decideMark(i); err != nil {
		return err
	}
	t.clearBlanks(i)
	for k, cells := range t.table.Rows {
		a, err := t.amountAt(&t.data[k], i, i)
		if err != nil {
			return err
		}
		if a.present {
			cells[i] = a.String()
		}
	}
	return nil
}

// protectText keeps SQL from misreading the numbers in a text column. In a column of mostly
// numbers, it rewrites them with a decimal point, and fails if their mark is ambiguous. Any other
// column holds texts or ids, which stay as they are. It warns of the first that SQL may misread.
func (t *tableReader) protectText(i int) error {
	if slices.Contains(t.mixed, i) {
		if err := t.decideMark(i); err != nil {
			return t.orKeepText(i, err)
		}
		mark := t.columns[i].numbers.mark
		for _, cells := range t.table.Rows {
			if n, misread := misreadBySQL(cells[i], mark); misread {
				if a, ok := n.value(mark); ok {
					cells[i] = a.String()
				}
			}
		}
		return nil
	}
	mark, known := t.fileMark()
	for k, cells := range t.table.Rows {
		_, withPoint := misreadBySQL(cells[i], point)
		_, withComma := misreadBySQL(cells[i], comma)
		if withPoint || withComma && (!known || mark == comma) {
			t.note("%v", t.fault(&t.data[k], i, "the column is text, which SQL would misread as "+
				"a number; to calculate with it, give numeric => '%s'", t.table.Columns[i].Name))
			break
		}
	}
	return nil
}

// misreadBySQL reports whether a cell, read with the given decimal mark, is a bare number with a
// comma, or with a point that separates thousands. SQL would take 1.234,50 for another number. It
// also returns the number.
func misreadBySQL(cell string, mark int) (numberText, bool) {
	if !strings.Contains(cell, ",") && (mark == point || !strings.Contains(cell, ".")) {
		return numberText{}, false
	}
	n, ok := lexQuantity(cell)
	return n, ok && !n.typed && n.fits(mark) && n.unit == "" && n.side == noSide
}

package bookfile

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// sheetCells is what a sheet says about its cells besides their values.
type sheetCells struct {
	numeric, boolean, failed cellSet // by the type of the value; failed is an error such as #N/A
	uncomputed               cellSet // formulas without a stored result
	dated                    cellSet // numbers in one of the scan's dateStyles
	merges                   []merge
}

// cellSet is a set of cells. It has the columns of each line, from line 1 up to the last line to
// which a member was added.
type cellSet []columnSet

func (s cellSet) has(line, column int) bool {
	return line <= len(s) && column >= 0 && s[line-1].has(column)
}

func (s *cellSet) add(line, column int) {
	for len(*s) < line {
		*s = append(*s, columnSet{})
	}
	(*s)[line-1].add(column)
}

func (s cellSet) remove(line, column int) { s[line-1][column/64] &^= 1 << (column % 64) }

// merge is a range of merged cells, including bottom and right. Lines count from 1 and columns from
// 0. A spreadsheet shows only the first cell of the range.
type merge struct{ top, bottom, left, right int32 }

// shown is a merge with the value of its first cell.
type shown struct {
	merge
	value string
}

// adviceMisread is appended to the error for a cell that release eb8a9c4 reads as another value.
// The corrected row has another content, so an import cannot always tell that the ledger has it
// already.
const adviceMisread = "; if release 0.3.0 imported the file, first reverse what it posted for " +
	"such rows"

// cellCheck is the state of checkCells, which walks down the lines of a sheet.
type cellCheck struct {
	*File
	waiting []merge           // the merges that begin further down, sorted by their first line
	over    [columnsMax]shown // the merge that began last in each column
	used    []int             // the columns to check
}

// checkCells refuses a workbook if a cell that the table uses does not store what a spreadsheet
// shows in its place. Examples are a merged cell, a formula without a stored result and an error
// such as #N/A. Such a cell would be read as empty, or as another value.
func (f *File) checkCells() error {
	if !f.workbook {
		return nil
	}
	c := &cellCheck{File: f, waiting: f.cells.merges}
	slices.SortFunc(c.waiting, func(a, b merge) int { return cmp.Compare(a.top, b.top) })
	for i := range f.columns {
		if f.columns[i].role != roleNone || f.mayBeDirection(i) {
			c.used = append(c.used, i)
		}
	}
	line := 0
	err := f.rows.each(0, func(r *row) error {
		above := line
		line = r.line
		return cmp.Or(c.checkBlank(above+1, r.line, r.index), c.checkLine(r, f.kinds[r.index]))
	})
	return cmp.Or(err, c.checkBlank(line+1, len(f.cells.uncomputed)+1, f.rows.count()))
}

// mayBeDirection reports whether findDirection might choose column i if it had a value in every
// row.
func (f *File) mayBeDirection(i int) bool {
	c, main := &f.columns[i], f.at[f.mainAmount()]
	return !c.given && c.values.sides[noSide] == 0 && c.values.sides[debitSide] > 0 &&
		!f.has(roleDirection) && !f.has(roleDebit) && main != noColumn &&
		!f.columns[main].numbers.signed()
}

// checkBlank checks the lines from lo up to but not including hi, which have no values and so are
// not in the spool. They may still have formulas without results. index is the spool's next row.
func (c *cellCheck) checkBlank(lo, hi, index int) error {
	if c.header != nil && index < c.first {
		return nil
	}
	for line := lo; line < min(hi, len(c.cells.uncomputed)+1); line++ {
		if err := c.checkOther(&row{line: line}); err != nil {
			return err
		}
	}
	return nil
}

// checkLine checks a row of the spool according to its kind. Titles above the header and skipped
// rows need no check.
func (c *cellCheck) checkLine(r *row, kind rowKind) error {
	c.enterMerges(r)
	switch {
	case c.header != nil && r.index == c.first-1:
		return c.checkHeader(r)
	case c.header != nil && r.index < c.first, kind == skippedRow:
		return nil
	case kind == dataRow:
		return c.checkData(r)
	case labelKind(r.cells) != dataRow || strings.HasSuffix(r.raw(c.at[roleDate]), ":"):
		return nil // a total, a balance or a remark, which is not posted
	case kind == totalRow && c.covers(r, c.at[roleDate]) != nil:
		return c.checkData(r) // it is taken for a total only because its date is merged
	}
	return c.checkOther(r)
}

// enterMerges notes the merges that begin in a row or above it.
func (c *cellCheck) enterMerges(r *row) {
	for ; len(c.waiting) > 0 && int(c.waiting[0].top) <= r.line; c.waiting = c.waiting[1:] {
		s := shown{merge: c.waiting[0]}
		if int(s.top) == r.line {
			s.value = strings.Clone(r.raw(int(s.left)))
		}
		for i := s.left; i <= min(s.right, columnsMax-1); i++ {
			c.over[i] = s
		}
	}
}

// covers returns the merge that hides a cell, or nil.
func (c *cellCheck) covers(r *row, column int) *shown {
	if column == noColumn {
		return nil
	}
	s := &c.over[column]
	if r.line > int(s.bottom) || r.line == int(s.top) && column == int(s.left) {
		return nil
	}
	return s
}

// checkHeader refuses a header cell whose formula has no stored result, because the unknown name
// could belong to a column that matters, such as the fee. Names do not matter if --columns lists
// the columns in order.
func (c *cellCheck) checkHeader(r *row) error {
	for i := range columnsMax {
		if c.cells.uncomputed.has(r.line, i) && !c.options.positional() {
			return c.refuseUncomputed(r, i)
		}
	}
	return nil
}

// checkData checks the used cells of a row that is posted.
func (c *cellCheck) checkData(r *row) error {
	for _, i := range c.used {
		of, name := c.columns[i].role, func() string { return cellName(r.line, i) }
		switch s := c.covers(r, i); {
		case s != nil && !c.readsAsShown(r, i, s):
			return c.fault(r, i, "cell %s is merged into %s: unmerge the cells, and give each its "+
				"own value"+adviceMisread, name(), cellName(int(s.top), int(s.left)))
		// An unknown balance is tolerated, because a balance mainly checks the rows. But with a fee
		// column it also decides whether the amounts include the fee.
		case c.cells.uncomputed.has(r.line, i) && (of != roleBalance || c.has(roleFee)):
			return c.refuseUncomputed(r, i)
		case c.cells.failed.has(r.line, i) && !c.describes(i):
			return c.fault(r, i, "cell %s holds an error, not a value", name())
		case c.cells.boolean.has(r.line, i) && isMoney(of):
			return c.fault(r, i, "cell %s holds TRUE or FALSE, not an amount"+adviceMisread, name())
		case c.mayLackDigits(r, i):
			return c.fault(r, i, "cell %s "+causeLongNumber, name())
		}
	}
	return nil
}

// mayLackDigits reports whether a cell has a number of more than 15 digits that may not be the one
// that was typed: a spreadsheet keeps 15 digits, and fills up with zeros.
func (f *File) mayLackDigits(r *row, column int) bool {
	const fewDigits = 10 // with at most 10 significant digits, five more zeros are hardly chance
	significant := len(strings.Trim(strings.Replace(r.text(column), ".", "", 1), "-0"))
	switch of := f.columns[column].role; {
	// A large amount that only ends in zeros is accepted, because an export writes a round amount
	// as a number.
	case isMoney(of):
		return strings.HasPrefix(r.raw(column), typedMark) && significant > shownDigits
	case !isLongNumber(r.raw(column)), of == roleDate, of == roleEntry:
		return false // the ledger keeps neither the time of a date nor the number of an entry
	case f.describes(column):
		return significant > fewDigits
	}
	return true // ids often differ only in their last digits, after many zeros
}

// describes reports whether column i has a role that describes an entry: a text, a type, a code, or
// a reference that does not serve as the id.
func (f *File) describes(i int) bool {
	of := f.columns[i].role
	return of >= rolePayee || of == roleType || of == roleCode ||
		of == roleReference && i != f.idColumn()
}

func isMoney(of role) bool { return of >= roleAmount && of <= roleBalance }

// readsAsShown reports whether cell i of r, which the merge s hides, may be read as it is stored.
// That is so if the entry comes out as a person would read the sheet.
func (c *cellCheck) readsAsShown(r *row, i int, s *shown) bool {
	of, cell, left := c.columns[i].role, r.raw(i), int(s.left)
	switch {
	// The hidden cell repeats the value that is shown. That is harmless, unless the value is
	// unknown, or is an amount, which would count twice.
	case cell == s.value:
		return !c.cells.uncomputed.has(int(s.top), left) && (!isMoney(of) || isBlank(cell))
	// The hidden cell has a value that nobody sees.
	case cell != "":
		return false
	// The cell is empty, and is merged with one on its left. Between text columns that loses
	// nothing, because the texts of a row are joined.
	case int(s.top) == r.line:
		return of >= rolePayee && c.columns[left].role >= rolePayee
	// The cell is empty, and the merge begins in an earlier row. Only a journal takes values from
	// an earlier row. The shape may still be unset if the survey failed.
	case c.Shape != Journal && (c.Shape != "" || !c.has(roleAccount)):
		return false
	case of == roleCurrency: // a row without a date has the currency of the row with the date
		date := c.covers(r, c.at[roleDate])
		return date != nil && date.top == s.top
	}
	// What describes an entry of a journal is read from its first row.
	return of == roleDate || of >= roleType && of <= roleCode || of >= rolePayee
}

// checkOther checks a row that is not posted, but might be if its formulas had results. It refuses
// the row if a value is unknown and the row could be data: it has, or may have, both an amount and
// a used cell that is not in a money column or the currency column.
func (c *cellCheck) checkOther(r *row) error {
	date := c.at[roleDate]
	unknown, money, other := noColumn, false, false
	for _, i := range c.used {
		of := c.columns[i].role
		// An error such as #N/A counts as an unknown value only if the row's date is an error too.
		lacks := c.cells.uncomputed.has(r.line, i) ||
			c.cells.failed.has(r.line, i) && c.cells.failed.has(r.line, date)
		if lacks && of != roleBalance && unknown == noColumn {
			unknown = i
		}
		switch {
		case of == roleBalance || of == roleCurrency:
		case isMoney(of):
			money = money || lacks || strings.ContainsAny(r.raw(i), "0123456789")
		default:
			other = other || lacks || r.raw(i) != ""
		}
	}
	switch {
	case unknown == noColumn || !money || !other:
		return nil
	case c.cells.failed.has(r.line, unknown):
		return c.fault(r, unknown, "cell %s holds an error, not a value", cellName(r.line, unknown))
	}
	return c.refuseUncomputed(r, unknown)
}

func (c *cellCheck) refuseUncomputed(r *row, column int) error {
	return c.fault(r, column, "cell %s has a formula without a stored result: recalculate and "+
		"save the workbook in a spreadsheet program"+adviceMisread, cellName(r.line, column))
}

// cellName returns a name such as B7.
func cellName(line, column int) string {
	name, _ := excelize.CoordinatesToCellName(column+1, line) // both are within a sheet
	return name
}

// parseRange reads a range such as B7:C9.
func parseRange(ref string) (merge, error) {
	first, last, _ := strings.Cut(ref, ":")
	left, top, err := excelize.CellNameToCoordinates(first)
	right, bottom, lastErr := excelize.CellNameToCoordinates(cmp.Or(last, first))
	return merge{
		int32(min(top, bottom)), int32(max(top, bottom)),
		int32(min(left, right) - 1), int32(max(left, right) - 1),
	}, errors.Join(err, lastErr)
}

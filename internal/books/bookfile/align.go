package bookfile

import (
	"cmp"
	"errors"
	"slices"
	"strings"
)

// Some text files are not quite one table. They have sections with a header and columns of their
// own, or a row ends with one cell for each line of its text. This file rewrites such rows to fit
// the table's header.

// section describes the rows below a header that differs from the table's.
type section struct {
	columns []int // for each column of the section, the table's column that gets its cells
	dated   bool  // one of them is the date column
}

// alignRows rewrites the spool of a text file if it has sections with other columns, or rows whose
// last text goes on in further cells.
func (f *File) alignRows() error {
	// Only a CSV or TSV file with a header is aligned. If it has stray quotation marks, the
	// boundaries of its cells are too uncertain.
	if f.separator == 0 || f.header == nil || f.strayQuotes {
		return nil
	}
	// sections has an element for the index of each header row; it is nil if the rows below fit the
	// table as they are. shifted says that some section does not fit. further holds the rows with
	// cells that continue their last text.
	sections, width := map[int]*section{}, len(f.columns)
	further, shifted := map[int]bool{}, false
	err := f.rows.each(0, func(r *row) error {
		switch i := r.index; {
		case slices.Equal(r.cells, f.header):
			sections[i] = nil
		case f.isOtherHeader(r):
			sections[i] = f.sectionOf(r)
			shifted = shifted || sections[i] != nil
		case i >= f.first && len(r.cells) > width && f.hasFurtherTexts(r):
			further[i] = true
		}
		return nil
	})
	if err != nil || !shifted && len(further) == 0 {
		return err
	}
	// A last row that is merely shorter than an overlong row before it was not cut off.
	f.lastRowCut = f.lastRowCut && int(f.widths[len(f.widths)-1]) < width
	// current is the section of the row, or nil if the row has the table's columns. A section's
	// header is replaced by the table's, and a section above that header moves the start of the
	// table.
	var current *section
	return f.rewriteRows(func(r *row) ([]string, error) {
		switch next, isHeader := sections[r.index]; {
		case isHeader:
			current, f.first = next, min(f.first, r.index+1)
			f.widths[r.index] = uint16(len(f.columns))
			return slices.Clone(f.header), nil
		case current != nil:
			return f.align(r, current)
		case further[r.index]:
			texts := slices.DeleteFunc(r.cells[width-1:], func(s string) bool { return s == "" })
			r.cells = append(r.cells[:width-1], strings.Join(texts, " "))
		}
		// Empty cells at the end of the other rows must not look like an excess to checkWidths.
		if len(further) > 0 && len(r.cells) <= width {
			f.widths[r.index] = min(f.widths[r.index], uint16(width))
		}
		return r.cells, nil
	})
}

// rewriteRows replaces the cells of each row with the result of cellsOf. The result must not be all
// blank: the spool would drop the row, and the rows after it would change their indexes.
func (f *File) rewriteRows(cellsOf func(*row) ([]string, error)) (err error) {
	old := f.rows
	defer func() { err = errors.Join(err, old.reset()) }()
	f.rows = spool{ctx: old.ctx}
	err = old.each(0, func(r *row) error {
		cells, err := cellsOf(r)
		if err != nil {
			return err
		}
		return f.rows.add(r.line, cells)
	})
	return cmp.Or(err, f.rows.finish())
}

func (f *File) columnNamed(name string) int {
	return slices.IndexFunc(f.columns, func(c column) bool { return sameName(c.name, name) })
}

// isOtherHeader reports whether r is the header of a section. Such a header has at least three
// cells, and no digit. It shares at least three names with the table's header, one of them a money
// column's. Within the table, it is also enough that it names a date and an amount. Above the
// table, one of the shared names must be a text column's, which tells it from the heading of a
// summary of debits and credits.
func (f *File) isOtherHeader(r *row) bool {
	const namesMin = 3
	if len(r.cells) < namesMin || !isUnitsRow(r) || f.options.positional() {
		return false
	}
	shared, money, described := 0, false, false
	for _, name := range r.cells {
		if at := f.columnNamed(name); at >= 0 && name != "" {
			shared, money = shared+1, money || slices.Contains(f.money, at)
			described = described || f.columns[at].role >= rolePayee
		}
	}
	if r.index < f.first {
		return shared >= namesMin && money && described
	}
	return shared >= namesMin && money || f.headerScore(r.cells) > 0
}

// sectionOf maps the columns of a section's header to the table's columns, by name, by role, or
// else by position if the two headers are equally wide. A column that matches none is added to the
// table as an ignored column. The result is nil if the section is within the table and every column
// keeps its place, or if the table would exceed columnsMax.
func (f *File) sectionOf(header *row) *section {
	// A section above the table's header is always rewritten, so that its rows become data.
	s, moved := new(section), header.index < f.first
	for _, name := range header.cells {
		at := f.columnNamed(name)
		if name == "" || slices.Contains(s.columns, at) {
			at = noColumn
		}
		s.columns = append(s.columns, at)
	}
	// free reports whether a column of the table exists, and has no column of the section yet.
	free := func(at int) bool { return at != noColumn && !slices.Contains(s.columns, at) }
	for i, name := range header.cells {
		switch c := f.nameColumn(name); {
		case s.columns[i] != noColumn:
		case c.role != roleNone && free(f.at[c.role]):
			s.columns[i] = f.at[c.role]
		// A section of the same width may just use another name for the column in this position.
		case len(header.cells) == len(f.header) && free(i) && !isMoney(c.role):
			s.columns[i] = i
		case len(f.columns) == columnsMax:
			return nil
		default:
			c.meaning = meaning{}
			s.columns[i], f.columns = len(f.columns), append(f.columns, c)
		}
		moved = moved || s.columns[i] != i || i >= len(f.header)
	}
	if !moved {
		return nil
	}
	if len(f.Notes) < notesMax {
		f.note("line %d begins a section with other columns, whose rows are posted too",
			header.line)
	}
	s.dated = slices.Contains(s.columns, f.at[roleDate])
	return s
}

// align returns the cells of a section's row in the order of the table's columns.
func (f *File) align(r *row, s *section) ([]string, error) {
	if len(r.cells) > len(s.columns) {
		return nil, f.fault(r, noColumn, "the row has %d cells and the header of its section %d: "+
			"a cell that contains the separator needs quotation marks", len(r.cells),
			len(s.columns))
	}
	cells := make([]string, len(f.columns))
	for i, cell := range r.cells {
		cells[s.columns[i]] = cell
	}
	// If the section's header names no date column, the row's first date is used.
	if at := slices.IndexFunc(r.cells, isWrittenDate); at >= 0 && !s.dated {
		cells[f.at[roleDate]] = r.cells[at]
	}
	f.widths[r.index] = uint16(min(len(f.header), len(s.columns)))
	return cells, nil
}

// mayHaveFurtherTexts reports whether the cells of r beyond the header's width can continue the
// text of the last column. That column must have a name, and a text role or no role. They also
// cannot if a comma may have split an amount into two cells, as in 12,50, or if the file has stray
// quotation marks.
func (f *File) mayHaveFurtherTexts(r *row) bool {
	last := &f.columns[len(f.columns)-1]
	return last.name != "" && (last.role == roleNone || last.role >= rolePayee) && !f.strayQuotes &&
		!slices.ContainsFunc(f.money, func(i int) bool {
			next := r.raw(i + 1)
			return f.separator == ',' && next != "" && isDigit(next[0]) &&
				!strings.Contains(r.raw(i), ".")
		})
}

// hasFurtherTexts reports whether the cells of r beyond the header's width do continue the text of
// the last column. mayHaveFurtherTexts must allow it. If --columns gives that column a role, it
// must be a text role. Otherwise no other reading may be likely: the separator is not a comma, no
// earlier column can hold free text, and no cell from the last column on looks like a date or an
// amount.
func (f *File) hasFurtherTexts(r *row) bool {
	last := len(f.columns) - 1
	if len(r.cells) <= len(f.columns) || !f.mayHaveFurtherTexts(r) {
		return false
	}
	if c := &f.columns[last]; c.given {
		return c.role >= rolePayee
	}
	// A separator inside an earlier text would have shifted the cells, and would explain the excess
	// as well. The roles from roleType on hold free text.
	mayShift := func(c column) bool { return c.role == roleNone || c.role >= roleType }
	isValue := func(cell string) bool {
		_, isNumber := lexMoney(cell)
		return isNumber && !allDigits(cell) || isWrittenDate(cell)
	}
	return f.separator != ',' && !slices.ContainsFunc(f.columns[:last], mayShift) &&
		!slices.ContainsFunc(r.cells[last:], isValue)
}

// furtherTextsHint returns the advice to append to the error for a row with too many cells, or "".
func (f *File) furtherTextsHint(r *row) string {
	if !f.mayHaveFurtherTexts(r) {
		return ""
	}
	last := len(f.columns) - 1
	return "; if the further cells continue the last column, give " +
		f.roleFlag(last, max(f.columns[last].role, roleMemo))
}

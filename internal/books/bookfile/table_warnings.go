package bookfile

import (
	"regexp"
	"slices"
	"strings"
)

// This file finds tables that are valid and are read as they are, but over which a sum or a join
// probably does not give what the user wants. Each finding is a warning.

var (
	// roundedID matches a long id after a spreadsheet has taken it for a number.
	roundedID = regexp.MustCompile(`^\d[.,]\d+E\+\d\d$`)
	// eastAsianDate matches a date with the Chinese, Japanese or Korean words for year and month.
	eastAsianDate = regexp.MustCompile(`\d ?[年년] ?\d\d? ?[月월]`)
	// sideMarks are the values of a column that says whether an amount is a debit or a credit.
	sideMarks = [][]string{
		{"s", "h"},
		{"d", "c"},
		{"dr", "cr"},
		{"debit", "credit"},
		{"soll", "haben"},
		{"af", "bij"},
		{"d", "h"},
		{"dbit", "crdt"},
		{"+", "-"},
	}
)

// inform adds a harmless warning; see Table.Harmless.
func (t *tableReader) inform(format string, args ...any) {
	t.note(format, args...)
	t.table.Harmless[t.Notes[len(t.Notes)-1]] = true
}

func (t *tableReader) noteWarnings() error {
	t.noteBrokenRows()
	for i, c := range t.table.Columns {
		if c.Type == typeText && !t.given.texts.has(c.Name) {
			t.noteSuspectText(i)
		}
		if c.Type == typeNumeric && t.workbook {
			t.noteSheetNumbers(i)
		}
	}
	return nil
}

// noteBrokenRows warns of a row whose cells may have shifted, and of rows that a quotation mark has
// joined. A last row that lacks cells is left to cutFooter.
func (t *tableReader) noteBrokenRows() {
	short := slices.IndexFunc(t.data[:max(len(t.data)-1, 0)], func(r row) bool {
		return int(t.widths[r.index]) < len(t.columns)
	})
	if short >= 0 {
		t.note("line %d has fewer cells than the header, so its last columns are NULL",
			t.data[short].line)
	}
	// A cell that begins with the separator and spans lines is what the reader makes of a cell that
	// is a lone quotation mark.
	joins := func(cell string) bool {
		return strings.Contains(cell, "\n") && strings.HasPrefix(cell, string(t.separator))
	}
	joined := slices.IndexFunc(t.data, func(r row) bool {
		return slices.ContainsFunc(r.cells, joins)
	})
	if joined >= 0 {
		t.note("a quotation mark in line %d joins it with the next line; remove it if those are "+
			"separate rows", t.data[joined].line)
	}
}

// noteSuspectText warns of a text column whose cells will probably not compare or add up as the
// user expects.
func (t *tableReader) noteSuspectText(i int) {
	// marksSides reports whether the column has both values of a pair in sideMarks, and no others.
	marksSides := func(marks []string) bool {
		is := func(mark string) func(string) bool {
			return func(cell string) bool { return strings.EqualFold(cell, mark) }
		}
		other := func(cell string) bool { return !slices.ContainsFunc(marks, is(cell)) }
		return !t.hasCell(i, other) && t.hasCell(i, is(marks[0])) && t.hasCell(i, is(marks[1]))
	}
	switch name := t.columnName(i); {
	case t.hasCell(i, roundedID.MatchString):
		t.note("column %s has ids such as 1.2E+15, whose digits a spreadsheet has lost", name)
	case t.hasCell(i, func(cell string) bool { return cell[0] == '\'' && allDigits(cell[1:]) }):
		t.note("column %s has numbers that begin with an apostrophe, which spreadsheets hide; "+
			"ltrim(x, '''') removes it", name)
	case t.hasCell(i, eastAsianDate.MatchString):
		t.note("column %s has dates in an unknown form, and compares as text", name)
	case slices.ContainsFunc(sideMarks, marksSides):
		t.inform("column %s seems to mark debits and credits: group sums by it", name)
	}
}

package bookfile

import (
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// This file finds the text columns over which a comparison or a join would not give what the user
// wants. It refuses those that have lost digits or would compare wrongly, and warns of the others.

var (
	// roundedID matches a long id after a spreadsheet has taken it for a number.
	roundedID = lazy.Regexp(`^\d[.,]\d+E\+\d\d$`)
	// eastAsianDate matches a date with the Chinese, Japanese or Korean words for year and month.
	eastAsianDate = lazy.Regexp(`^\d+ ?[年년] ?\d\d? ?[月월] ?\d\d? ?[日일]$`)
	// dayAndMonth matches the beginning of a date such as 25.01. or 1/25.
	dayAndMonth = lazy.Regexp(`^\d\d?[./]\d\d?\b`)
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

func (t *tableReader) checkTexts() error {
	for i, c := range t.table.Columns {
		if c.Type == typeText && !t.given.isText(c.Name) {
			if err := t.refuseSuspectText(i); err != nil {
				return err
			}
			t.noteSuspectText(i)
		}
		if c.Type == typeNumeric && t.workbook {
			t.noteSheetNumbers(i)
		}
	}
	return nil
}

// refuseSuspectText refuses a text column with an id that a spreadsheet has rounded, or with a date
// that could not be rewritten.
func (t *tableReader) refuseSuspectText(i int) error {
	named := t.columns[i].role == roleDate
	for k, cells := range t.table.Rows {
		cause := ""
		switch cell := cells[i]; {
		case len(cell) > 40:
		case strings.Contains(cell, "E+") && roundedID().MatchString(cell):
			cause = "a spreadsheet has lost the digits of this id: export the column as text"
		case named && hasDayAndMonth(cell),
			!isASCII(cell) && eastAsianDate().MatchString(cell):
			cause = "the date has an unknown form, and would compare as a text: write it as " +
				"2026-01-25"
		}
		if cause != "" {
			return t.fault(&t.data[k], i, "%s, or give text => '%s' to keep it as it is", cause,
				t.table.Columns[i].Name)
		}
	}
	return nil
}

// hasDayAndMonth reports whether a text is a date such as 25.01. or Jan 25. Such texts do not sort
// by date.
func hasDayAndMonth(cell string) bool {
	all := words(cell)
	return dayAndMonth().MatchString(cell) ||
		slices.ContainsFunc(all, func(w string) bool { return months()[fold(w)] > 0 }) &&
			slices.ContainsFunc(all, func(w string) bool { return allDigits(w) && len(w) <= 2 })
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
	case t.hasCell(i, func(cell string) bool { return cell[0] == '\'' && allDigits(cell[1:]) }):
		t.note("column %s has numbers that begin with an apostrophe, which spreadsheets hide; "+
			"ltrim(x, '''') removes it", name)
	case slices.ContainsFunc(sideMarks, marksSides):
		t.inform("column %s seems to mark debits and credits: group sums by it", name)
	}
}

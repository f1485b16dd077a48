package bookfile

import (
	"cmp"
	"slices"
)

// A row's date is a part of its identity. So if a new layout dates a payment by its booking, and
// the earlier one by the purchase, a row that both files have looks like two payments.

// dateName returns the folded name of the date column among some roles (Reading.Roles), or "".
func dateName(roles map[string]string) string {
	for name, role := range roles {
		if role == roleNames[roleDate] {
			return name
		}
	}
	return ""
}

// dateColumns returns the date column, and then the other columns that are named like a date.
func (f *File) dateColumns() []int {
	all := []int{f.at[roleDate]}
	for i, c := range f.columns {
		if c.named.role == roleDate && i != all[0] {
			all = append(all, i)
		}
	}
	return all
}

// Redated returns the statement, or its first part, whose date column may be another than in an
// earlier reading. That reading is empty if its import has stored none. The result is nil if the
// layout or the column's name is the same, or if the user has chosen among several date columns.
func (f *File) Redated(earlier Reading) *File {
	for _, p := range f.parts {
		if p.Redated(earlier) != nil {
			return p.File
		}
	}
	if f.parts != nil || f.Shape != Statement || f.layout == earlier.Layout ||
		earlier.Layout != "" && dateName(f.roles) == dateName(earlier.Roles) ||
		f.columns[f.at[roleDate]].given && len(f.dateColumns()) > 1 {
		return nil
	}
	return f
}

// DateQuestion asks which column of a new layout continues the dates of the account's last reading.
// isImported says whether the books have a row of an earlier import with the amount of entry n on a
// day. The result is nil if the columns never differ, or if the books have the most rows under the
// dates in use.
//
// If the account's imports have stored no reading, the layout is probably the old one. So only more
// rows under another column raise the question. They do not decide it, because the fares of two
// days can be equal.
func (f *File) DateQuestion(isImported func(e *Entry, n int, day Date) bool) error {
	earlier := f.options.lastReading
	p := f.Redated(earlier)
	if p == nil || p.recall != nil || len(p.dateColumns()) == 1 {
		return nil
	}
	// imported has the columns that differ from the one in use, and that one. It counts the
	// imported rows under each.
	columns, imported, n := p.dateColumns(), map[int]int{}, -1
	own := columns[0]
	var r row
	err := f.Each(func(e *Entry) error {
		part, at := f.partOf(e.DateCell.row)
		n++
		if part != p || e.IsOpening() {
			return nil
		}
		err := p.rows.read(at, &r)
		differs := func(i int) bool { return cmp.Or(p.dateIn(&r, i), e.Date) != e.Date }
		for _, i := range columns {
			if differs(i) || i == own && slices.ContainsFunc(columns, differs) {
				imported[i] += 0
				if isImported(e, n, p.dateIn(&r, i)) {
					imported[i]++
				}
			}
		}
		return err
	})
	if err != nil || len(imported) == 0 {
		return err
	}
	var answers []string
	columns = slices.DeleteFunc(columns, func(i int) bool { _, ok := imported[i]; return !ok })
	for _, i := range columns {
		// The earlier column's name outweighs any rows, which may be equal by chance.
		if fold(p.columns[i].name) == dateName(earlier.Roles) {
			imported[i] = f.Rows() + 1
		}
	}
	slices.SortStableFunc(columns, func(i, k int) int { return imported[k] - imported[i] })
	for _, i := range columns {
		answers = append(answers, p.roleAnswer(i, roleDate))
	}
	ask, tied := Ask, imported[columns[0]] == imported[columns[1]]
	switch isUnread := earlier.Layout == ""; {
	case columns[0] == own && (isUnread || !tied):
		return nil
	case isUnread || tied:
		ask = askUndecided
	}
	return ask(p.Errorf(Cell{max(p.first-1, 0), noColumn}, "the file has several date columns: "+
		"say which of them continues the dates of the account's earlier imports, with %s or %s",
		p.roleFlag(columns[0], roleDate), p.roleFlag(columns[1], roleDate)), answers...)
}

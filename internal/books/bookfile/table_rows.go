package bookfile

import (
	"slices"
	"strings"
	"unicode"

	"juno/internal/text/lazy"
)

// This file leaves out the rows of a Table that are plainly no data, and refuses the rows whose
// cells may be in the wrong columns.

var (
	// codeFence matches the lines around a table that was copied from Markdown.
	codeFence = lazy.Regexp("^```\\w*$")
	// footerText matches what programs write below a table, such as "(3 rows)".
	footerText = lazy.Regexp(`(?i)^(# |\W*\d+ (rows?|records?|entries|transactions)\W*$|` +
		`\W*end of (the )?(report|file|list|data|statement)|page \d|seite \d|(source|note):|` +
		`(report )?(printed|generated|exported|created|erstellt|gedruckt|stand)\b.*(\d|\bby\b))`)
)

// leaveOut records that row r is no data, and tells the user what it is.
func (t *tableReader) leaveOut(r *row, what string) {
	t.leftOut = append(t.leftOut, r.line)
	if len(t.leftOut) <= notesMax {
		t.inform("line %d is left out as %s", r.line, what)
	}
}

// cutUnits leaves out a row of units below the header, such as "(EUR)". It refuses a row there that
// seems to be the second row of the header.
func (t *tableReader) cutUnits() error {
	if t.header == nil || len(t.data) < 2 || !isUnitsRow(&t.data[0]) {
		return nil
	}
	r, below := &t.data[0], t.data[1:min(len(t.data), headRowsMax)]
	// labels has the texts of the row that stand above numbers or dates.
	labels := map[string]bool{}
	for i, c := range t.table.Columns {
		if t.given.isText(c.Name) || !holdsValues(below, i) {
			continue
		}
		cell := r.raw(i)
		if !isBlank(cell) && !t.given.nulls.has(cell) {
			labels[cell] = true
		}
	}
	if len(labels) == 0 {
		return nil
	}
	// A word in the first column is more likely the name of a row, even if it is a currency.
	if (r.raw(0) == "" || labels[r.raw(0)] || isBracketed(r.raw(0))) &&
		!slices.ContainsFunc(r.cells, func(cell string) bool {
			return cell != "" && !isBracketed(cell) && !isKnownUnit(cell)
		}) {
		t.leaveOut(r, "a row of units: "+strings.TrimSpace(strings.Join(r.cells, " ")))
		t.data = t.data[1:]
		return nil
	}
	// One word above numbers, as in "Ann, n/a", is an ordinary gap in the data.
	named := false
	for label := range labels {
		named = named || t.nameColumn(label).role != roleNone || isKnownUnit(label)
	}
	if !named && len(labels) == 1 && r.raw(0) != "" {
		return nil
	}
	return t.fault(r, noColumn, "this looks like a second row of the header: %s leaves it out, "+
		"and skip => %d makes it the header; if it is data, name its words in nullstr",
		t.omitOption(r.line), r.line-1)
}

func isBracketed(cell string) bool {
	return len(cell) > 2 && slices.Contains([]string{"()", "[]"}, cell[:1]+cell[len(cell)-1:])
}

// holdsValues reports whether column i of some rows has numbers or dates, and nothing else.
func holdsValues(rows []row, i int) bool {
	some := false
	for _, r := range rows {
		if cell := r.raw(i); isValue(cell) {
			some = true
		} else if !isBlank(cell) {
			return false
		}
	}
	return some
}

// cutFooter leaves out the rows that the option footer names, or else the remarks below the table.
func (t *tableReader) cutFooter() error {
	end := len(t.data)
	if t.given.footer != nil {
		end = max(0, end-*t.given.footer)
		for _, r := range t.data[end:] {
			t.leftOut = append(t.leftOut, r.line)
		}
		t.data = t.data[:end]
		return nil
	}
	for end > 0 && t.isRemark(end-1) {
		end--
	}
	for k := end; k < len(t.data); k++ {
		t.leaveOut(&t.data[k], "a footer")
	}
	t.data = t.data[:end]
	return nil
}

// isRemark reports whether row k, which no data follows, is a text about the table.
func (t *tableReader) isRemark(k int) bool {
	r := &t.data[k]
	text := r.text(0)
	switch {
	case len(t.columns) < 2 || isValue(r.raw(0)):
		return false
	case len(r.cells) == 2 && kindOfCell(r.raw(1)) == dateCell: // "Printed on:", "2026-03-31"
		return strings.HasSuffix(text, ":")
	case len(r.cells) > 1:
		return false
	case footerText().MatchString(text),
		labelKind(r.cells) != dataRow && strings.ContainsFunc(text, unicode.IsDigit):
		return true
	}
	// Other words could be a name whose row has no further values, unless they are out of place.
	return strings.Contains(text, " ") && (k > 0 && isValue(t.data[0].raw(0)) &&
		!strings.ContainsFunc(text, unicode.IsDigit) || t.isShort(r) && t.followsBlank(k))
}

func (t *tableReader) isShort(r *row) bool { return int(t.widths[r.index]) < len(t.columns) }

// checkWideRows refuses a row with more cells than the table has columns, and rows that quotation
// marks have joined into one.
func (t *tableReader) checkWideRows() error {
	for k := range t.data {
		r := &t.data[k]
		if len(r.cells) > len(t.columns) {
			return t.fault(r, len(r.cells)-1, "the row has %d cells and the first row %d: quote a "+
				"cell that contains the separator %q, or give skip => LINES or another delim",
				len(r.cells), len(t.columns), t.separator)
		}
		for i := range r.cells {
			if name := t.table.Columns[i].Name; t.joinsRows(r, i) && !t.given.texts.has(name) {
				return t.fault(r, i, "the cell spans lines that are rows of their own: write a "+
					`lone quotation mark as """", or give text => '%s' if it is one text`, name)
			}
		}
	}
	return nil
}

// joinsRows reports whether cell i of a row seems to be the end of one row and the beginning of
// another. That is what the reader makes of two lone quotation marks, such as ditto marks.
func (t *tableReader) joinsRows(r *row, i int) bool {
	first, rest, spans := strings.Cut(r.cells[i], "\n")
	if !spans || t.workbook {
		return false
	}
	separator := string(t.separator)
	last := rest[strings.LastIndexByte(rest, '\n')+1:]
	upper := slices.Concat(r.cells[:i], strings.Split(first, separator))
	lower := slices.Concat(strings.Split(last, separator), r.cells[i+1:])
	if len(upper) != len(t.columns) || strings.Count(last, separator) != i {
		return false
	}
	// An address can have the same shape, so the two rows must also resemble each other.
	for column := range min(len(upper), len(lower)) {
		if isValue(cleanCell(upper[column])) && isValue(cleanCell(lower[column])) {
			return true
		}
	}
	return strings.HasPrefix(first, separator) || i > 0 && strings.HasSuffix(last, separator)
}

// checkShortRows refuses a row that lacks cells, unless it is evident that it lacks the last ones.
// That is so if it ends with a number or a date in the last column that has such cells.
func (t *tableReader) checkShortRows() error {
	isShort := func(r row) bool { return t.isShort(&r) }
	if t.given.nullPadding || !slices.ContainsFunc(t.data, isShort) {
		return nil
	}
	lastOfKind := map[cellKind]int{}
	for k := range t.data {
		for i, cell := range t.data[k].cells {
			kind := kindOfCell(cell)
			lastOfKind[kind] = max(lastOfKind[kind], i)
		}
	}
	for i, c := range t.columns {
		if t.holdsMoney(i) {
			lastOfKind[numberCell] = max(lastOfKind[numberCell], i)
		} else if c.role == roleDate {
			lastOfKind[dateCell] = max(lastOfKind[dateCell], i)
		}
	}
	for k := range t.data {
		r := &t.data[k]
		if !t.isShort(r) {
			continue
		}
		end := int(t.widths[r.index]) - 1
		kind := kindOfCell(r.raw(end))
		// A file that was cut off can end within a number.
		cut := t.lastRowCut && r.index == t.rows.count()-1
		if kind == textCell || end == 0 || end != lastOfKind[kind] || cut ||
			!t.otherRowsHave(kind, end) {
			return t.fault(r, noColumn, "the row has %d of the table's %d cells: add the missing "+
				"ones, or give null_padding => true if they are its last; if it is no data, "+
				"give %s", end+1, len(t.columns), t.omitOption(r.line))
		}
	}
	return nil
}

// otherRowsHave reports whether column i is known to hold cells of a kind, by its name or by the
// first complete row that has a value there.
func (t *tableReader) otherRowsHave(kind cellKind, i int) bool {
	for k := range t.data[:min(len(t.data), headRowsMax)] {
		if r := &t.data[k]; !t.isShort(r) && !isBlank(r.raw(i)) {
			return kindOfCell(r.raw(i)) == kind
		}
	}
	return kind == numberCell && t.holdsMoney(i) ||
		kind == dateCell && t.columns[i].role == roleDate
}

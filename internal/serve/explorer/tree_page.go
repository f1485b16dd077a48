package explorer

import (
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
)

// treePage is the data of a treeReport's template.
type treePage struct {
	report
	Chart    *chartPlace
	Sections []shownTree
	Results  []shownTree // sections without accounts, such as the net income
	Foldable bool
	// Grids replace the tables of the sections if the report has more than two columns or is by
	// period. The screen has one grid, and a print as many as its columns need.
	Grids []grid
	Many  bool // a grid is too wide for paper in portrait
	Few   bool // a phone shows the amounts below their name, each with its heading
}

// shownTree is a section of a report, formatted for the template.
type shownTree struct {
	Title   string
	Columns []string // the headings of the amounts
	Rows    []*treeRow
	Total   *treeRow
}

// grid is one table with all sections, and with some or all columns of a report.
type grid struct {
	Corner  string // the heading of the names, which says the currency if there is only one
	Units   bool   // there are several currencies, and a column names them
	Columns []string
	// Sections have the rows of each section, beginning with its total.
	Sections [][]*treeRow
}

// These widths are in characters of a printed amount, including the padding of a cell. They follow
// the font sizes in site.css, for A4 and for Letter.
const (
	portraitChars, landscapeChars = 90, 155
	// nameChars is the most space that is kept for the names. Longer ones wrap.
	nameChars = 28
	// fewColumnsMax is the most columns that a phone shows below the name of their account.
	fewColumnsMax = 7
)

// Totals returns the sections whose totals are shown above a report that has results.
func (p *treePage) Totals() []shownTree { return slices.Concat(p.Sections, p.Results) }

// Sides returns the sections in one or two columns. The second begins with the income, if that is
// not first, and otherwise with the second section.
func (p *treePage) Sides() [][]shownTree {
	if len(p.Sections) < 2 {
		return [][]shownTree{p.Sections}
	}
	isIncome := func(t shownTree) bool { return t.Title == "Income" }
	left := max(slices.IndexFunc(p.Sections, isIncome), 1)
	return [][]shownTree{p.Sections[:left], p.Sections[left:]}
}

// treeTable is the result of a treeReport: the tree of each section by the section's name, and the
// columns.
type treeTable struct {
	trees  map[string]*tree
	filter filter
	layout layout
}

// rows passes each row to emit.
func (t *treeTable) rows(v *visit, emit func(*treeRow) error) error {
	for _, s := range sections {
		if t.trees[s[0]] == nil {
			continue
		}
		w := &treeWriter{
			visit: v, filter: t.filter, layout: t.layout, tree: t.trees[s[0]], title: s[1],
			emit: emit,
		}
		if err := w.write(); err != nil {
			return err
		}
	}
	return nil
}

// part returns the table as the part of a file, with a row for each line of the screen.
func (t *treeTable) part(v *visit) filePart {
	columns := []juno.Column{}
	for _, heading := range append(strings.Fields("Section Account Row Currency"),
		t.layout.headings...) {
		columns = append(columns, juno.Column{Name: heading})
	}
	return func(f *savedFile) error {
		f.remarks = v.remarks
		if err := f.header(columns); err != nil {
			return err
		}
		return t.rows(v, func(row *treeRow) error {
			for _, line := range row.Lines {
				if err := f.add(savedLine(row, line)...); err != nil {
					return err
				}
			}
			return nil
		})
	}
}

func savedLine(row *treeRow, line treeLine) []juno.Value {
	cells := []juno.Value{
		juno.TextValue(row.Section), juno.TextValue(row.Full), juno.TextValue(row.Role), {},
	}
	if line.Currency != "" {
		cells[3] = juno.TextValue(line.Currency)
	}
	for _, c := range line.Cells {
		if c.number == "" {
			cells = append(cells, juno.Value{})
		} else {
			cells = append(cells, savedAmount(c.number))
		}
	}
	return cells
}

// show arranges the rows of a table for the screen or the print.
func (p *treePage) show(v *visit, t *treeTable) error {
	columns, currencies := t.layout.headings, usedCurrencies(t.trees)
	wide, one := t.layout.periods != nil || len(columns) > 2, len(currencies) == 1
	// A report that is not wide and has several columns has exactly two, such as Debit and Credit.
	unitInHeading := one && !wide && len(columns) > 1
	if unitInHeading {
		unit := " (" + juno.Clean(currencies[0]) + ")"
		columns = []string{columns[0] + unit, columns[1] + unit}
	}
	whole := grid{Corner: "Account", Units: !one, Columns: columns}
	if one {
		whole.Corner = "In " + juno.Clean(currencies[0])
	}
	var rows []*treeRow
	err := t.rows(v, func(row *treeRow) error {
		row.Full, p.Foldable = juno.Clean(row.Full), p.Foldable || row.Parent()
		row.Units = wide && !one
		if !wide && !unitInHeading {
			row.eachCell(func(c *amountCell, line *treeLine, _ int) { c.Unit = line.Currency })
		}
		if row.Role != roleTotal {
			rows = append(rows, row)
			return v.keep(cellBytes * (1 + len(row.Lines)*len(columns)))
		}
		section, result := shownTree{row.Section, columns, rows, row}, rows == nil
		// Only in the table of its own section is the word Total enough.
		if (result || wide) && row.Section != sections[0][1] {
			row.Text = row.Section
		}
		if result {
			p.Results = append(p.Results, section)
		} else {
			p.Sections = append(p.Sections, section)
		}
		whole.Sections, rows = append(whole.Sections, slices.Insert(slices.Clip(rows), 0, row)), nil
		return nil
	})
	if wide && whole.Sections != nil {
		p.arrange(v, whole)
	}
	return err
}

func (r *treeRow) eachCell(use func(c *amountCell, line *treeLine, column int)) {
	for l := range r.Lines {
		for i := range r.Lines[l].Cells {
			if c := &r.Lines[l].Cells[i]; c.Text != "" {
				use(c, &r.Lines[l], i)
			}
		}
	}
}

// arrange sets the grids of a wide report. A print continues the columns that exceed the width of
// the paper in further grids, each of which repeats the names.
func (p *treePage) arrange(v *visit, whole grid) {
	names, widths := whole.widths()
	ends, used := []int{}, names
	for i, width := range widths {
		if used += width; used > landscapeChars && i > 0 {
			ends, used = append(ends, i), names+width
		}
	}
	p.Few = len(widths) <= fewColumnsMax
	p.Many = len(ends) > 0 || used > portraitChars || !p.Few
	for _, rows := range whole.Sections {
		for i := 0; i < len(rows) && p.Few; i++ {
			rows[i].eachCell(func(c *amountCell, _ *treeLine, i int) { c.Label = whole.Columns[i] })
		}
	}
	if v.format != formatPrint {
		p.Grids, v.needsPrintView = []grid{whole}, v.needsPrintView || len(ends) > 0
		return
	}
	from := 0
	for _, to := range append(ends, len(widths)) {
		p.Grids, from = append(p.Grids, whole.columns(from, to)), to
	}
}

// widths returns the characters that the names and the currencies need, and that each column needs.
func (g *grid) widths() (names int, columns []int) {
	const unitChars, indentChars = 9, 2
	columns = make([]int, len(g.Columns))
	for i, heading := range g.Columns {
		columns[i] = len(heading) + 1
	}
	for _, rows := range g.Sections {
		for _, row := range rows {
			names = max(names, utf8.RuneCountInString(row.Text)+indentChars*row.Depth)
			row.eachCell(func(c *amountCell, _ *treeLine, i int) {
				columns[i] = max(columns[i], len(c.Text)+1)
			})
		}
	}
	if g.Units {
		return min(names, nameChars) + unitChars, columns
	}
	return min(names, nameChars), columns
}

// columns returns a grid with only the columns [from, to).
func (g *grid) columns(from, to int) grid {
	part := grid{Corner: g.Corner, Units: g.Units, Columns: g.Columns[from:to]}
	for _, rows := range g.Sections {
		cut := make([]*treeRow, len(rows))
		for i, row := range rows {
			cut[i] = new(*row)
			cut[i].Lines = nil
			for _, line := range row.Lines {
				cut[i].Lines = append(cut[i].Lines, treeLine{line.Currency, line.Cells[from:to]})
			}
		}
		part.Sections = append(part.Sections, cut)
	}
	return part
}

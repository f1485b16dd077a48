package explorer

import (
	"cmp"
	"strings"

	"juno"
)

// These are the roles of the rows of a tree. A file names them, so that a spreadsheet can add up
// the rows that are no sums of others. They are also CSS classes.
const (
	roleAccount  = "account"
	roleSubtotal = "subtotal"
	roleTotal    = "total"
	roleComputed = "computed" // earnings, which have no account
)

// treeRow is a row of a report, such as the subtotal of assets:bank. The screen, the print and the
// files are all rendered from these rows.
type treeRow struct {
	Text, Href string
	Full       string // the whole name
	Depth      int
	Role       string
	Note       bool   // it stands for accounts that have no row, or for a part of an account
	Section    string // the title of its section
	Units      bool   // its table has a column for the currency
	Lines      []treeLine
}

// Parent reports whether the following rows of greater depth are below this one.
func (r *treeRow) Parent() bool { return r.Role == roleSubtotal }

// treeLine has the amounts of a row in one currency, one for each column.
type treeLine struct {
	Currency string
	Cells    []amountCell
}

// amountCell is one amount of a report. It is empty if it is a zero in one of several columns.
type amountCell struct {
	Text, Href string
	Unit       string // the currency, unless a heading or a column names it
	Label      string // the heading, which a phone repeats above the amount
	number     string // without thousands separators
}

// treeWriter turns the tree of a section into rows, and passes each to emit. It keeps the first
// error.
type treeWriter struct {
	*visit
	filter filter
	layout layout
	tree   *tree
	title  string // of the tree's section
	emit   func(row *treeRow) error
	err    error
}

// write emits the rows of the section. The last one is its total.
func (w *treeWriter) write() error {
	t := w.tree
	if t.earlier.count > 0 {
		w.omitted(&t.earlier, "earlier account", w.here(), 0)
	}
	w.below(t.top(), 0)
	for _, c := range t.computed {
		w.computed(c.section, c.root.total)
	}
	// A trial balance has no sections. Its retained earnings have no account name, so they are the
	// root's own amounts.
	if t.section == "" && t.root.name == "" && t.root.own != nil {
		w.computed(sectionRetained, t.root.own)
	}
	w.add(treeRow{Text: "Total", Full: "Total", Role: roleTotal}, t.root.total, w.totalLink())
	return w.err
}

// below emits the rows below a node.
func (w *treeWriter) below(n *branch, depth int) {
	// A parent can have a balance of its own, which gets a row so that the rows add up to its
	// total.
	if n.own != nil && n.name != "" {
		w.add(treeRow{
			Text: juno.Clean(n.name) + " itself", Full: n.name, Depth: depth, Role: roleAccount,
			Note: true, Href: w.dated("/journal", paramAccount, n.name, paramSubaccounts, without),
		}, n.own, w.accountLink(n.name, true))
	}
	last := ""
	for _, child := range n.children {
		last = child.name
		// A parent of one account would only repeat its amounts, so the two share a row.
		for len(child.children) == 1 && child.own == nil && child.more.count == 0 {
			child = child.children[0]
		}
		label := strings.TrimPrefix(child.name[len(n.name):], separator)
		if label == "" || n.name == "" {
			label = child.name
		}
		row := treeRow{Text: juno.Clean(label), Full: child.name, Depth: depth, Role: roleAccount}
		if len(child.children) > 0 || child.more.count > 0 {
			row.Role = roleSubtotal
		}
		if w.linked() {
			row.Href = w.dated("/statement", paramAccount, child.name, paramFrom, w.layout.since)
		}
		w.add(row, child.total, w.accountLink(child.name, !row.Parent()))
		if row.Parent() {
			w.below(child, depth+1)
		}
	}
	if n.more.count > 0 {
		w.omitted(&n.more, "more account",
			w.here(paramSection, w.tree.section, paramAccount, n.name, paramAfter, last), depth)
	}
}

// omitted emits a row such as "12 more accounts".
func (w *treeWriter) omitted(o *omitted, noun, href string, depth int) {
	w.needsPrintView = true
	w.add(treeRow{
		Text: counted(o.count, noun), Href: href, Depth: depth, Role: roleAccount, Note: true,
	}, o.sums, nil)
}

// computed emits a row of earnings.
func (w *treeWriter) computed(section string, amounts sums) {
	href, link := w.computedLinks(section)
	title := capital(section)
	// The equity account that the closing entries have credited is often called retained earnings.
	if section == sectionRetained && w.layout.hasClosing {
		title = "Earlier earnings, less closing entries"
	}
	w.add(treeRow{Text: title, Href: href, Full: title, Role: roleComputed}, amounts, link)
}

// linked reports whether the rows get links. Making them would be most of the work of a file.
func (w *treeWriter) linked() bool { return w.format == "" }

// add emits a row with a line for each currency, and with one empty line if it has no amount. link
// is nil if the amounts are no links.
func (w *treeWriter) add(row treeRow, amounts sums, link amountLink) {
	columns := len(w.layout.headings)
	row.Section = w.title
	for i, s := range amounts {
		if len(row.Lines) == w.tree.limits.currencies {
			rest := treeLine{Cells: make([]amountCell, columns)}
			w.needsPrintView = true
			rest.Cells[0] = amountCell{Text: counted(len(amounts)-i, "other"), Href: w.PrintView()}
			row.Lines = append(row.Lines, rest)
			break
		}
		if line, filled := w.line(s, link); filled {
			row.Lines = append(row.Lines, line)
		}
	}
	if row.Lines == nil {
		row.Lines = []treeLine{{Cells: make([]amountCell, columns)}}
	}
	if w.err == nil {
		w.err = w.emit(&row)
	}
}

// line formats the amounts in one currency. A zero is left empty, unless it is the only amount of
// a report without periods.
func (w *treeWriter) line(s sum, link amountLink) (_ treeLine, filled bool) {
	scale, err := w.scale(s.currency)
	w.err = cmp.Or(w.err, err)
	cells := make([]amountCell, len(s.amounts))
	for i, amount := range s.amounts {
		if (len(cells) > 1 || w.layout.periods != nil) && amount.Sign() == 0 {
			continue
		}
		number := padded(amount.String(), scale)
		cells[i], filled = amountCell{Text: grouped(number), number: number}, true
		if link != nil && w.linked() {
			cells[i].Href = link(w.layout.spans[i], s.currency)
		}
	}
	return treeLine{juno.Clean(s.currency), cells}, filled
}

package explorer

import (
	"strings"

	"juno"
)

// These limits apply to each section of a tree. The accounts beyond them are added up in one row
// for each parent, which links to a page that continues the list.
const (
	childrenMax   = 100 // rows directly below one row
	levelRowsMax  = 200 // rows at one depth
	levelsMax     = 8
	currenciesMax = 6 // amounts in one cell
)

// sums are the amounts of a row by currency, one for each column.
type sums map[string][]juno.Amount

func (s *sums) add(currency string, amounts []juno.Amount) (err error) {
	if currency == "" { // the account never held anything
		return nil
	}
	if *s == nil {
		*s = sums{}
	}
	sum := (*s)[currency]
	if sum == nil {
		sum = make([]juno.Amount, len(amounts))
	}
	for i := 0; i < len(sum) && err == nil; i++ {
		sum[i], err = sum[i].Add(amounts[i])
	}
	(*s)[currency] = sum
	return err
}

// omitted adds up the accounts that have no row of their own. last is the account that was added
// last, so that an account with several currencies is counted once.
type omitted struct {
	sums  sums
	count int
	last  string
}

func (o *omitted) add(b *balance) error {
	if b.account != o.last {
		o.count, o.last = o.count+1, b.account
	}
	return o.sums.add(b.currency, b.amounts)
}

// node is an account, or a parent of accounts. own has the balances of the account with exactly
// this name, and total includes all accounts below it. more adds up those below it that exceed the
// limits.
type node struct {
	name       string
	total, own sums
	children   []*node
	more       omitted
}

// balance is a row of a report: an account in one currency.
type balance struct {
	account, currency string
	amounts           []juno.Amount
}

// tree sums the balances of one section. They arrive in tree order (treeOrder), and only the nodes
// that will be shown are kept, so its memory does not depend on their number.
type tree struct {
	section string
	root    node   // its name is the filter's account, or empty
	after   string // the children of root up to this one are on earlier pages
	earlier omitted
	levels  [levelsMax]int // rows at each depth
	// computed are sections without accounts whose totals are rows of this one.
	computed []*tree
}

// add adds a balance to the root and to each node on the way to its account. It creates the nodes
// that the limits allow, and otherwise counts the account as omitted.
func (t *tree) add(b *balance) error {
	at := &t.root
	for depth, name := range lineage(b.account, len(at.name)) {
		if err := at.total.add(b.currency, b.amounts); err != nil {
			return err
		}
		// The rows arrive in tree order, so if the node exists already, it is the last child.
		n := len(at.children)
		switch {
		case depth == 0 && name <= t.after:
			return t.earlier.add(b)
		case n > 0 && at.children[n-1].name == name:
		case n == childrenMax || depth == levelsMax || t.levels[depth] == levelRowsMax:
			return at.more.add(b)
		default:
			at.children = append(at.children, &node{name: name})
			t.levels[depth]++
		}
		at = at.children[len(at.children)-1]
	}
	if err := at.total.add(b.currency, b.amounts); err != nil {
		return err
	}
	return at.own.add(b.currency, b.amounts)
}

// treeOrder returns the ORDER BY terms that put the accounts below a parent right after it. The
// separator is replaced by a character that sorts before all others. Otherwise bank2 would come
// between bank and bank:giro.
func treeOrder(column string) string {
	return "replace(" + column + ", " + quoted(separator) + ", char(1)), currency"
}

// shownTree is a section of a report, formatted for the template.
type shownTree struct {
	Title   string
	Columns []string // the headings of the amounts
	Rows    []shownRow
	Total   shownRow
}

// shownRow is an account with its subtotal, or a row that stands for several.
type shownRow struct {
	Text, Href string
	Full       string // the whole name
	Depth      int
	Parent     bool // the following rows of greater depth are below it
	Note       bool // it is not an account
	Cells      [][]moneyLine
	links      []string // to the postings of each cell, in a report by period
}

// Link returns the address of the postings behind an amount, or "".
func (r shownRow) Link(column int) string {
	if r.links == nil || len(r.Cells[column]) == 0 {
		return ""
	}
	return r.links[column]
}

// moneyLine is a line of a cell: an amount, or how many currencies are left out.
type moneyLine struct{ Amount, Currency string }

// treeWriter turns a tree into rows. It keeps the first error.
type treeWriter struct {
	*visit
	shownTree
	section string
	spans   []span
	bare    bool // a heading names the currency
	err     error
}

// showTree formats a tree as a section with a title. spans are the periods of the columns, if the
// report is by period. bare leaves out the currencies, because a heading names the only one.
func (v *visit) showTree(
	t *tree, title string, columns []string, spans []span, bare bool,
) (shownTree, error) {
	w := &treeWriter{visit: v, section: t.section, spans: spans, bare: bare}
	w.Title, w.Columns = title, columns
	if t.earlier.count > 0 {
		w.note(counted(t.earlier.count, "earlier account"), v.here(), 0, t.earlier.sums)
	}
	w.below(t.top(), 0)
	for _, c := range t.computed {
		w.Rows = append(w.Rows, shownRow{Text: capital(c.section), Cells: w.cells(c.root.total)})
	}
	// A trial balance has no sections. Its retained earnings have no account name, so they are the
	// root's own amounts.
	if t.section == "" && t.root.name == "" && t.root.own != nil {
		w.Rows = append(w.Rows, shownRow{Text: "Retained earnings", Cells: w.cells(t.root.own)})
	}
	w.Total = shownRow{Text: "Total", Cells: w.cells(t.root.total)}
	return w.shownTree, w.err
}

// top returns the node whose children are the first level of rows. A parent of all accounts of a
// kind, such as assets, would only repeat the section's title and total.
func (t *tree) top() *node {
	root := &t.root
	ofKind := t.section != "" && t.section != "unclassified"
	if ofKind && root.name == "" && len(root.children) == 1 && t.earlier.count == 0 &&
		len(root.children[0].children) > 0 {
		return root.children[0]
	}
	return root
}

// below adds the rows below a node.
func (w *treeWriter) below(n *node, depth int) {
	// A parent can have a balance of its own, which gets a row so that the rows add up to its
	// total.
	if n.own != nil && n.name != "" {
		w.note(juno.Clean(n.name)+" itself", "", depth, n.own)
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
		parent := len(child.children) > 0 || child.more.count > 0
		w.Rows = append(w.Rows, shownRow{
			Text: juno.Clean(label), Full: juno.Clean(child.name), Depth: depth, Parent: parent,
			Href: w.dated("/statement", paramAccount, child.name), Cells: w.cells(child.total),
			links: w.statementLinks(child.name),
		})
		if parent {
			w.below(child, depth+1)
		}
	}
	if n.more.count > 0 {
		w.note(counted(n.more.count, "more account"),
			w.here(paramSection, w.section, paramAccount, n.name, paramAfter, last), depth,
			n.more.sums)
	}
}

// statementLinks returns the address of an account's statement for each column that is a period.
func (w *treeWriter) statementLinks(account string) (links []string) {
	for _, s := range w.spans {
		links = append(links,
			w.Link("/statement", paramAccount, account, paramFrom, s.from, paramTo, s.to))
	}
	return links
}

// note adds a row that is not an account of the tree, such as "12 more accounts".
func (w *treeWriter) note(text, href string, depth int, s sums) {
	w.Rows = append(w.Rows, shownRow{
		Text: text, Href: href, Depth: depth, Note: true, Cells: w.cells(s),
	})
}

// cells returns the amounts of a row. If there are several columns, a zero is left empty.
func (w *treeWriter) cells(s sums) [][]moneyLine {
	cells, currencies := make([][]moneyLine, len(w.Columns)), sortedKeys(s)
	for i := range cells {
		for n, currency := range currencies {
			amount := s[currency][i]
			if len(cells) > 1 && amount.Sign() == 0 {
				continue
			}
			if len(cells[i]) == currenciesMax {
				cells[i] = append(cells[i], moneyLine{Amount: counted(len(currencies)-n, "other")})
				break
			}
			text, err := w.money(amount, currency)
			if w.err == nil {
				w.err = err
			}
			if w.bare {
				currency = ""
			}
			cells[i] = append(cells[i], moneyLine{text, juno.Clean(currency)})
		}
	}
	return cells
}

package bookfile

import (
	"slices"
	"strings"
	"unicode"
)

// A total that is read as data doubles a sum, and a supplier named Total that is left out shortens
// it. This file says what each row of a Table is named like. The totalSearch, which an import uses
// too, then compares those rows with the sums.

// totalNamer names the rows of a Table for a totalSearch.
type totalNamer struct {
	*tableReader
	search  *totalSearch
	amounts []bool          // by column, whether its numbers can be amounts, and not only ids
	cells   map[string]bool // all cells in lower case; filled when a label first needs them
	labels  memoized[cellLabel]
	// balances has the rows below the first that are named like a balance, and count as data.
	balances []row
}

// cutTotals leaves out each row that is labelled as a total and has the sum of other rows. It
// refuses a row that may be a total as well as data. The option footer => 0 says that all are data.
func (t *tableReader) cutTotals() error {
	// The rows that Juno has exported are all data, whatever their memos say.
	if t.given.footer != nil && *t.given.footer == 0 || slices.Contains(t.header, "log_index") {
		return nil
	}
	t.kinds = make([]rowKind, t.rows.count())
	n := totalNamer{tableReader: t, search: newTotalSearch(t.File)}
	for i, c := range t.columns {
		n.amounts = append(n.amounts, !t.holdsIDs(i) || t.namesDocument(i) ||
			t.given.numerics.has(t.table.Columns[i].Name))
		if c.role == roleCurrency {
			t.at[roleCurrency] = i
		}
	}
	for k := range t.data {
		n.nameRow(k)
	}
	s := n.search
	s.columnsOf = n.sumColumns
	n.findTail()
	if len(t.money) > 0 {
		t.guessMarks()
		err := s.run()
		for _, i := range t.money {
			t.columns[i].numbers = numberColumn{}
		}
		if err != nil {
			return err
		}
	}
	s.unclear = append(s.unclear, n.findStatistics()...)
	t.data = slices.DeleteFunc(t.data, func(r row) bool {
		total := t.kinds[r.index] == totalRow
		if total {
			t.leaveOut(&r, "a total")
		}
		return total
	})
	// A balance that is brought forward below other rows repeats one that is carried, or belongs
	// with it to a summary. So the remedy for the one must leave out the other too.
	if slices.ContainsFunc(s.unclear, func(u unclearTotal) bool { return u.cause == likeBalance }) {
		for _, r := range n.balances {
			s.unclear = append(s.unclear, unclearTotal{r.index, r.line, likeBalance})
		}
	}
	return t.refuseUnclear(s.unclear)
}

// refuseUnclear returns the error for the rows that may be totals as well as data, if there are
// any. Each remedy is complete: it also leaves out the lines that have been left out so far.
func (t *tableReader) refuseUnclear(unclear []unclearTotal) error {
	if len(unclear) == 0 {
		return nil
	}
	var lines []int
	for _, u := range unclear {
		lines = append(lines, u.line)
	}
	keep := "footer => 0"
	if len(t.leftOut) > 0 {
		keep += ", " + t.omitOption(t.leftOut...)
	}
	first := slices.MinFunc(unclear, func(a, b unclearTotal) int { return a.line - b.line })
	return &Error{Line: first.line, Cause: first.cause + ": give " + t.omitOption(lines...) +
		" to leave out such rows, or " + keep + " if they are data"}
}

// nameRow tells the search what row k is named like, and in which columns it may have sums.
func (n *totalNamer) nameRow(k int) {
	r := &n.data[k]
	n.kinds[r.index] = dataRow
	name := n.nameOf(k)
	var columns []int
	if name != noTotal {
		columns = n.sumColumns(r)
	}
	if len(columns) == 0 || name < maybeTotal {
		n.search.lastPlain[r.text(n.at[roleCurrency])] = r.index
	}
	if len(columns) == 0 {
		return
	}
	n.search.names[r.index] = name
	n.addMoney(columns)
}

// findTail tells the search which rows end the table, and adds up their columns.
func (n *totalNamer) findTail() {
	for k := len(n.data) - 1; k >= 0 && len(n.search.tail) < lastRowsMax; k-- {
		if columns := n.sumColumns(&n.data[k]); len(columns) > 0 {
			n.search.tail = slices.Insert(n.search.tail, 0, n.data[k].index)
			n.addMoney(columns)
		}
	}
}

func (n *totalNamer) addMoney(columns []int) {
	for _, i := range columns {
		if !slices.Contains(n.money, i) {
			n.money = append(n.money, i)
		}
	}
}

// nameOf returns how surely row k is named like a total. As in an import, a row with a date of its
// own is a transaction unless its label cannot be the name of a shop.
func (n *totalNamer) nameOf(k int) (name totalName) {
	r := &n.data[k]
	dated := func() bool { return slices.ContainsFunc(r.cells, isWrittenDate) }
	for i, cell := range r.cells {
		if cell == "" || len(cell) > 60 || isDigit(cell[0]) {
			continue
		}
		switch label := n.labels.get(cell, labelOf); {
		case label.name == maybeTotal && dated():
			name = max(name, maybeTotal)
		case label.name >= maybeTotal:
			name = surelyTotal
		case label.group != "" && !dated() && n.namesGroup(k, i, label.group):
			name = surelyTotal
		case label.group != "":
			name = max(name, unnamedTotal)
		case label.balance != dataRow && len(n.sumColumns(r)) > 0:
			n.reportBalance(r, label.balance == closingRow || label.balance == textRow && !dated())
			return noTotal
		}
	}
	return name
}

const likeBalance = "the row is named like a balance"

// reportBalance reports a row that is named like a balance. A balance at the end repeats the rows
// above it, but an instalment can be called the balance too, so the user must choose. A balance at
// the beginning counts nothing twice.
func (n *totalNamer) reportBalance(r *row, closes bool) {
	if closes {
		n.search.unclear = append(n.search.unclear, unclearTotal{r.index, r.line, likeBalance})
		n.kinds[r.index] = textRow
		return
	}
	if r.index > n.data[0].index {
		n.balances = append(n.balances, *r)
	}
	if len(n.Notes) < notesMax {
		n.note("line %d is named like a balance, and counts as data; %s leaves it out, and "+
			"footer => 0 confirms it", r.line, n.omitOption(r.line))
	}
}

// cellLabel is what a text says about its row.
type cellLabel struct {
	totalLabel
	balance rowKind // see balanceName
}

// labelOf reads a text. It is called for most cells.
func labelOf(text string) cellLabel {
	label := cellLabel{totalLabel: totalLabelOf(text)}
	label.balance, _ = balanceName(text)
	// In a list of figures, turnover is an ordinary item.
	if label.name == turnover {
		label.name = noTotal
	}
	return label
}

// namesGroup reports whether the label in column i of row k belongs to a total: the rest of it is a
// cell of the table, as North is for "North total", or it stands where other rows have values.
func (n *totalNamer) namesGroup(k, i int, group string) bool {
	if n.cells == nil {
		n.cells = map[string]bool{}
		for _, r := range n.data {
			for _, cell := range r.cells {
				n.cells[strings.ToLower(cell)] = true
			}
		}
	}
	own := slices.ContainsFunc(n.data[k].cells, func(cell string) bool {
		return strings.EqualFold(cell, group)
	})
	return n.cells[group] && !own || k > 0 && isValue(n.data[0].raw(i))
}

// sumColumns returns the columns in which a total would have its sums. Among the columns where the
// row has a number, it prefers the ones whose header names money, and then the ones with a decimal
// mark. So a total need not add up a running balance or a count beside the amounts.
func (n *totalNamer) sumColumns(r *row) []int {
	var named, decimal, all []int
	for i, cell := range r.cells {
		if i >= len(n.amounts) || !n.amounts[i] || kindOfCell(cell) != numberCell {
			continue
		}
		all = append(all, i)
		switch {
		case n.columns[i].role == roleBalance:
		case n.holdsMoney(i):
			named = append(named, i)
		case strings.ContainsAny(cell, markBytes):
			decimal = append(decimal, i)
		}
	}
	switch {
	case named != nil:
		return named
	case decimal != nil:
		return decimal
	}
	return all
}

// guessMarks gives the columns in t.money the decimal marks with which their sums are compared. The
// marks of the values are decided later, without the totals, and an ambiguous one is refused then.
func (t *tableReader) guessMarks() {
	for _, i := range t.money {
		c := &t.columns[i].numbers
		for _, r := range t.data {
			if !strings.ContainsFunc(r.raw(i), unicode.IsDigit) {
				continue
			}
			if number, ok := lexQuantity(r.raw(i)); ok {
				c.survey(&number, r.index)
			}
		}
		switch {
		case t.options.decimal != "":
			c.mark = strings.Index(markBytes, t.options.decimal)
		case c.only[comma] > c.only[point], c.only[point] == 0 && t.separator == ';':
			c.mark = comma
		}
	}
}

package bookfile

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// A total that is read as data doubles a sum. Totals can have a label in any language, or none, so
// they are also found by arithmetic. A match can be chance, so it gives only a warning.

// totalsListed is how many lines a warning names.
const totalsListed = 50

// carriedWords matches the folded label of a balance that is carried over from another period, such
// as "Übertrag" or "Balance b/f".
var carriedWords = regexp.MustCompile(`^saldo|saldo$|vortrag|^ue?bertrag|^solde|anouveau|` +
	`^riporto|^(balance|bal)[bc][fd]|(brought|carried|balance)(forward|fwd|down)|` +
	`^previousbalance`)

// columnSum adds the cells of a column.
type columnSum struct {
	sum   juno.Amount
	terms int
}

func (s *columnSum) add(a juno.Amount) {
	if sum, err := s.sum.Add(a); err == nil { // no cell equals a sum that overflows
		s.sum, s.terms = sum, s.terms+1
	}
}

// explains reports whether a equals the sum, and the sum has at least least terms.
func (s *columnSum) explains(a juno.Amount, least int) bool {
	return s.terms >= least && s.sum.Equal(a)
}

// checkTotals warns of the rows that may be totals, unless footer => 0 says that there are none.
func (t *tableReader) checkTotals() error {
	if t.given.footer != nil && *t.given.footer == 0 {
		return nil
	}
	// labelled marks the rows whose text names a total or a balance. totals also gets the rows that
	// findTotals finds by their amounts.
	labelled := make([]bool, len(t.data))
	for k := range t.data {
		labelled[k] = t.hasTotalLabel(k)
	}
	totals := slices.Clone(labelled)
	for i, c := range t.table.Columns {
		if c.Type == typeNumeric || c.Type == typeInteger || slices.Contains(t.mixed, i) {
			t.findTotals(i, labelled, totals)
		}
	}
	var lines []string
	for k, total := range totals {
		if total {
			lines = append(lines, strconv.Itoa(t.data[k].line))
		}
	}
	switch {
	case len(lines) > totalsListed:
		t.note("%d rows look like totals but count as data, the first in line %s; leave them out "+
			"with WHERE", len(lines), lines[0])
	case len(lines) > 0:
		t.note("a total or balance seems to count as data; omit => '%s' leaves out such lines, "+
			"and footer => 0 confirms that all are data", strings.Join(lines, ", "))
	}
	return nil
}

// findTotals sets totals[k] for each row k that is labelled as a total, or whose cell in column i
// is a sum: of all rows above, of the rows since the last total, or, for the first row, of the rows
// below. It also checks the total that cutFooter has left out.
func (t *tableReader) findTotals(i int, labelled, totals []bool) {
	// all adds every row, items the rows that are no totals, section such rows since the last
	// total, and below every row but the first.
	var all, items, section, below columnSum
	// counting says that the column numbers the rows so far. In 1, 2, 3 the third is no total.
	counting := t.table.Columns[i].Type == typeInteger
	for k, cells := range t.table.Rows {
		a, err := juno.ParseAmount(cells[i])
		counting = counting && cells[i] == strconv.Itoa(k+1)
		if err != nil || a.Sign() == 0 {
			continue
		}
		// A sum needs two terms, since equal neighbours are common. One is enough in a row that
		// looks like a subtotal: it has fewer values than the row above, and an empty first cell.
		least := 2
		if t.isSparse(k) && cells[0] == "" {
			least = 1
		}
		// A sparse last row may also hold the amount that brings the sum to zero.
		sums := section.explains(a, least) || items.explains(a, 2) || all.explains(a, 2) ||
			k == len(t.data)-1 && t.isSparse(k) && items.explains(a.Neg(), 2)
		if labelled[k] || sums && !counting {
			totals[k], section = true, columnSum{}
		} else {
			items.add(a)
			section.add(a)
		}
		all.add(a)
		if k > 0 {
			below.add(a)
		}
	}
	// A total can also stand in the first row.
	if below.terms > 0 {
		first, err := juno.ParseAmount(t.table.Rows[0][i])
		totals[0] = totals[0] || err == nil && first.Sign() != 0 && below.explains(first, 2)
	}
	if t.total == nil {
		return
	}
	stated, err := t.amountAt(t.total, i, i)
	if err != nil || stated.present && !stated.Equal(items.sum) && !stated.Equal(all.sum) {
		t.note("%v", t.fault(t.total, i, "the total differs from the sum of the rows, which is %s",
			items.sum))
	}
}

// isSparse reports whether a row has fewer values than the one above.
func (t *tableReader) isSparse(k int) bool {
	filled := func(cells []string) (n int) {
		for _, cell := range cells {
			n += min(len(cell), 1)
		}
		return n
	}
	return k > 0 && filled(t.data[k].cells) < filled(t.data[k-1].cells)
}

// hasTotalLabel reports whether a row is labelled as a total or balance. A label with more words
// counts only in a sparse row, because Total Energies is a supplier.
func (t *tableReader) hasTotalLabel(k int) bool {
	isLabel := func(text string) bool {
		key := fold(text)
		return totalWords[key] || balanceWords[key] || openingWords[key] || closingWords[key] ||
			carriedWords.MatchString(key)
	}
	sparse := t.isSparse(k)
	return slices.ContainsFunc(t.data[k].cells, func(cell string) bool {
		if cell == "" || len(cell) > 60 || isDigit(cell[0]) {
			return false
		}
		first, rest, _ := strings.Cut(cell, " ")
		return isLabel(cell) || rest != "" && isLabel(first) && isKnownUnit(rest) ||
			sparse && slices.ContainsFunc(words(cell), isLabel)
	})
}

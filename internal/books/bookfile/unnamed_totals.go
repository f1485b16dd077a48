package bookfile

import (
	"slices"
	"strings"

	"juno"
)

// No list has every label of a total, such as "Year to date" or "Net income", in every language.
// This file finds such rows by their amounts, their place and their shape. That is no proof, so
// the user decides what they are.

const sumOfRows = "the amount is the sum of the rows above, so the row may be their total"

// rowShape has a bit for each of the first 64 cells of a row that is filled.
type rowShape uint64

const everyCell = ^rowShape(0)

func shapeOf(r *row) (s rowShape) {
	for i, cell := range r.cells {
		if cell != "" {
			s |= 1 << i
		}
	}
	return s
}

// lacks reports whether a row of shape s leaves a cell empty that the other shape fills.
func (s rowShape) lacks(other rowShape) bool { return other&^s != 0 }

// recentTotalsMax is how many totals back a report may reach to form a result from two of them.
const recentTotalsMax = 6

// sumEvidence is what a totalSearch has seen of the rows above the current one.
type sumEvidence struct {
	common rowShape // the cells that every row of data fills
	// terms and sectionTerms count, by column, the amounts other than zero in the rows of data: in
	// all of them, and in those since the last total.
	terms, sectionTerms map[int]int

	recent     [][]juno.Amount // the sizes of the amounts of the last totals
	remainder  juno.Amount     // the first total less all later ones
	totalShape rowShape        // of the last total
}

// filledColumns returns the money columns in which r has an amount other than zero.
func (t *totalSearch) filledColumns(r *row) (columns []int) {
	for _, i := range t.money {
		if i != t.at[roleBalance] && strings.ContainsAny(r.raw(i), "123456789") {
			columns = append(columns, i)
		}
	}
	return columns
}

// seeData adds a row of data to the evidence. A row without amounts is only a heading.
func (t *totalSearch) seeData(r *row) {
	for _, i := range t.filledColumns(r) {
		t.common &= shapeOf(r)
		t.terms[i]++
		t.sectionTerms[i]++
	}
}

// seeTotal adds a total to the evidence, and ends the section.
func (t *totalSearch) seeTotal(r *row) {
	t.closed, t.totalShape = true, shapeOf(r)
	sizes := t.sizesOf(r)
	if len(sizes) == 0 {
		return
	}
	if len(t.recent) == 0 {
		t.remainder = sizes[0]
	} else {
		t.remainder = minus(t.remainder, sizes[0])
	}
	t.recent = append(t.recent[max(0, len(t.recent)+1-recentTotalsMax):], sizes)
}

func (t *totalSearch) sizesOf(r *row) (sizes []juno.Amount) {
	for _, i := range t.filledColumns(r) {
		if a, err := t.amountAt(r, i, i); err == nil {
			sizes = append(sizes, a.Abs())
		}
	}
	return sizes
}

func (t *totalSearch) isFinal(r *row) bool {
	return len(t.tail) > 0 && r.index == t.tail[len(t.tail)-1]
}

// unnamedCause says why r, which has no label of a total, seems to be one. It returns "" if r is
// data. The less r looks like the rows of data, the fewer rows need to add up to it.
func (t *totalSearch) unnamedCause(r *row) string {
	shape, final := shapeOf(r), t.isFinal(r)
	// A result can also stand between the sections of a report, where it looks like their totals.
	result := t.closed && (final || len(t.recent) > 1 && shape == t.totalShape &&
		!slices.ContainsFunc(r.cells, isWrittenDate))
	odd := t.common != everyCell && shape.lacks(t.common)
	// An import leaves the rows that follow no total to vetLastRows, which knows by then whether
	// balances confirm them.
	if !result && (!t.options.inSQL || !odd && !slices.Contains(t.tail, r.index)) {
		return ""
	}
	filled, sizes := t.filledColumns(r), t.sizesOf(r)
	if len(sizes) == 0 {
		return ""
	}
	columns := slices.DeleteFunc(slices.Clone(t.columnsOf(r)),
		func(i int) bool { return !slices.Contains(filled, i) })
	rows := max(t.rowsInSum(r, columns, t.section, t.sectionTerms),
		t.rowsInSum(r, columns, t.whole, t.terms))
	switch {
	case rows > 1 && (result || odd), rows == 1 && odd && shape == t.totalShape,
		(final && rows > 2 || isUnlikelySum(sizes[0], rows)) && !t.repeatsAmounts(r, columns):
		return sumOfRows
	case result && t.combinesTotals(sizes[0]):
		return "the amount follows from the totals above, so the row may be their result"
	}
	return ""
}

// rowsInSum returns how many rows add up to the amounts of r in some columns, or 0 if they do not.
func (t *totalSearch) rowsInSum(r *row, columns []int, of tallies, terms map[int]int) (n int) {
	if t.compareTotal(r, columns, of, false) != nil {
		return 0
	}
	for _, i := range columns {
		n = max(n, terms[i])
	}
	return n
}

// repeatsAmounts reports whether a row above has the amounts of r. In 10, -10, 10, 10 the sum
// matches by chance.
func (t *totalSearch) repeatsAmounts(r *row, columns []int) bool {
	var other row
	differs := func(i int) bool { return other.raw(i) != r.raw(i) }
	for i := t.first; i < r.index; i++ {
		if t.kinds[i] == dataRow && t.rows.read(i, &other) == nil &&
			!slices.ContainsFunc(columns, differs) {
			return true
		}
	}
	return false
}

// combinesTotals reports whether size is the sum or the difference of the last total and another
// one, or the first total less all others. Signs do not count, since reports write expenses with
// either.
func (t *totalSearch) combinesTotals(size juno.Amount) bool {
	all := slices.Concat(t.recent...)
	if len(all) < 2 {
		return false
	}
	for k := len(all) - len(t.recent[len(t.recent)-1]); k < len(all); k++ {
		for _, other := range all[:k] {
			if size.Equal(plus(other, all[k])) || size.Equal(minus(other, all[k]).Abs()) {
				return true
			}
		}
	}
	return len(t.recent) > 2 && size.Equal(t.remainder.Abs())
}

// groupLevelsMax is how many levels of subtotals groupRows looks for.
const groupLevelsMax = 4

// rowAmount is the amount of a row in one column.
type rowAmount struct {
	juno.Amount
	index, line int
}

// groupRows returns the subtotals without a label that make the rows above add up to a multiple of
// r. A pivot table has them, above or below the members of each group.
func (t *totalSearch) groupRows(r *row) []rowAmount {
	columns := t.columnsOf(r)
	if !t.options.inSQL || len(columns) == 0 {
		return nil
	}
	column := columns[0]
	total, err := t.amountAt(r, column, column)
	if err != nil || total.Sign() == 0 {
		return nil
	}
	var sum juno.Amount
	for key, x := range t.whole {
		if key.column == column {
			sum = plus(sum, plus(x.in, x.out))
		}
	}
	levels := 0
	for ; !sum.Equal(total.Amount); levels++ {
		if levels == groupLevelsMax {
			return nil
		}
		sum = minus(sum, total.Amount)
	}
	var rows []rowAmount
	var other row
	for i := t.first; i < r.index; i++ {
		if t.kinds[i] != dataRow || t.rows.read(i, &other) != nil {
			continue
		}
		if a, err := t.amountAt(&other, column, column); err == nil && a.Sign() != 0 {
			rows = append(rows, rowAmount{a.Amount, i, other.line})
		}
	}
	for range 2 {
		// If every group has one member, the rows are just pairs of equal amounts.
		heads, rest, ok := cutGroups(rows, total.Amount, levels)
		if ok && len(rest) == 0 && len(rows)-len(heads) > len(heads)/max(levels, 1) {
			return heads
		}
		slices.Reverse(rows)
	}
	return nil
}

// cutGroups takes from rows the groups that add up to total. Each has some levels of subtotals,
// which precede their members. It returns those subtotals, and the rows after the groups.
func cutGroups(rows []rowAmount, total juno.Amount, levels int) (heads, rest []rowAmount, ok bool) {
	for total.Sign() != 0 {
		if len(rows) == 0 {
			return nil, nil, false
		}
		head := rows[0]
		total, rows = minus(total, head.Amount), rows[1:]
		if levels > 0 {
			var inner []rowAmount
			if inner, rows, ok = cutGroups(rows, head.Amount, levels-1); !ok {
				return nil, nil, false
			}
			heads = append(append(heads, head), inner...)
		}
	}
	return heads, rows, true
}

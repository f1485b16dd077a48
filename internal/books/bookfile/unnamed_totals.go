package bookfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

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
	listed listedRows
	// lastSum is the last row that had the sum of the rows above it, perhaps by chance, or nil.
	lastSum *sumRow

	recent     [][]juno.Amount // the sizes of the amounts of the last totals
	remainder  juno.Amount     // the first total less all later ones
	totalShape rowShape        // of the last total
}

// sumRow is a row that has the sum of the rows above it.
type sumRow struct {
	row
	label   string
	terms   int  // the number of rows that add up to it
	flagged bool // it is unclear already
	// above and below add up the rows of data before it and after it.
	above, below tallies
}

// seeData adds the current row, which is data, to the evidence.
func (t *totalSearch) seeData(r *row) {
	// A row without amounts is only a heading.
	if slices.ContainsFunc(t.cells, cellTally.isFilled) {
		t.common &= shapeOf(r)
	}
	if s := t.lastSum; s != nil && s.index != r.index {
		s.below.add(t.cells...)
	}
}

func (c cellTally) isFilled() bool { return c.ins+c.outs > 0 }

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
	for _, c := range t.tallyRow(r, nil) {
		if c.isFilled() {
			sizes = append(sizes, c.sum().Abs())
		}
	}
	return sizes
}

// flagUnnamed reports whether r, which has no sure label, seems to be a total, and records that.
func (t *totalSearch) flagUnnamed(r *row) bool {
	terms := max(t.rowsInSum(r, t.section), t.rowsInSum(r, t.whole))
	cause := t.unnamedCause(r, terms)
	if again := t.repeatsSumRow(r); again > 0 {
		terms, cause = again, sumOfRows
	}
	// An amount that merely equals the row above does not displace an earlier sum.
	if cause != "" || terms > 1 || terms == 1 && t.lastSum == nil {
		t.lastSum = &sumRow{
			row: row{index: r.index, line: r.line, cells: slices.Clone(r.cells)}, terms: terms,
			label: firstWord(r), flagged: cause != "", above: t.whole.with(nil), below: tallies{},
		}
	}
	if cause != "" {
		t.flag(r, cause)
		t.seeTotal(r)
	}
	return cause != ""
}

// unnamedCause says why r, to which terms rows add up, seems to be a total. It returns "" if r is
// data. The less r looks like the rows of data, the fewer rows need to add up to it.
func (t *totalSearch) unnamedCause(r *row, terms int) string {
	if terms == 0 && !t.closed {
		return ""
	}
	sizes := t.sizesOf(r)
	if len(sizes) == 0 {
		return ""
	}
	shape, final := shapeOf(r), len(t.tail) > 0 && r.index == t.tail[len(t.tail)-1]
	// A result can also stand between the sections of a report, where it looks like their totals.
	result := t.closed && (final || len(t.recent) > 1 && shape == t.totalShape &&
		!slices.ContainsFunc(r.cells, isWrittenDate))
	// A transaction rarely has both a debit and a credit.
	odd := t.common != everyCell && shape.lacks(t.common) ||
		t.hasAmountIn(t.at[roleDebit]) && t.hasAmountIn(t.at[roleCredit])
	switch {
	case terms > 1 && (result || odd), terms == 1 && odd && shape == t.totalShape,
		(final && terms > 2 || isUnlikelySum(sizes[0], terms)) && !t.repeatsAmounts():
		return sumOfRows
	case result && t.combinesTotals(sizes[0]):
		return "the amount follows from the totals above, so the row may be their result"
	}
	return ""
}

func (t *totalSearch) hasAmountIn(column int) bool {
	return slices.ContainsFunc(t.cells, func(c cellTally) bool {
		return c.key.column == column && c.isFilled()
	})
}

// repeatsSumRow returns the number of rows that add up to r, if r begins with the same word as
// t.lastSum and is a sum too: of the rows since, or of the other side of the rows before. Two such
// rows are hardly chance, so it flags the earlier one. Otherwise it returns 0.
func (t *totalSearch) repeatsSumRow(r *row) int {
	s := t.lastSum
	if s == nil || firstWord(r) != s.label {
		return 0
	}
	t.lastSum = nil
	terms := max(t.rowsInSum(r, s.below), t.rowsInSum(r, s.above.with(s.below)))
	switch {
	case s.flagged:
		return terms
	// With the same amount, the two rows are more likely a repeated payment.
	case terms == 0 || s.label == "" || s.terms+terms < 3 ||
		slices.EqualFunc(t.sizesOf(r), t.sizesOf(&s.row), juno.Amount.Equal):
		return 0
	}
	t.flag(&s.row, sumOfRows)
	t.seeTotal(&s.row)
	t.whole = s.above.with(s.below)
	return terms
}

// firstWord returns the first word of the first text of a row.
func firstWord(r *row) string {
	for _, cell := range r.cells {
		if first, _ := utf8.DecodeRuneInString(cell); unicode.IsLetter(first) {
			word, _, _ := strings.Cut(cell, " ")
			return word
		}
	}
	return ""
}

// mixedTermsMax is the most rows of both signs whose sum counts as evidence before the end of a
// file. Such a sum stays as small as the amounts, so among thousands of rows some would equal it.
const mixedTermsMax = 100

// rowsInSum returns how many rows of some tallies add up to the current row r, or 0 if they do not.
// It is enough that only the incoming or only the outgoing rows do.
func (t *totalSearch) rowsInSum(r *row, of tallies) (n int) {
	for _, c := range t.cells {
		if c.isFilled() {
			n = max(n, t.termsOf(r, c, of))
		}
	}
	// Most rows end here, without the slow choice of the columns.
	if n == 0 {
		return 0
	}
	columns := t.columnsOf(r)
	n = 0
	for _, c := range t.cells {
		if c.isFilled() && slices.Contains(columns, c.key.column) {
			terms := t.termsOf(r, c, of)
			if terms == 0 {
				return 0
			}
			n = max(n, terms)
		}
	}
	return n
}

// termsOf is rowsInSum for the cell c of r.
func (t *totalSearch) termsOf(r *row, c cellTally, of tallies) int {
	var x tally
	if own := of[c.key]; own != nil {
		x = *own
	} else if c.key.currency == "" {
		// A total need not name the currency of its rows.
		for key, other := range of {
			if key.column == c.key.column && !key.skipped {
				x = x.plus(*other)
			}
		}
	}
	switch a := c.sum(); {
	case a.Equal(x.in):
		return x.ins
	case a.Equal(x.out):
		return x.outs
	case t.isTotalOf(amount{Amount: a, column: c.key.column}, x, false) &&
		(x.ins+x.outs <= mixedTermsMax || slices.Contains(t.tail, r.index)):
		return x.ins + x.outs
	}
	return 0
}

// repeatsAmounts reports whether a row above has the amounts of the current one. In 10, -10, 10, 10
// the sum matches by chance.
func (t *totalSearch) repeatsAmounts() bool {
	own := t.fingerprint(noColumn)
	for _, other := range slices.Backward(t.listed.prints[0]) {
		if other == own {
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

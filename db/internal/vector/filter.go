package vector

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// filter returns the subset of the given rows for which a condition is true. The result is valid
// until the next call.
type filter func(rows []row) []row

// verdict says for which rows of a block a condition is true.
type verdict uint8

const (
	someRows verdict = iota
	noRow
	everyRow
)

// condition is a compiled operand of the AND in WHERE.
type condition struct {
	keep         filter
	checkSummary func(*columns.Summary) verdict // evaluates it on the summary of a block
	columns      columns.Set
	safe         bool // whether cannotFail is true of it
}

func alwaysSomeRows(*columns.Summary) verdict { return someRows }

func (w *worker) compileConditions() []condition {
	list := make([]condition, len(w.conditions))
	for i, e := range w.conditions {
		c := condition{
			keep: w.filter(e), checkSummary: alwaysSomeRows, columns: uses(e), safe: cannotFail(e),
		}
		if b := w.boundOf(e); b != nil && counted.Has(b.column) {
			c.checkSummary = b.checkSummary
		}
		list[i] = c
	}
	return list
}

// filter compiles a condition.
func (w *worker) filter(e *tree.Expr) filter {
	// Two comparisons with a fixed value have loops of their own: any comparison of a counted
	// column, and an equality of a coded one. The empty text is excluded, because its code stands
	// for NULL.
	//
	// The empty case takes a condition with few distinct values. It is cached as a whole below,
	// even if it is an AND or an OR.
	switch b := w.boundOf(e); {
	case b != nil && counted.Has(b.column):
		return b.byRange()
	case b != nil && coded.Has(b.column) && e.Name == "=" && b.value.Text != "":
		return b.byCode()
	case w.hasFewValues(e):
	case e.Op == tree.OpAnd:
		return w.conjunction(e.Args)
	case e.Op == tree.OpOr:
		return w.disjunction(e.Args)
	}
	// truth writes 1 for each row that meets the condition, and 0 for the others.
	value := w.forMemo(e)
	truth := w.memoized(e, func(r row) uint32 { return uint32(oneIf(isTrue(value(r)))) })
	holds, out, candidates := w.newIDs(), w.newRows(), w.likeCandidates(e)
	return func(rows []row) []row {
		if candidates != nil {
			rows = candidates(rows)
		}
		truth(rows, holds)
		// This loop, like the others here, avoids a branch: it writes every row, and advances only
		// past those that it keeps.
		n := 0
		for _, r := range rows {
			out[n] = r
			n += int(holds[r])
		}
		return out[:n]
	}
}

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (w *worker) filters(list []*tree.Expr) (filters []filter) {
	for _, e := range list {
		filters = append(filters, w.filter(e))
	}
	return filters
}

func (w *worker) conjunction(list []*tree.Expr) filter {
	filters := w.filters(list)
	return func(rows []row) []row {
		for _, keep := range filters {
			rows = keep(rows)
		}
		return rows
	}
}

// disjunction compiles OR. Every operand gets all rows, and rest has the rows that no operand has
// kept so far.
func (w *worker) disjunction(list []*tree.Expr) filter {
	filters, failed, out := w.filters(list), w.newRows(), w.newRows()
	return func(rows []row) []row {
		rest := rows
		for _, keep := range filters {
			rest = without(failed, rest, keep(rows))
		}
		return without(out, rows, rest)
	}
}

// without writes to out the rows that are not in others. out may be rows itself.
func without(out, rows, others []row) []row {
	var drop [chunkRows]bool
	for _, r := range others {
		drop[r] = true
	}
	n := 0
	for _, r := range rows {
		out[n] = r
		n += oneIf(!drop[r])
	}
	return out[:n]
}

// bound is a comparison of a column with a fixed value that is not NULL, such as amount > 5.
type bound struct {
	w      *worker
	column columns.Column
	t      types.Type
	value  types.Value
	holds  [3]bool // its result if the column is less than, equal to, greater than value
}

// boundOf returns the bound that an expression is, or nil. IS and IS NOT, which begin with 'I', are
// no bounds.
func (w *worker) boundOf(e *tree.Expr) *bound {
	if e.Op != tree.OpCompare || e.Name[0] == 'I' {
		return nil
	}
	for i, a := range e.Args {
		c, bare := columnOf(a)
		if !bare || uses(e.Args[1-i]) != 0 {
			continue
		}
		b := &bound{w, c, a.Type, w.fixed(e.Args[1-i]), outcomes(e.Name)}
		// The column is on the right: 5 < amount is amount > 5.
		if i == 1 {
			slices.Reverse(b.holds[:])
		}
		if !b.value.IsNull() {
			return b
		}
	}
	return nil
}

// side returns the position in holds for a value of the column: 0 if it is less than b.value, 1 if
// it is equal, and 2 if it is greater.
func (b *bound) side(v types.Value) int { return 1 + sign(b.w.compare(b.t, v, b.value)) }

// span returns the least and the greatest integer of a counted column.
func span(c columns.Column) (first, last int64) {
	switch c {
	case columns.CommittedAt:
		return 0, 253402300799999 // the end of the year 9999
	case columns.Date:
		return 0, 9999_12_31
	}
	return math.MinInt64, math.MaxInt64
}

// checkSummary decides the comparison for a whole block, if the block's least and greatest value
// allow that.
func (b *bound) checkSummary(s *columns.Summary) verdict {
	k := ranking{column: b.column}
	low, high := limits(b.column, s)
	// possible has the results for all sides on which a value of the block can lie.
	possible := b.holds[b.side(k.valueOf(&low)) : b.side(k.valueOf(&high))+1]
	switch {
	case !slices.Contains(possible, true):
		return noRow
	// A commit time of 0 is shown as NULL, for which no comparison holds.
	case !slices.Contains(possible, false) && (b.column != columns.CommittedAt || low.n > 0):
		return everyRow
	}
	return someRows
}

// interval is the integers from first to last; it is empty if first is greater.
type interval struct{ first, last int64 }

// from returns the integers of the column whose side is at least the given one: with 1 those at or
// above b.value, and with 2 those above it. The binary search uses the comparison of the type, so
// nothing here needs to know how the value is written.
func (b *bound) from(side, scale int) interval {
	low, last := span(b.column)
	reaches := func(n int64) bool { return b.side(valueOf(b.column, n, scale)) >= side }
	if !reaches(last) {
		return interval{1, 0}
	}
	for high := last; low < high; {
		if middle := low + int64(uint64(high-low)/2); reaches(middle) {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return interval{low, last}
}

// accepted returns the integers for which the comparison holds, at a scale. If inverted is set, it
// holds for the integers outside the interval instead. For example, amount < 5 at scale 2 gives the
// integers from 500 on, inverted.
func (b *bound) accepted(scale int) (_ interval, inverted bool) {
	// The first case is > and its negation <=, and the second is >= and <. What remains is = and
	// <>.
	switch b.holds {
	case [3]bool{false, false, true}, [3]bool{true, true, false}:
		return b.from(2, scale), b.holds[0]
	case [3]bool{false, true, true}, [3]bool{true, false, false}:
		return b.from(1, scale), b.holds[0]
	}
	in := b.from(1, scale)
	// No integer equals the value, as for amount = 0.001 at scale 2.
	if in.first > in.last || b.side(valueOf(b.column, in.first, scale)) != 1 {
		return interval{1, 0}, b.holds[0]
	}
	return interval{in.first, in.first}, b.holds[0]
}

// byRange compiles the bound on a counted column to a test of the stored integers. The interval
// depends on the scale of a block's amounts.
func (b *bound) byRange() filter {
	w, out, value := b.w, b.w.newRows(), b.w.column(b.column)
	isAmount, byScale, inverted := b.column == columns.Amount, map[int]interval{}, false
	return func(rows []row) []row {
		scale := w.scale * oneIf(isAmount)
		in, ok := byScale[scale]
		if !ok {
			in, inverted = b.accepted(scale)
			byScale[scale] = in
		}
		ints, n, out := w.ints[b.column], 0, out
		// The fast loop below needs an interval that is not empty, and units for all amounts.
		if isAmount && len(w.exact) > 0 || in.first > in.last {
			for _, r := range rows {
				holds := (ints[r] >= in.first && ints[r] <= in.last) != inverted
				if isAmount && w.isExact(r) {
					holds = b.holds[b.side(value(r))]
				}
				out[n] = r
				n += oneIf(holds)
			}
			return out[:n]
		}
		// One unsigned comparison tests both ends of the interval.
		width, flip := uint64(in.last-in.first), oneIf(inverted)
		for _, r := range rows {
			out[n] = r
			n += oneIf(uint64(ints[r]-in.first) <= width) ^ flip
		}
		return out[:n]
	}
}

// byCode compiles an equality on a coded column to a comparison of codes.
func (b *bound) byCode() filter {
	if b.value.Class != types.String {
		check(errClass)
	}
	w, out := b.w, b.w.newRows()
	code, known := w.scan.Dictionary(b.column).Code(b.value.Text)
	return func(rows []row) []row {
		if !known {
			return nil
		}
		codes, n := w.codes[b.column], 0
		for _, r := range rows {
			out[n] = r
			n += oneIf(codes[r] == code)
		}
		return out[:n]
	}
}

// likeCandidates returns a filter that cheaply drops rows that cannot match a LIKE or ILIKE on a
// textual column. For example, with '%rent%may' it searches for "rent" in upper or lower case,
// which is the longest ASCII part of the pattern without a wildcard. It returns nil for other
// conditions, and for a pattern that is very long, has no such part, or has a backslash, which may
// escape a wildcard.
func (w *worker) likeCandidates(e *tree.Expr) filter {
	if e.Op != tree.OpCall || e.Func.Name != "~~" && e.Func.Name != "~~*" || len(e.Args) != 2 {
		return nil
	}
	c, bare := columnOf(e.Args[0])
	if !bare || !textual.Has(c) || uses(e.Args[1]) != 0 {
		return nil
	}
	pattern, literal := w.fixed(e.Args[1]).Text, ""
	for part := range strings.FieldsFuncSeq(pattern, func(r rune) bool {
		return r == '%' || r == '_' || r >= utf8.RuneSelf
	}) {
		if len(part) > len(literal) {
			literal = part
		}
	}
	if literal == "" || strings.Contains(pattern, `\`) || len(pattern) > chunkRows {
		return nil
	}
	contains, out := MayContain, w.newRows()
	// A literal without letters has only one case, and allows the faster search.
	if strings.ToLower(literal) == strings.ToUpper(literal) {
		contains = strings.Contains
	}
	return func(rows []row) []row {
		n := 0
		for _, r := range rows {
			out[n] = r
			n += oneIf(contains(w.text(c, r), literal))
		}
		return out[:n]
	}
}

// MayContain reports whether a text may contain an ASCII literal, ignoring case. The literal must
// not be empty. The result is false only if the text is ASCII and lacks the literal.
func MayContain(text, literal string) bool {
	// Setting this bit makes an ASCII letter lower case. It also makes some other characters equal,
	// which only lets more texts pass.
	const lower = 'a' - 'A'
	first := literal[0] | lower
	for i := range len(text) {
		if c := text[i]; c >= utf8.RuneSelf {
			return true
		} else if c|lower != first {
			continue
		}
		n := 1
		for n < len(literal) && i+n < len(text) && text[i+n]|lower == literal[n]|lower {
			n++
		}
		if n == len(literal) {
			return true
		}
	}
	return false
}

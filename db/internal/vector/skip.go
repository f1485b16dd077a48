package vector

import (
	"math"
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
)

// Times, and mostly dates, grow along the log. So a Top, a min or a max usually finds its result in
// the first blocks that it reads from the right end, and skips the others by their summaries. The
// order of reading changes no result: min and max do not depend on it, and a Top breaks ties by the
// position of a row.

// readOrder is an order in which blocks, and the chunks of a block, are read.
type readOrder uint8

const (
	forward  readOrder = iota
	backward           // from the end
	inward             // from both ends in turn, for a min together with a max
)

// nth returns which of n items is read after i others.
func (o readOrder) nth(i, n int) int {
	switch {
	case o == backward:
		return n - 1 - i
	case o == inward && i%2 == 0:
		return n - 1 - i/2
	case o == inward:
		return i / 2
	}
	return i
}

// rowsAlone returns how many rows the first worker reads alone if its sink can skip blocks. Another
// worker would read blocks of its own before it could skip any. The measure is the largest block,
// because single payments leave many small ones at the end of the log.
func rowsAlone(scan columns.Scan) int {
	const blocksAlone = 3
	largest := 0
	for block := range scan.Blocks() {
		largest = max(largest, scan.Summary(block).Rows)
	}
	return blocksAlone * largest
}

// extremeGroups is the sink of a Groups fragment that can skip blocks. All its aggregates are a min
// or a max of a counted column, without FILTER, so a summary bounds the values that a block offers.
type extremeGroups struct {
	*groups
	states []*extremes
	// countMax is the most groups that there can be. Until all of them have been seen, any block
	// may have a new one.
	countMax int
}

// skipping returns a sink for the groups that skips blocks, and the order in which it should get
// them. A max is usually in the last blocks, and a min in the first. It returns nil if the fragment
// does not allow skipping.
func (g *groups) skipping() (*extremeGroups, readOrder) {
	s, mins := &extremeGroups{groups: g, countMax: g.w.groupsMax()}, 0
	for _, a := range g.aggregates {
		x, ok := a.state.(*extremes)
		if !ok || !x.counted || x.keep != nil || a.filter != nil {
			return nil, forward
		}
		s.states, mins = append(s.states, x), mins+oneIf(x.direction < 0)
	}
	switch {
	case g.w.Kind != Groups || len(s.states) == 0 || s.countMax == math.MaxInt:
		return nil, forward
	case mins == 0:
		return s, backward
	case mins == len(s.states):
		return s, forward
	}
	return s, inward
}

// ReadsFewBlocks reports whether the fragment will probably skip most blocks, because it asks only
// for the first and last dates or times of a few groups.
func (f *Fragment) ReadsFewBlocks() bool {
	isEnd := func(e *tree.Expr) bool {
		return direction(e) != 0 && e.Aggregate.Filter == nil &&
			(is(e.Args[0], columns.Date) || is(e.Args[0], columns.CommittedAt))
	}
	return f.Kind == Groups && f.sets == nil && f.aggregates != nil && all(f.aggregates, isEnd) &&
		f.groupsMax() < math.MaxInt
}

// groupsMax returns how many groups the conditions allow, or math.MaxInt if they set no bound of at
// most boundMax. For example, GROUP BY account has at most two groups WHERE account IN ('a', 'b').
func (f *Fragment) groupsMax() int {
	const boundMax = 1024 // with more groups, comparing each with a summary does not pay
	count := 1
	for _, key := range f.keys {
		values := boundMax + 1
		if c, bare := columnOf(key); bare && coded.Has(c) {
			for _, e := range f.conditions {
				if n := listedValues(e, c); n > 0 {
					values = min(values, n)
				}
			}
		}
		if count *= values; count > boundMax {
			return math.MaxInt
		}
	}
	return count
}

// listedValues returns the number of fixed values if a condition is "column = value" or "column IN
// (value, …)" for a coded column, and otherwise 0. Only a comparison of the type text counts, under
// which no two different names are equal.
func listedValues(e *tree.Expr, c columns.Column) int {
	isList := e.Op == tree.OpIn || e.Op == tree.OpCompare && e.Name == "="
	if !isList || e.Args[0].Op != tree.OpColumn || !is(e.Args[0], c) || uses(e.Args[1:]...) != 0 {
		return 0
	}
	return len(e.Args) - 1
}

func (s *extremeGroups) needs(summary *columns.Summary) (columns.Set, bool) {
	mayImprove := func(x *extremes) bool { return x.mayImprove(summary) }
	return s.columns, s.count == s.countMax && !slices.ContainsFunc(s.states, mayImprove)
}

func (s *extremeGroups) merge(other sink) { s.groups.merge(other.(*extremeGroups).groups) }

// mayImprove reports whether a block may have a better value for any group.
func (x *extremes) mayImprove(s *columns.Summary) bool {
	limit, high := limits(x.column, s)
	if x.direction > 0 {
		limit = high
	}
	for i := range x.best {
		if best := &x.best[i]; best.isNull() || x.direction*x.compare(&limit, best) > 0 {
			return true
		}
	}
	return false
}

package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// supportsPercentile reports whether a worker can compute a call of percentile_disc. The call must
// have one fixed fraction, rank a counted column, and have no DISTINCT, no currency to check and no
// unsupported FILTER. Args[0] is the fraction, and Args[1] the ranked expression.
func (f *Fragment) supportsPercentile(e *tree.Expr) bool {
	a := e.Aggregate
	if len(e.Args) != 2 || len(a.Order) != 1 || a.Distinct || a.Currency != nil {
		return false
	}
	c, bare := columnOf(e.Args[1])
	return bare && counted.Has(c) && is(a.Order[0].Expr, c) && e.Args[0].Type == types.Float8 &&
		f.isFixed(e.Args[0]) && f.supports(e.Args[1], a.Order[0].Expr, a.Filter)
}

// percentiles is the state of percentile_disc. It keeps the stored integer of each row, and sorts
// them at the end.
type percentiles struct {
	w          *worker
	column     columns.Column
	fraction   float64
	descending bool
	scale      int // the scale of values, if they are amounts
	// values has the integers of each group.
	values [][]int64
}

func (w *worker) newPercentiles(e *tree.Expr) *percentiles {
	fraction := w.fixed(e.Args[0])
	if fraction.Class != types.Float || numbers.CheckFraction(fraction) != nil {
		// This gives up the vectorized execution of the query.
		check(errClass)
	}
	c, _ := columnOf(e.Args[1])
	return &percentiles{
		w: w, column: c, fraction: fraction.Float, descending: e.Aggregate.Order[0].Descending,
	}
}

func (p *percentiles) grow(n int) { p.values = grown(p.w, p.values, n) }

// factorTo returns the factor that converts amounts of a scale to the state's scale. It first
// raises the state's scale if that is lower.
func (p *percentiles) factorTo(scale int) int64 {
	if scale > p.scale {
		for _, values := range p.values {
			for i := range values {
				values[i] = times(values[i], powersOfTen[scale-p.scale])
			}
		}
		p.scale = scale
	}
	return powersOfTen[p.scale-scale]
}

// times returns n*factor, where factor is a power of ten. If that overflows, it gives up the
// fragment with errClass.
func times(n, factor int64) int64 {
	if factor > 1 && n*factor/factor != n {
		check(errClass)
	}
	return n * factor
}

func (p *percentiles) put(group uint32, n int64) {
	values := &p.values[group]
	*values = grown(p.w, *values, len(*values)+1)
	(*values)[len(*values)-1] = n
}

// add collects the integers of some rows. It gives up on an exact amount, which has no units.
func (p *percentiles) add(rows []row, groups *ids) {
	isAmount, factor := p.column == columns.Amount, int64(1)
	if isAmount {
		factor = p.factorTo(p.w.scale)
	}
	for _, r := range rows {
		if isAmount && p.w.isExact(r) {
			check(errClass)
		}
		p.put(groups[r], times(p.w.ints[p.column][r], factor))
	}
}

func (p *percentiles) merge(state state, to []uint32) {
	other := state.(*percentiles)
	factor := p.factorTo(other.scale)
	for i, values := range other.values {
		for _, n := range values {
			p.put(to[i], times(n, factor))
		}
	}
}

func (p *percentiles) finish() {
	for _, values := range p.values {
		slices.Sort(values)
		check(p.w.Work(len(values)))
	}
}

func (p *percentiles) result(group uint32) (types.Value, error) {
	values := p.values[group]
	if len(values) == 0 {
		return types.Value{}, nil
	}
	at := numbers.DiscreteRank(p.fraction, len(values))
	if p.descending {
		at = len(values) - 1 - at
	}
	return valueOf(p.column, values[at], p.scale), nil
}

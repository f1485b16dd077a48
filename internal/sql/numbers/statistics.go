package numbers

import (
	"math"

	"juno/internal/sql/types"
)

// spread says which measure of dispersion an aggregate returns.
type spread struct {
	name   string
	sample int64 // 1 for a sample, 0 for a population
	// root is set for the standard deviation, which is the square root of the variance.
	root bool
}

func statistics() (list []*types.Signature) {
	for _, s := range []spread{
		{"stddev", 1, true},
		{"stddev_samp", 1, true},
		{"stddev_pop", 0, true},
		{"variance", 1, false},
		{"var_samp", 1, false},
		{"var_pop", 0, false},
	} {
		exact := func() types.Aggregator { return &exactSpread{spread: s} }
		for _, t := range []types.Type{types.Int2, int4, int8, numeric} {
			list = append(list, aggregate(s.name, exact, numeric, t))
		}
		inexact := func() types.Aggregator { return &floatSpread{spread: s} }
		for _, t := range floatTypes {
			list = append(list, aggregate(s.name, inexact, float8, t))
		}
	}
	for _, r := range regressions {
		state := func() types.Aggregator { return &regression{result: r.result} }
		list = append(list, aggregate(r.name, state, float8, float8, float8))
	}
	count := func() types.Aggregator { return new(pairs) }
	return append(list, aggregate("regr_count", count, int8, float8, float8))
}

// exactSpread is the variance or standard deviation of integers or numerics.
type exactSpread struct {
	spread
	count          int64
	terms, squares total
}

// Step implements types.Aggregator.
func (s *exactSpread) Step(c *types.Call, args []types.Value) error { return s.add(c, args[0], 1) }

// Inverse implements types.Inverter.
func (s *exactSpread) Inverse(c *types.Call, args []types.Value) error {
	return s.add(c, args[0], -1)
}

func (s *exactSpread) add(c *types.Call, v types.Value, times int64) error {
	d, err := Of(c.Env, v)
	if err == nil {
		s.count += times
		err = s.terms.add(c.Env, d, times)
	}
	if err == nil {
		err = s.squares.add(c.Env, d.Mul(d), times)
	}
	return named(c.Env, s.name, err)
}

// Result implements types.Aggregator.
func (s *exactSpread) Result(c *types.Call) (types.Value, error) {
	if s.count <= s.sample {
		return types.Value{}, nil
	}
	n, sum := Decimal{small: s.count}, s.terms.sum()
	if err := c.Work(cost(2 * sum.size())); err != nil {
		return types.Value{}, err
	}
	// The variance is (n × Σx² - (Σx)²) / (n × (n - sample)).
	num, den := n.Mul(s.squares.sum()).Sub(sum.Mul(sum)), n.Mul(Decimal{small: s.count - s.sample})
	if num.Sign() == 0 {
		return types.Str("0"), nil
	}
	d, err := num.Div(c.Env, den)
	if s.root {
		d = d.root(quotientScale(num.Finite(), den))
	}
	return numericResult(c, s.name, d, err)
}

// moments holds the sum of floats and of their squared deviations, by the method of Youngs and
// Cramer. The order of the operations decides the last bit, and is PostgreSQL's.
type moments struct{ n, sum, squares float64 }

// next adds x to the count and the sum, and returns n times its distance from the new mean.
func (m *moments) next(x float64) float64 {
	m.n++
	m.sum += x
	return float64(x*m.n) - m.sum
}

func (m *moments) add(x float64) error {
	before := m.sum
	if distance := m.next(x); m.n > 1 {
		m.squares += distance * distance / (m.n * (m.n - 1))
	}
	return m.check(before, x)
}

// check returns an error if adding x overflowed. An infinite input is not an error, but makes the
// deviation NaN.
func (m *moments) check(sumBefore, x float64) error {
	switch {
	case infinite(sumBefore) || infinite(x):
		m.squares = math.NaN()
	case infinite(m.sum) || infinite(m.squares):
		return floatOverflow()
	}
	return nil
}

// floatSpread is the state of the variance or standard deviation of floats.
type floatSpread struct {
	spread
	moments
}

// Step implements types.Aggregator.
func (s *floatSpread) Step(_ *types.Call, args []types.Value) error {
	return s.add(floatOf(args[0]))
}

// Result implements types.Aggregator.
func (s *floatSpread) Result(c *types.Call) (types.Value, error) {
	if s.n <= float64(s.sample) {
		return types.Value{}, nil
	}
	x := s.squares / (s.n - float64(s.sample))
	if s.root {
		x = math.Sqrt(x)
	}
	return float(c, x, true, true)
}

// regression is the state of the aggregates of two variables.
type regression struct {
	x, y     moments
	products float64 // of the deviations
	result   func(r *regression) (value float64, defined bool)
}

// regressions lists the aggregates of two variables. Each computes its result from the final state,
// and the result is NULL if defined is false.
var regressions = []struct {
	name   string
	result func(r *regression) (value float64, defined bool)
}{
	{"covar_pop", func(r *regression) (float64, bool) { return r.products / r.x.n, true }},
	{"covar_samp", func(r *regression) (float64, bool) {
		return r.products / (r.x.n - 1), r.x.n > 1
	}},
	{"regr_avgx", func(r *regression) (float64, bool) { return r.x.sum / r.x.n, true }},
	{"regr_avgy", func(r *regression) (float64, bool) { return r.y.sum / r.y.n, true }},
	{"regr_sxx", func(r *regression) (float64, bool) { return r.x.squares, true }},
	{"regr_syy", func(r *regression) (float64, bool) { return r.y.squares, true }},
	{"regr_sxy", func(r *regression) (float64, bool) { return r.products, true }},
	{"regr_slope", func(r *regression) (float64, bool) {
		return r.products / r.x.squares, r.x.squares != 0
	}},
	{"regr_intercept", func(r *regression) (float64, bool) {
		return (r.y.sum - r.x.sum*r.products/r.x.squares) / r.x.n, r.x.squares != 0
	}},
	{"corr", func(r *regression) (float64, bool) {
		return r.products / math.Sqrt(r.x.squares*r.y.squares), r.x.squares != 0 && r.y.squares != 0
	}},
	{"regr_r2", func(r *regression) (float64, bool) {
		if r.y.squares == 0 {
			return 1, r.x.squares != 0
		}
		return r.products * r.products / (r.x.squares * r.y.squares), r.x.squares != 0
	}},
}

// Step implements types.Aggregator.
func (r *regression) Step(_ *types.Call, args []types.Value) error {
	y, x := floatOf(args[0]), floatOf(args[1])
	sumX, sumY := r.x.sum, r.y.sum
	if dx, dy := r.x.next(x), r.y.next(y); r.x.n > 1 {
		weight := 1 / (r.x.n * (r.x.n - 1))
		r.x.squares += float64(dx * dx * weight)
		r.y.squares += float64(dy * dy * weight)
		r.products += float64(dx * dy * weight)
	}
	if err := r.x.check(sumX, x); err != nil {
		return err
	}
	if err := r.y.check(sumY, y); err != nil {
		return err
	}
	if math.IsNaN(r.x.squares + r.y.squares) {
		r.products = math.NaN()
	}
	return nil
}

// Result implements types.Aggregator.
func (r *regression) Result(c *types.Call) (types.Value, error) {
	x, defined := r.result(r)
	if r.x.n == 0 || !defined {
		return types.Value{}, nil
	}
	return float(c, x, true, true)
}

// pairs is the state of regr_count: the number of rows in which neither argument is NULL.
type pairs int64

// Step implements types.Aggregator.
func (p *pairs) Step(*types.Call, []types.Value) error {
	*p++
	return nil
}

// Result implements types.Aggregator.
func (p *pairs) Result(*types.Call) (types.Value, error) { return types.Int(int64(*p)), nil }

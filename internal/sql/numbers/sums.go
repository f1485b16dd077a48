package numbers

import (
	"math"

	"juno/internal/sql/types"
)

// sums returns the aggregates sum and avg, and those on bits and booleans.
func sums() (list []*types.Signature) {
	sum := func() types.Aggregator { return &exactSum{name: "sum"} }
	avg := func() types.Aggregator { return &exactSum{name: "avg"} }
	for _, t := range []types.Type{types.Int2, int4, int8, numeric} {
		result := numeric
		if t == types.Int2 || t == int4 {
			result = int8
		}
		list = append(list, aggregate("sum", sum, result, t), aggregate("avg", avg, numeric, t))
	}
	for _, t := range floatTypes {
		list = append(list,
			aggregate("sum", func() types.Aggregator { return &floatSum{} }, t, t),
			aggregate("avg", func() types.Aggregator { return &floatMean{} }, float8, t))
	}
	for _, b := range bitwise {
		for _, t := range integerTypes {
			state := func() types.Aggregator { return &fold{apply: b.apply} }
			list = append(list, aggregate(b.aggregate, state, t, t))
		}
	}
	all := func() types.Aggregator { return &votes{all: true} }
	return append(list,
		aggregate("bool_and", all, types.Bool, types.Bool),
		aggregate("every", all, types.Bool, types.Bool),
		aggregate("bool_or", func() types.Aggregator { return &votes{} }, types.Bool, types.Bool))
}

// total adds up decimals. It adds in an int64 as long as it can, which needs no allocation.
type total struct {
	near, far Decimal // their sum is the total; far takes what would overflow near
	// scales counts the terms of each scale, so that terms can be removed again. If no term is a
	// fraction, the largest scale that has terms is the scale of the sum.
	scales []int64
	kept   int // the bytes charged to the memory budget so far
}

// add adds a term, or with times -1 removes it.
func (t *total) add(e *types.Env, d Decimal, times int64) error {
	if missing := d.scale + 1 - len(t.scales); missing > 0 {
		t.scales = append(t.scales, make([]int64, missing)...)
		if err := t.keep(e); err != nil {
			return err
		}
	}
	if t.scales[d.scale] += times; times < 0 {
		d = d.Neg()
	}
	if x, y, ok := aligned(t.near, d); ok {
		if sum, ok := add64(x, y); ok {
			t.near = Decimal{small: sum, scale: max(t.near.scale, d.scale)}
			return nil
		}
	}
	// The sum does not fit into near. If d itself does, it becomes the new near, and the old one
	// moves to far. Otherwise d is added to far.
	if d.isSmall() {
		d, t.near = t.near, d
	}
	t.far = t.far.Add(d)
	if t.far.den != nil && t.far.den.BitLen() > denominatorBitsMax {
		return amountOutOfRange()
	}
	if err := e.Work(cost(t.far.size())); err != nil {
		return err
	}
	return t.keep(e)
}

// keep charges the growth of the total to the memory budget, once that has reached 256 bytes.
func (t *total) keep(e *types.Env) error {
	more := 8*cap(t.scales) + t.far.size() - t.kept
	if more < 256 {
		return nil
	}
	t.kept += more
	return e.Keep(more)
}

// sum returns the total of the terms that have not been removed. If none of them is a fraction, it
// has their largest scale.
func (t *total) sum() Decimal {
	scale := len(t.scales) - 1
	for scale > 0 && t.scales[scale] == 0 {
		scale--
	}
	sum := t.near.Add(t.far)
	if sum.scale > scale {
		sum = sum.Trim()
	}
	return sum.padded(scale)
}

// exactSum is sum or avg of integers or numerics.
type exactSum struct {
	name  string
	count int64
	total total
}

// Step implements types.Aggregator.
func (s *exactSum) Step(c *types.Call, args []types.Value) error { return s.add(c, args[0], 1) }

// Inverse implements types.Inverter.
func (s *exactSum) Inverse(c *types.Call, args []types.Value) error { return s.add(c, args[0], -1) }

func (s *exactSum) add(c *types.Call, v types.Value, times int64) error {
	d, err := Of(c.Env, v)
	if err == nil {
		s.count += times
		err = s.total.add(c.Env, d, times)
	}
	return named(c.Env, s.name, err)
}

// Result implements types.Aggregator.
func (s *exactSum) Result(c *types.Call) (types.Value, error) {
	if s.count == 0 {
		return types.Value{}, nil
	}
	return SumResult(c, s.name, s.total.sum(), s.count)
}

// SumResult returns the result of the aggregate name, which is "sum" or "avg", from the sum of
// count terms. sum must have the largest scale of the terms.
func SumResult(c *types.Call, name string, sum Decimal, count int64) (types.Value, error) {
	if c.Result == int8 {
		n, ok := sum.Int64()
		return integer(c, name, n, ok)
	}
	var err error
	if name == "avg" {
		sum, err = sum.Div(c.Env, Decimal{small: count})
	}
	return numericResult(c, name, sum, err)
}

// floatSum is the state of sum over floats. It adds in the order of the rows; with ExactNumbers it
// compensates for rounding errors (Kahan summation). It has no Inverse, because removing a large
// term would not bring back the small terms that it absorbed.
type floatSum struct {
	count      int64
	sum, carry float64
}

// Step implements types.Aggregator.
func (s *floatSum) Step(c *types.Call, args []types.Value) error {
	x := floatOf(args[0]) - s.carry
	sum := s.sum + x
	if c.Result == types.Float4 {
		sum = float64(float32(sum))
	}
	switch s.count++; {
	case s.count == 1:
		sum = x
	case infinite(sum) && !infinite(x) && !infinite(s.sum) && !c.Profile.LooseTypes:
		return floatOverflow()
	case c.Profile.ExactNumbers && math.Abs(sum) <= math.MaxFloat64:
		s.carry = (sum - s.sum) - x
	}
	s.sum = sum
	return nil
}

// Result implements types.Aggregator.
func (s *floatSum) Result(c *types.Call) (types.Value, error) {
	if s.count == 0 {
		return types.Value{}, nil
	}
	return float(c, s.sum, true, true)
}

// floatMean is the state of avg over floats. As in PostgreSQL, it reports an overflow whenever the
// variance overflows. With ExactNumbers it only keeps the compensated sum.
type floatMean struct {
	sum     floatSum
	moments moments
}

// Step implements types.Aggregator.
func (m *floatMean) Step(c *types.Call, args []types.Value) error {
	if c.Profile.ExactNumbers {
		return m.sum.Step(c, args)
	}
	err := m.moments.add(floatOf(args[0]))
	m.sum.count, m.sum.sum = int64(m.moments.n), m.moments.sum
	return err
}

// Result implements types.Aggregator.
func (m *floatMean) Result(c *types.Call) (types.Value, error) {
	if m.sum.count == 0 {
		return types.Value{}, nil
	}
	return float(c, m.sum.sum/float64(m.sum.count), true, true)
}

// fold is the state of bit_and, bit_or and bit_xor.
type fold struct {
	apply func(x, y int64) int64
	value types.Value
}

// Step implements types.Aggregator.
func (f *fold) Step(_ *types.Call, args []types.Value) error {
	n := args[0].Int
	if !f.value.IsNull() {
		n = f.apply(f.value.Int, n)
	}
	f.value = types.Int(n)
	return nil
}

// Result implements types.Aggregator.
func (f *fold) Result(*types.Call) (types.Value, error) { return f.value, nil }

// votes is the state of bool_and if all is set, and otherwise of bool_or. count is the number of
// rows, and yes the number of those that are true.
type votes struct {
	all        bool
	count, yes int64
}

// Step implements types.Aggregator.
func (v *votes) Step(_ *types.Call, args []types.Value) error { return v.add(args[0], 1) }

// Inverse implements types.Inverter.
func (v *votes) Inverse(_ *types.Call, args []types.Value) error { return v.add(args[0], -1) }

func (v *votes) add(b types.Value, times int64) error {
	if v.count += times; b.Int != 0 {
		v.yes += times
	}
	return nil
}

// Result implements types.Aggregator.
func (v *votes) Result(*types.Call) (types.Value, error) {
	if v.count == 0 {
		return types.Value{}, nil
	}
	return types.Boolean(v.yes == v.count || !v.all && v.yes > 0), nil
}

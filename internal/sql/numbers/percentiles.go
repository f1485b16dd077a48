package numbers

import (
	"math"
	"unsafe"

	"juno/internal/sql/types"
)

// orderedSets returns the ordered-set aggregates, which are called with WITHIN GROUP (ORDER BY x).
// The arguments of a signature are the direct ones, which stand before WITHIN GROUP, and then x.
func orderedSets() []*types.Signature {
	list := []*types.Signature{
		aggregate("mode", func() types.Aggregator { return &mode{} }, types.AnyElement,
			types.AnyElement),
	}
	add := func(name string, pick picker, element, array types.Type) {
		state := func() types.Aggregator { return &percentiles{pick: pick} }
		one := aggregate(name, state, element, float8, element)
		many := aggregate(name, state, array, float8.Array(), element)
		one.Direct, many.Direct = 1, 1
		list = append(list, one, many)
	}
	add("percentile_disc", discrete, types.AnyElement, types.AnyArray)
	add("percentile_cont", continuous, float8, float8.Array())
	for _, t := range [][2]types.Type{
		{float8, types.Interval}, {float8.Array(), types.Interval.Array()},
	} {
		list = append(list, &types.Signature{
			Name: "percentile_cont", Args: []types.Type{t[0], types.Interval}, Result: t[1],
			Direct: 1, Role: types.AggregateRole,
			Refused: "use percentile_disc, or order by extract(epoch FROM x)",
		})
	}
	return list
}

// picker returns a percentile of sorted values, of which there is at least one.
type picker func(c *types.Call, sorted []types.Value, fraction float64) (types.Value, error)

func discrete(_ *types.Call, sorted []types.Value, fraction float64) (types.Value, error) {
	return sorted[DiscreteRank(fraction, len(sorted))], nil
}

// DiscreteRank returns the position, counted from 0, of the value that percentile_disc picks from n
// sorted values.
func DiscreteRank(fraction float64, n int) int {
	return max(int(math.Ceil(fraction*float64(n))), 1) - 1
}

func continuous(c *types.Call, sorted []types.Value, fraction float64) (types.Value, error) {
	whole, part := math.Modf(float64(fraction * float64(len(sorted)-1)))
	x := floatOf(sorted[int(whole)])
	if part > 0 {
		x += float64(part * (floatOf(sorted[int(whole)+1]) - x))
	}
	return float(c, x, true, true)
}

// percentiles is the state of percentile_disc and percentile_cont. It keeps all values, which
// arrive in sorted order.
type percentiles struct {
	pick      picker
	fractions types.Value // the requested fraction, or an array of them
	sorted    []types.Value
}

// Step implements types.Aggregator.
func (p *percentiles) Step(c *types.Call, args []types.Value) error {
	bytes := 2*int(unsafe.Sizeof(args[1])) + len(args[1].Text)
	if p.sorted == nil {
		p.fractions = args[0]
		bytes += len(args[0].Text)
	}
	p.sorted = append(p.sorted, args[1])
	return c.Keep(bytes)
}

// Result implements types.Aggregator.
func (p *percentiles) Result(c *types.Call) (types.Value, error) {
	if c.Args[0] == float8 || p.sorted == nil {
		return p.at(c, p.fractions)
	}
	list, err := c.List(p.fractions)
	if err != nil {
		return types.Value{}, err
	}
	bytes := 0
	for i, item := range list.Items {
		v, err := p.at(c, item.Value)
		if err != nil {
			return v, err
		}
		list.Items[i] = types.Item{Type: c.Args[1], Value: v}
		bytes += len(v.Text)
	}
	if err := c.Reserve(bytes); err != nil {
		return types.Value{}, err
	}
	return list.Value(), nil
}

func (p *percentiles) at(c *types.Call, fraction types.Value) (types.Value, error) {
	if err := CheckFraction(fraction); err != nil || fraction.IsNull() {
		return types.Value{}, err
	}
	return p.pick(c, p.sorted, floatOf(fraction))
}

// CheckFraction refuses the fraction of a percentile unless it is NULL or between 0 and 1.
func CheckFraction(fraction types.Value) error {
	if fraction.IsNull() {
		return nil
	}
	if x := floatOf(fraction); x < 0 || x > 1 {
		return types.Errorf(outOfRange, "percentile value %g is not between 0 and 1", x)
	}
	return nil
}

// mode is the state of the aggregate mode. Its input is sorted, so it looks for the first of the
// longest runs of equal values.
type mode struct {
	best, current      types.Value
	bestCount, counted int64
}

// Step implements types.Aggregator.
func (m *mode) Step(c *types.Call, args []types.Value) error {
	before := len(m.best.Text) + len(m.current.Text)
	if c.Compare(c.Args[0], m.current, args[0]) != 0 {
		m.current, m.counted = args[0], 0
	}
	if m.counted++; m.counted > m.bestCount {
		m.best, m.bestCount = m.current, m.counted
	}
	return c.Keep(len(m.best.Text) + len(m.current.Text) - before)
}

// Result implements types.Aggregator.
func (m *mode) Result(*types.Call) (types.Value, error) { return m.best, nil }

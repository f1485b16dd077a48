package native

import (
	"math/big"
	"slices"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// sums lists the Juno profile's sum of integers and booleans, which is an integer, and its avg of
// booleans. It also lists the aggregates total, median and percentile. sum, avg and total are
// copies of PostgreSQL's signatures, with other types or another name.
func (l *list) sums() {
	for _, t := range []types.Type{integer, boolean} {
		sum := l.find("sum", integer)
		sum.Args, sum.Result = []types.Type{t}, integer
		l.add(sum).juno()
	}
	avg := l.find("avg", integer)
	avg.Args = []types.Type{boolean}
	l.add(avg).juno()
	// Juno's own signatures of sum and avg would hide the general ones, so copy those into its
	// profile.
	l.keep("sum avg")

	ranks := func() types.Aggregator { return new(ranked) }
	for _, t := range []types.Type{integer, numeric, float} {
		total := l.find("sum", t)
		sum := total.Aggregate
		total.Name, total.Aggregate = "total", func() types.Aggregator {
			if state, ok := sum().(invertible); ok {
				return invertibleTotal{totalOf{state}, state}
			}
			return totalOf{sum()}
		}
		l.add(total)
		l.add(types.Signature{
			Name: "median", Args: []types.Type{t}, Result: total.Result, Aggregate: ranks,
		}).flags(types.KeepsCurrency)
		l.add(types.Signature{
			Name: "percentile", Args: []types.Type{t, numeric}, Result: total.Result,
			Aggregate: ranks,
		}).flags(types.KeepsCurrency)
	}
}

// invertible is an aggregate state that can also remove a row, as a moving window frame needs.
type invertible interface {
	types.Aggregator
	types.Inverter
}

// totalOf is a sum that is zero without values.
type totalOf struct{ types.Aggregator }

// invertibleTotal is totalOf for a sum that can remove rows.
type invertibleTotal struct {
	totalOf
	types.Inverter
}

// Result implements types.Aggregator.
func (t totalOf) Result(c *types.Call) (types.Value, error) {
	switch v, err := t.Aggregator.Result(c); {
	case err != nil || !v.IsNull():
		return v, err
	case c.Result == float:
		return types.Real(0), nil
	}
	return types.Str("0"), nil
}

// ranked keeps the values of median(x) or percentile(x, p), p from 0 to 100.
type ranked struct {
	values []types.Value
	rank   *big.Rat // p/100
}

// rankedBytes is the memory of a value besides its text. A types.Value has 40 bytes, which count
// twice in a list that grows, and once in its sorted copy.
const rankedBytes = 3 * 40

// Step implements types.Aggregator.
func (r *ranked) Step(c *types.Call, args []types.Value) error {
	if r.rank == nil {
		r.rank = big.NewRat(1, 2)
		if len(args) > 1 {
			p, err := numbers.Of(c.Env, args[1])
			if err != nil {
				return inFunction("percentile", err)
			}
			r.rank.Mul(p.Rat(), big.NewRat(1, 100))
		}
		if r.rank.Sign() < 0 || r.rank.Cmp(big.NewRat(1, 1)) > 0 {
			return types.Errorf("22003", "percentile: the rank goes from 0 to 100")
		}
	}
	r.values = append(r.values, args[0])
	return c.Keep(rankedBytes + len(args[0].Text))
}

// Inverse implements types.Inverter.
func (r *ranked) Inverse(c *types.Call, args []types.Value) error {
	r.values = r.values[1:]
	return c.Keep(-rankedBytes - len(args[0].Text))
}

// Result implements types.Aggregator. It interpolates between the two values around the rank.
func (r *ranked) Result(c *types.Call) (_ types.Value, err error) {
	n := len(r.values)
	if n == 0 {
		return types.Value{}, nil
	}
	sorted := slices.Clone(r.values)
	slices.SortFunc(sorted, func(a, b types.Value) int {
		if err == nil {
			err = c.Work(1 + len(a.Text))
		}
		if err != nil {
			return 0 // makes the sort end soon
		}
		return c.Compare(c.Args[0], a, b)
	})
	if err != nil {
		return types.Value{}, err
	}
	// The rank falls at the position rank × (n - 1) of the sorted values. i is the whole part of
	// that position, and part is the rest, which is the weight of the next value.
	place := new(big.Rat).Mul(r.rank, big.NewRat(int64(n-1), 1))
	i := new(big.Int).Quo(place.Num(), place.Denom())
	part := place.Sub(place, new(big.Rat).SetInt(i))
	low, high := sorted[i.Int64()], sorted[min(int(i.Int64())+1, n-1)]
	if c.Result == float {
		x, _ := part.Float64()
		return types.Real(low.Float + float64(x*(high.Float-low.Float))), nil
	}
	a, err := numbers.Of(c.Env, low)
	if err != nil {
		return types.Value{}, err
	}
	b, err := numbers.Of(c.Env, high)
	if err != nil {
		return types.Value{}, err
	}
	return a.Add(b.Sub(a).Mul(numbers.FromRat(part))).Value(c.Env)
}

// extremes lists min and max. In the Juno profile they take any type, and several arguments too.
func (l *list) extremes() {
	first := len(l.all)
	l.native("min max", element, element).role(types.AggregateRole).juno()
	l.native("min max", types.AnyCompatible, types.AnyCompatible, types.AnyCompatible).
		variadic().juno()
	for _, t := range []types.Type{
		types.Int2, types.Int4, integer, types.Oid, text, types.Bpchar, types.Date, types.Time,
		types.Timestamp, instant,
	} {
		l.native("min max", t, t).role(types.AggregateRole)
	}
	// Equal values of these types can look different, as 1.0 and 1.00 do. PostgreSQL returns the
	// last of them and SQLite the first, so the executor's min and max cannot be used.
	for _, t := range []types.Type{types.Float4, float, numeric, types.Interval, types.AnyArray} {
		for i, name := range []string{"min", "max"} {
			l.add(types.Signature{
				Name: name, Args: []types.Type{t}, Result: t,
				Aggregate: func() types.Aggregator { return &extreme{direction: 2*i - 1} },
			})
		}
	}
	overloads(l.all[first:]).flags(types.KeepsCurrency)
}

// extreme is the state of min or max. Of equal values it keeps the last.
type extreme struct {
	direction int // 1 for max, -1 for min
	value     types.Value
}

// Step implements types.Aggregator.
func (x *extreme) Step(c *types.Call, args []types.Value) error {
	v := args[0]
	if !x.value.IsNull() && x.direction*c.Compare(c.Args[0], v, x.value) < 0 {
		return nil
	}
	more := len(v.Text) - len(x.value.Text)
	x.value = v
	return c.Keep(more)
}

// Result implements types.Aggregator.
func (x *extreme) Result(*types.Call) (types.Value, error) { return x.value, nil }

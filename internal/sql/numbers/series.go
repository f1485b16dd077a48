package numbers

import (
	"math"

	"juno/internal/sql/types"
)

// seriesFunctions returns the overloads of width_bucket and generate_series.
func seriesFunctions() []*types.Signature {
	list := []*types.Signature{
		scalar("width_bucket", bucketOfNumeric, int4, numeric, numeric, numeric, int4),
		scalar("width_bucket", bucketOfFloat, int4, float8, float8, float8, int4),
		scalar("width_bucket", bucketInArray, int4, types.AnyCompatible, types.AnyCompatibleArray),
	}
	for _, t := range []types.Type{int4, int8, numeric} {
		for _, args := range [][]types.Type{{t, t}, {t, t, t}} {
			list = append(list, &types.Signature{
				Name: "generate_series", Args: args, Result: t, Rows: generateSeries,
			})
		}
	}
	return list
}

// decimalsOf converts up to three arguments to decimals. If the third is missing, it is 1.
func decimalsOf(e *types.Env, args []types.Value) (d [3]Decimal, err error) {
	d[2].small = 1
	for i := 0; i < len(args) && err == nil; i++ {
		d[i], err = Of(e, args[i])
	}
	return d, err
}

func generateSeries(c *types.Call, args []types.Value) (types.Iterator, error) {
	d, err := decimalsOf(c.Env, args)
	if err != nil {
		return nil, err
	}
	next, stop, step := d[0], d[1], d[2]
	if step.Sign() == 0 {
		return nil, types.Errorf(invalidOption, "step size cannot equal zero")
	}
	row, steps := make([]types.Value, 1), cost(max(stop.size(), step.size())-smallDigitsMax)+1
	return func() (_ []types.Value, err error) {
		if err := c.Work(max(steps, 1)); err != nil || next.Cmp(stop) == step.Sign() {
			return nil, err
		}
		if row[0] = types.Int(next.small); c.Result == numeric {
			row[0], err = next.Value(c.Env)
		}
		next = next.Add(step)
		return row, err
	}, nil
}

func invalidBucket(message string) (types.Value, error) {
	return types.Value{}, types.Errorf("2201G", "%s", message)
}

// bucket returns the result of width_bucket(x, low, high, count). The range from low to high is
// divided into count buckets, numbered from 1, and low may be greater than high. An x before low is
// in bucket 0, and one at or beyond high is in bucket count+1.
//
// order is the comparison of low with high, as -1, 0 or 1. toLow and toHigh are the comparisons of
// x with low and with high. inside is called if x lies within the range, and returns the number of
// buckets before the bucket of x.
func bucket(c *types.Call, count int64, order, toLow, toHigh int, inside func() int64,
) (types.Value, error) {
	switch {
	case count <= 0:
		return invalidBucket("count must be greater than zero")
	case order == 0:
		return invalidBucket("lower bound cannot equal upper bound")
	case toLow == order:
		return types.Int(0), nil
	case toHigh != order:
		return integer(c, "width_bucket", count+1, true)
	}
	return integer(c, "width_bucket", inside()+1, true)
}

func bucketOfNumeric(c *types.Call, args []types.Value) (types.Value, error) {
	d, err := decimalsOf(c.Env, args[:3])
	if err != nil {
		return types.Value{}, err
	}
	x, low, high, count := d[0], d[1], d[2], args[3].Int
	return bucket(c, count, low.Cmp(high), x.Cmp(low), x.Cmp(high), func() int64 {
		// PostgreSQL rounds the quotient before it drops the places.
		part, width := x.Sub(low).Mul(Decimal{small: count}), high.Sub(low)
		q, _ := part.Div(c.Env, width)
		return q.Trunc(0).small
	})
}

func bucketOfFloat(c *types.Call, args []types.Value) (types.Value, error) {
	x, low, high, count := floatOf(args[0]), floatOf(args[1]), floatOf(args[2]), args[3].Int
	if infinite(low) || infinite(high) {
		return invalidBucket("lower and upper bounds must be finite")
	}
	order := func(a, b float64) int { return c.Compare(float8, types.Real(a), types.Real(b)) }
	position := float64(count)*(x-low)/(high-low) + 1
	// Refuse an x between the bounds if its position has overflowed or is NaN.
	if count > 0 && order(x, low) != order(low, high) && order(x, high) == order(low, high) &&
		!(position <= math.MaxInt32) {
		return types.Value{}, types.Unsupported("width_bucket with bounds so far apart")
	}
	return bucket(c, count, order(low, high), order(x, low), order(x, high), func() int64 {
		return int64(position) - 1
	})
}

// bucketInArray implements width_bucket(x, thresholds). It returns the number of the sorted
// thresholds that are not greater than x.
func bucketInArray(c *types.Call, args []types.Value) (types.Value, error) {
	bounds, err := c.List(args[1])
	if err != nil {
		return types.Value{}, err
	}
	for _, item := range bounds.Items {
		if item.Value.IsNull() {
			return types.Value{}, types.Errorf("22004", "thresholds array must not contain NULLs")
		}
	}
	low, high := 0, len(bounds.Items)
	for low < high {
		middle := (low + high) / 2
		if c.Compare(c.Args[0], args[0], bounds.Items[middle].Value) < 0 {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return types.Int(int64(low)), nil
}

package execute

import (
	"cmp"
	"math"
	"slices"

	"juno/internal/sql/builtin"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

const unboundedPreceding, unboundedFollowing = "UNBOUNDED PRECEDING", "UNBOUNDED FOLLOWING"

// frame finds the rows that a window function sees from each row.
type frame struct {
	*window
	start, end edge
	exclude    string
}

// edge returns the first row of the current row's frame, or, for the end, the first row after the
// frame. It is called for each row of a partition in turn.
type edge func(current int) int

func (c *compiler) newFrame(w *window, d *tree.Window) *frame {
	from := d.From
	// The default frame reaches from the start of the partition to the last peer of the current
	// row.
	if d.Units == "" {
		from = tree.Bound{Words: unboundedPreceding}
	}
	return &frame{w, c.edge(w, d, from, 0), c.edge(w, d, d.To, 1), d.Exclude}
}

func (f *frame) bounds(current int) (start, end int) {
	start = f.start(current)
	return start, max(start, f.end(current))
}

// excludes reports whether the frame's EXCLUDE clause removes row i for the current row.
func (f *frame) excludes(current, i int) bool {
	f.tick()
	switch f.exclude {
	case "CURRENT ROW":
		return i == current
	case "GROUP", "TIES":
		return f.peers(i) == f.peers(current) && (i != current || f.exclude == "GROUP")
	}
	return false
}

// edge compiles a bound of a frame. past is 1 for the end of a frame, which is the row after its
// last, and 0 for its start.
func (c *compiler) edge(w *window, d *tree.Window, b tree.Bound, past int) edge {
	offset, sign := c.frameOffset(w, d, b, past), int64(1)
	if b.Words == "PRECEDING" {
		sign = -1
	}
	distance := func() int64 { return sign * min(offset.n, math.MaxInt32) }
	switch {
	case b.Words == unboundedPreceding:
		return func(int) int { return 0 }
	case b.Words == unboundedFollowing:
		// upTo(never) is the number of rows in the partition.
		return func(int) int { return w.upTo(never) }
	case d.Units == "ROWS":
		return func(current int) int { return w.upTo(current + int(distance()) + past) }
	case d.Units == "RANGE" && b.Offset != nil:
		// FOLLOWING means greater keys in an ascending order, and smaller keys in a descending one.
		return c.rangeEdge(w, d, offset, sign > 0 != d.Order[0].Descending, past)
	}
	// The remaining bounds count peer groups. CURRENT ROW, and the end of the default frame, have
	// the distance 0.
	at := 0
	return func(current int) int {
		at *= min(current, 1) // start again in each partition
		limit := w.peers(current) + distance() + int64(past)
		for w.has(at) && w.peers(at) < limit {
			at++
		}
		return at
	}
}

// frameOffset returns the slot of the offset of a bound. The offset is computed and validated each
// time the window runs. Without an offset the slot's number stays 0.
func (c *compiler) frameOffset(w *window, d *tree.Window, b tree.Bound, past int) *value {
	slot := new(value)
	if b.Offset == nil {
		return slot
	}
	e, which := b.Offset, [...]string{"starting", "ending"}[past]
	compute, o, zero := c.expr(e), c.collationOf(e), valueOf(must(c.env.Input(e.Type, "0")), e.Type)
	w.prepares = append(w.prepares, func() {
		*slot = compute()
		switch {
		case slot.isNull():
			failAt(e.Offset, types.Errorf("22004", "frame %s offset must not be null", which))
		case o.compare(*slot, zero) >= 0:
		case d.Units == "RANGE":
			failAt(e.Offset,
				types.Errorf("22013", "invalid preceding or following size in window function"))
		default:
			failAt(e.Offset, types.Errorf("22013", "frame %s offset must not be negative", which))
		}
	})
	return slot
}

// rangeEdge compiles a bound that lies an offset above or below the sort key of the row.
func (c *compiler) rangeEdge(w *window, d *tree.Window, offset *value, above bool, past int) edge {
	e, key, at := d.Order[0].Expr, w.orderBy[0], 0
	// A date is compared as a timestamp, because the offset is an interval.
	if e.Type == types.Date {
		e = callOf(midnight, e)
		key.column = c.inputOf(w, e)
	}
	shift := c.shifting(e, above)
	return func(current int) int {
		// Peers have the same key, and so the same edge.
		if current > 0 && w.peers(current) == w.peers(current-1) {
			return at
		}
		limit := w.rows.row(current)[key.column]
		if !limit.isNull() {
			limit = shift(limit, *offset)
		}
		// Start again in each partition. The loop passes the rows before the limit and, for the end
		// of a frame, also the rows at the limit.
		at *= min(current, 1)
		for w.has(at) && key.order(w.rows.row(at)[key.column], limit) < past {
			at++
		}
		// The limit can also move back: a month before 31 March 01:00 is earlier than a month
		// before 30 March 23:00.
		for at > 0 && key.order(w.rows.row(at - 1)[key.column], limit) >= past {
			at--
		}
		return at
	}
}

// midnight converts a date to the timestamp at which it begins.
var midnight = &types.Signature{
	Name: "timestamp", Result: types.Timestamp,
	Scalar: func(c *types.Call, args []types.Value) (types.Value, error) {
		return c.Input(types.Timestamp, args[0].Text)
	},
}

// shifting returns a function that adds an offset to a sort key, or subtracts it. A result beyond
// the range of the type is infinite.
func (c *compiler) shifting(e *tree.Expr, adds bool) func(key, offset value) value {
	name, sign, infinity := "-", int64(-1), text("-infinity")
	if adds {
		name, sign, infinity = "+", 1, text("infinity")
	}
	offsetType := types.Interval
	switch e.Type {
	case types.Time:
		failAt(e.Offset, types.Unsupported("RANGE with an offset over type %s", e.Type))
	case types.Numeric:
		offsetType = e.Type
	case types.Timestamp, types.Timestamptz, types.Interval:
	default:
		return func(key, offset value) value { return shiftNumber(key, offset, sign) }
	}
	all := builtin.Signatures()
	f := all[slices.IndexFunc(all, func(f *types.Signature) bool {
		return f.Name == name && slices.Equal(f.Args, []types.Type{e.Type, offsetType})
	})]
	s := c.newSite(callOf(f, e, &tree.Expr{Type: offsetType}))
	return func(key, offset value) value {
		v, err := f.Scalar(&s.Call, s.arguments([]value{key, offset}))
		// A time beyond the range of its type (category D) is not an error here.
		if err != nil && e.Type.Category() == 'D' {
			return infinity
		}
		return s.result(v, err)
	}
}

// shiftNumber returns key + sign*offset for integers and floats, or an infinity if that overflows.
// A text, which a dynamically typed key may be, is not shifted.
func shiftNumber(key, offset value, sign int64) value {
	if key.isText() {
		return key
	}
	x, y, infinity := key.export(), offset.export(), float(math.Inf(int(sign)))
	if x.Class == types.Integer && y.Class == types.Integer {
		// Without an overflow, the sum does not move against the sign.
		if sum := x.Int + sign*y.Int; cmp.Compare(sum, x.Int) != int(-sign) {
			return integer(sum)
		}
		return infinity
	}
	// Each number is in either Float or Int, and the other field is zero.
	if sum := x.Float + float64(x.Int) + float64(sign)*(y.Float+float64(y.Int)); !math.IsNaN(sum) {
		return float(sum)
	}
	return infinity
}

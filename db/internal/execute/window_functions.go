package execute

import (
	"math"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// windowFunction compiles the call of a window function, and adds its inputs to w.
func (c *compiler) windowFunction(w *window, e *tree.Expr) windowFunction {
	f := c.newFrame(w, e.Window)
	if e.Aggregate != nil {
		a := c.newAggregate(e, nil, 0, &memory{m: c.machine})
		w.aggregates = append(w.aggregates, a)
		if a.direction != 0 && a.moving && f.exclude == "" {
			return f.movingExtreme(a)
		}
		return f.aggregate(a)
	}
	var args []int
	for _, a := range e.Args {
		args = append(args, c.inputOf(w, a))
	}
	switch name := e.Func.Native; name {
	case "lag":
		return w.neighbour(args, -1)
	case "lead":
		return w.neighbour(args, 1)
	case "ntile":
		return w.tile(args[0])
	case "first_value", "last_value", "nth_value":
		return f.nthValue(args, name == "last_value")
	}
	// A GROUPS frame without bounds runs from the current row to the current row, and so is its
	// peer group.
	return c.newFrame(w, &tree.Window{Units: "GROUPS"}).ranking(e.Func.Native)
}

// ranking computes a function without arguments. The frame is the peer group of each row.
func (f *frame) ranking(name string) windowFunction {
	switch name {
	case "row_number":
		return func(current int) value { return integer(int64(current + 1)) }
	case "dense_rank":
		return func(current int) value { return integer(f.peers(current) + 1) }
	case "rank":
		return func(current int) value { return integer(int64(f.start(current) + 1)) }
	case "percent_rank":
		return func(current int) value {
			return float(float64(f.start(current)) / float64(max(f.upTo(never)-1, 1)))
		}
	}
	// The remaining function is cume_dist.
	return func(current int) value {
		return float(float64(f.end(current)) / float64(f.upTo(never)))
	}
}

// neighbour computes lag, whose direction is -1, or lead. args has the columns of the value, and
// optionally of the distance and of the default.
func (w *window) neighbour(args []int, direction int) windowFunction {
	return func(current int) value {
		row, distance := w.rows.row(current), integer(1)
		if len(args) > 1 {
			distance = row[args[1]]
		}
		other := current + direction*int(max(-math.MaxInt32, min(distance.n, math.MaxInt32)))
		switch {
		case distance.isNull():
		case w.has(other):
			return w.rows.row(other)[args[0]]
		case len(args) > 2:
			return row[args[2]]
		}
		return value{}
	}
}

// tile computes ntile. If the rows do not divide evenly, the first parts have one row more.
func (w *window) tile(column int) windowFunction {
	return func(current int) value {
		parts := w.rows.row(0)[column]
		if parts.isNull() {
			return parts
		}
		if parts.n <= 0 {
			check(types.Errorf("22014", "argument of ntile must be a positive integer"))
		}
		i, rows := int64(current), int64(w.upTo(never))
		size, larger := rows/parts.n, rows%parts.n
		if i < larger*(size+1) {
			return integer(1 + i/(size+1))
		}
		return integer(1 + (i-larger)/size)
	}
}

// nthValue is first_value, nth_value or, with fromEnd, last_value.
func (f *frame) nthValue(args []int, fromEnd bool) windowFunction {
	return func(current int) value {
		start, end := f.bounds(current)
		n := integer(1)
		if len(args) > 1 {
			n = f.rows.row(current)[args[1]]
		}
		switch {
		case n.isNull(), n.n > int64(end-start):
			return value{}
		case n.n <= 0:
			check(types.Errorf("22016", "second argument to nth_value must be a positive integer"))
		case f.exclude == "":
			// Without EXCLUDE, go directly to the row. Otherwise the loop counts the rows that are
			// not excluded.
			start, n.n = start+int(n.n)-1, 1
		}
		for i := range end - start {
			at := start + i
			if fromEnd {
				at = end - 1 - i
			}
			// n counts down the rows that are not excluded, and reaches 0 at the wanted one.
			n.n -= boolean(!f.excludes(current, at)).n
			if n.n == 0 {
				return f.rows.row(at)[args[0]]
			}
		}
		return value{}
	}
}

// aggregate computes an aggregate over a frame. It removes and adds rows as the frame moves, and
// starts with a new state where that is not possible.
func (f *frame) aggregate(a *aggregate) windowFunction {
	var s state
	var result value
	from, to := 0, 0 // the rows in the state
	return func(current int) value {
		start, end := f.bounds(current)
		// The state can move with the frame if both ends go forward, the frames leave no gap, and
		// no row is excluded.
		moves := current > 0 && f.exclude == "" && from <= start && start <= to && to <= end
		if moves && start == from && end == to {
			return result
		}
		for ; moves && from < start; from++ {
			moves = a.remove(&s, f.rows.row(from))
		}
		if !moves {
			s, from, to = state{}, start, start
			a.held.release()
		}
		for ; to < end; to++ {
			if !f.excludes(current, to) {
				a.add(&s, f.rows.row(to))
			}
		}
		result = a.result(&s)
		return result
	}
}

// movingExtreme computes min or max over a frame that rows leave. It keeps the candidates, the rows
// that no later row displaces. The first of them is the result.
func (f *frame) movingExtreme(a *aggregate) windowFunction {
	var candidates []int
	from, to := 0, 0
	at := func(i int) value { return f.rows.row(i)[a.at] }
	return func(current int) value {
		start, end := f.bounds(current)
		if current == 0 || start < from || end < to {
			candidates, to = candidates[:0], start
		}
		for from = start; to < end; to++ {
			f.tick()
			if at(to).isNull() {
				continue
			}
			for len(candidates) > 0 && a.displaces(at(to), at(candidates[len(candidates)-1])) {
				candidates = candidates[:len(candidates)-1]
			}
			candidates = append(candidates, to)
		}
		for len(candidates) > 0 && candidates[0] < start {
			candidates = candidates[1:]
		}
		a.held.charge(8*cap(candidates) - a.held.used)
		if len(candidates) == 0 {
			return value{}
		}
		return at(candidates[0])
	}
}

package vector

import (
	"math"
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// windows is the sink of Window. It has one worker, so its rows are in the order of the table.
type windows struct {
	w       *worker
	inputs  []*cells
	columns columns.Set
	rows    int
	// After the sort, a place is a row of the inputs, and begins says what begins at each.
	begins []extent
}

// extent is a stretch of sorted rows. Each begins the smaller ones too.
type extent uint8

const (
	oneRow extent = iota
	peers
	partition
)

// resultColumn returns the value at a place.
type resultColumn func(place int) types.Value

func (w *worker) newWindows() *windows {
	s, inputs := &windows{w: w}, slices.Clone(w.keys)
	for _, e := range w.shown {
		if e.Window == nil {
			inputs = append(inputs, e)
		} else if len(e.Args) > 0 {
			inputs = append(inputs, e.Args[0])
		}
		if a := e.Aggregate; a != nil {
			inputs = append(inputs, a.Filter, a.Currency)
		}
	}
	for _, e := range inputs {
		if e != nil && s.input(e) == nil {
			s.inputs, s.columns = append(s.inputs, w.newCells(e)), s.columns|uses(e)
		}
	}
	return s
}

// input returns the values of an expression, or nil for nil.
func (s *windows) input(e *tree.Expr) *cells {
	for _, c := range s.inputs {
		if equal(c.expr, e) {
			return c
		}
	}
	return nil
}

func (s *windows) needs(*columns.Summary) (columns.Set, bool) { return s.columns, false }

func (s *windows) add(rows []row) {
	if s.rows > math.MaxInt32-len(rows) {
		check(errMemory)
	}
	s.rows += len(rows)
	for _, c := range s.inputs {
		c.add(rows)
	}
}

func (s *windows) result() Result {
	s.sort()
	var all []resultColumn
	for _, e := range s.w.shown {
		all = append(all, s.compute(e))
	}
	return Result{Rows: s.rows, Read: func(place int, into []types.Value) error {
		for i, column := range all {
			into[i] = column(place)
		}
		return nil
	}}
}

func (s *windows) sort() {
	w, before := s.w, s.w.used
	var keys []sortKey
	keepsTies := !w.Reorders
	for _, o := range sortOrder(w.window) {
		keys = append(keys, s.input(o.Expr).sortKey(o))
		keepsTies = keepsTies && (!o.Descending || w.sorts(w.keys))
	}
	order := w.sorted(keys, s.rows)
	s.begins = grown[extent](w, nil, s.rows+1)
	for place := 1; place < s.rows; place++ {
		switch k := firstDifference(keys, order[place-1], order[place]); {
		case k < len(w.window.Partition):
			s.begins[place] = partition
		case k < len(keys):
			s.begins[place] = peers
		case !keepsTies:
			check(errAmbiguous)
		}
	}
	s.begins[0], s.begins[s.rows] = partition, partition
	// The keys are garbage now. In a tight loop, the reads of scattered rows overlap.
	w.take(int(before - w.used))
	spare := grown[int64](w, nil, s.rows)
	for _, c := range s.inputs {
		spare = c.reorder(order, spare)
	}
}

// each calls f with the places [from, to) of every extent of a size.
func (s *windows) each(size extent, f func(from, to int)) {
	for from, to := 0, 1; from < s.rows; to++ {
		if s.begins[to] >= size {
			check(s.w.Work(to - from))
			f(from, to)
			from = to
		}
	}
}

// frameEnd returns the extent with which the frame of a row ends. All begin with its partition.
func frameEnd(w *tree.Window) extent {
	switch {
	case w.To.Words == "UNBOUNDED FOLLOWING":
		return partition
	case w.Units == "ROWS":
		return oneRow
	}
	return peers
}

// compute computes a column of the result.
func (s *windows) compute(e *tree.Expr) resultColumn {
	switch {
	case e.Window == nil:
		c := s.input(e)
		return func(place int) types.Value { return c.value(uint32(place)) }
	case e.Aggregate != nil:
		return s.aggregate(e)
	case len(e.Args) == 0:
		return s.ranks(e.Func.Name)
	}
	return s.otherRows(e)
}

// ranks computes row_number, rank or dense_rank.
func (s *windows) ranks(name string) resultColumn {
	ranks := grown[uint32](s.w, nil, s.rows)
	s.each(partition, func(from, to int) {
		rank := uint32(0)
		for place := from; place < to; place++ {
			switch {
			case s.begins[place] == oneRow && name != "row_number":
			case name == "dense_rank":
				rank++
			default:
				rank = uint32(place - from + 1)
			}
			ranks[place] = rank
		}
	})
	return func(place int) types.Value { return types.Int(int64(ranks[place])) }
}

// otherRows computes lag, lead, first_value or last_value.
func (s *windows) otherRows(e *tree.Expr) resultColumn {
	fixed := [2]types.Value{types.Int(1)} // the distance, and the value beyond the partition
	for i, a := range e.Args[1:] {
		fixed[i] = s.w.fixed(a)
	}
	if fixed[0].Class != types.Integer || fixed[0].Int < 0 {
		check(errClass)
	}
	size, distance := partition, int(min(fixed[0].Int, int64(s.rows)))
	other := func(place, _, _ int) int { return place + distance }
	switch e.Func.Name {
	case "lag":
		distance = -distance
	case "first_value":
		other = func(_, from, _ int) int { return from }
	case "last_value":
		size, other = frameEnd(e.Window), func(_, _, to int) int { return to - 1 }
	}
	rows, c := grown[uint32](s.w, nil, s.rows), s.input(e.Args[0]) // the rows plus one
	s.each(size, func(from, to int) {
		for place := from; place < to; place++ {
			if at := other(place, from, to); at >= from && at < to {
				rows[place] = uint32(at) + 1
			}
		}
	})
	return func(place int) types.Value {
		if rows[place] == 0 {
			return fixed[1]
		}
		return c.value(rows[place] - 1)
	}
}

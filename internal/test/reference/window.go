package reference

import (
	"slices"
	"strings"

	"juno/internal/sql/builtin"
	"juno/internal/sql/native"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// partition has the sorted rows of one partition, and the number of the peer group of each.
type partition struct {
	rows  []*frame
	peers []int
}

// windows computes each window function of a SELECT for each row, from nothing but its partition.
func (x *interpreter) windows(owner tree.SelectID, list []*tree.Expr, rows []*frame) []*frame {
	(&tree.Walker{Once: true, AfterExpr: func(e *tree.Expr) {
		x.spend(1)
		if e.Window == nil || e.Owner != owner {
			return
		}
		rows = inAnyOrder(x, rows)
		for _, members := range x.sortFrames(rows, ascending(e.Window.Partition, true)) {
			p := &partition{}
			for n, peers := range x.sortFrames(members, e.Window.Order) {
				p.rows = append(p.rows, peers...)
				p.peers = append(p.peers, slices.Repeat([]int{n}, len(peers))...)
			}
			for i, f := range p.rows {
				if f.computed == nil {
					f.computed = map[*tree.Expr]cell{}
				}
				f.computed[e] = try(func() types.Value { return x.window(e, p, i) })
			}
		}
	}}).Exprs(list...)
	return rows
}

func (x *interpreter) window(e *tree.Expr, p *partition, i int) types.Value {
	if e.Aggregate != nil {
		return x.aggregate(e, x.frameRows(e.Window, p, i))
	}
	before, _ := slices.BinarySearch(p.peers, p.peers[i])
	through, _ := slices.BinarySearch(p.peers, p.peers[i]+1)
	switch n := len(p.rows); e.Func.Native {
	case "row_number":
		return types.Int(int64(i + 1))
	case "rank":
		return types.Int(int64(before + 1))
	case "dense_rank":
		return types.Int(int64(p.peers[i] + 1))
	case "percent_rank":
		return types.Real(float64(before) / float64(max(n-1, 1)))
	case "cume_dist":
		return types.Real(float64(through) / float64(n))
	case "ntile":
		parts := x.eval(e.Args[0], p.rows[0]).Int
		if parts <= 0 {
			return null
		}
		x.spend(n)
		tiles := make([]int64, n)
		for k := range tiles {
			tiles[k] = 1 + int64(k)%parts
		}
		slices.Sort(tiles)
		return types.Int(tiles[i])
	}
	return x.otherRow(e, p, i)
}

// otherRow computes the functions that return their argument for another row.
func (x *interpreter) otherRow(e *tree.Expr, p *partition, i int) types.Value {
	options := []types.Value{types.Int(1), null}
	copy(options, x.evalAll(e.Args[1:], p.rows[i]))
	rows, at := p.rows, int(options[0].Int)
	switch e.Func.Native {
	case "lag":
		at = i - at
	case "lead":
		at = i + at
	case "last_value":
		rows = x.frameRows(e.Window, p, i)
		at = len(rows) - 1
	default:
		rows, at = x.frameRows(e.Window, p, i), at-1
	}
	switch {
	case options[0].IsNull():
		return null
	case at < 0 || at >= len(rows):
		return options[1]
	}
	return x.eval(e.Args[0], rows[at])
}

// frameRows returns the rows in the window frame of row i.
func (x *interpreter) frameRows(w *tree.Window, p *partition, i int) (rows []*frame) {
	x.spend(len(p.rows))
	from, to := x.bound(w, w.From, p, i), x.bound(w, w.To, p, i)
	for k, f := range p.rows {
		isPeer := p.peers[k] == p.peers[i]
		excluded := w.Exclude == "CURRENT ROW" && k == i || w.Exclude == "GROUP" && isPeer ||
			w.Exclude == "TIES" && isPeer && k != i
		if (w.Units == "" || from(k) >= 0) && to(k) <= 0 && !excluded {
			rows = append(rows, f)
		}
	}
	return rows
}

// bound returns a function that compares a row with a bound of the frame of row i.
func (x *interpreter) bound(w *tree.Window, b tree.Bound, p *partition, i int) func(k int) int {
	sign := 1
	if b.Words == "PRECEDING" {
		sign = -1
	}
	switch {
	case strings.HasPrefix(b.Words, "UNBOUNDED"):
		return func(int) int { return 0 }
	case w.Units == "RANGE" && b.Offset != nil:
		return x.rangeBound(w.Order[0], b.Offset, sign > 0, p, i)
	}
	distance := sign * x.rowCount(b.Offset, p.rows[i], 0)
	if w.Units == "ROWS" {
		return func(k int) int { return k - (i + distance) }
	}
	return func(k int) int { return p.peers[k] - (p.peers[i] + distance) }
}

func (x *interpreter) rangeBound(
	term tree.Order, offset *tree.Expr, follows bool, p *partition, i int,
) func(k int) int {
	// Dates are compared as times, and integers as numerics, which do not overflow.
	widened := func(e *tree.Expr, k int) key {
		v, t := x.eval(e, p.rows[k]), e.Type
		switch t {
		case types.Date:
			t = types.Timestamp
		case types.Int2, types.Int4, types.Int8:
			t = types.Numeric
		}
		if t != e.Type && !v.IsNull() {
			v = must(x.env.Input(t, native.Text(v)))
		}
		return key{v, order{env: x.env, t: t}, term.Descending, term.NullsFirst}
	}
	limit, distance, operator := widened(term.Expr, i), widened(offset, i), "-"
	if follows != term.Descending {
		operator = "+"
	}
	c := &types.Call{Env: x.env, Args: []types.Type{limit.t, distance.t}, Result: limit.t}
	all := builtin.Overloads(types.Postgres, operator, 2)
	n := slices.IndexFunc(all,
		func(s *types.Signature) bool { return slices.Equal(s.Args, c.Args) })
	if n < 0 || distance.IsNull() {
		panic(abort{errUnsupported})
	}
	if !limit.IsNull() {
		limit.Value = x.returned(all[n].Scalar(c, []types.Value{limit.Value, distance.Value}))
	}
	return func(k int) int { return compareKey(widened(term.Expr, k), limit) }
}

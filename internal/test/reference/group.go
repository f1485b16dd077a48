package reference

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"juno/internal/sql/native"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// group has the rows with equal keys in one grouping set.
type group struct {
	owner tree.SelectID
	rows  []*frame
	set   []int
	keys  map[int]types.Value
}

func (f *frame) groupOf(e *tree.Expr) *group {
	for ; f != nil; f = f.outer {
		if f.group != nil && f.group.owner == e.Owner {
			return f.group
		}
	}
	panic(abort{errUnsupported})
}

func (x *interpreter) groups(s *tree.Select, rows []*frame, outer *frame) (all []*frame) {
	sets := s.Sets
	if sets == nil {
		sets = [][]int{positions(len(s.GroupBy))}
	}
	for _, set := range sets {
		var keys []*tree.Expr
		for _, i := range set {
			keys = append(keys, s.GroupBy[i])
		}
		if len(rows) == 0 && len(set) == 0 {
			empty := &group{owner: s.ID}
			all = append(all, &frame{outer: outer, bindings: missing(s.From), group: empty})
		}
		for _, members := range x.sortFrames(rows, ascending(keys, true)) {
			g, shown := &group{s.ID, members, set, map[int]types.Value{}}, members[0]
			for _, i := range set {
				g.keys[i] = x.eval(s.GroupBy[i], shown)
			}
			if s.Extreme != nil {
				_, chosen := x.extreme(s.Extreme, x.aggregated(s.Extreme, members))
				shown = cmp.Or(chosen, shown)
			}
			all = append(all, &frame{outer: shown, group: g})
		}
	}
	return inAnyOrder(x, all)
}

// aggregated applies FILTER, DISTINCT and ORDER BY to the rows of an aggregate.
func (x *interpreter) aggregated(e *tree.Expr, rows []*frame) []*frame {
	a := e.Aggregate
	rows = slices.DeleteFunc(slices.Clone(rows), func(f *frame) bool {
		x.spend(1)
		return a.Filter != nil && !isTrue(x.eval(a.Filter, f))
	})
	x.checkCurrency(e, rows)
	terms := a.Order
	if a.Distinct {
		args := ascending(e.Args, x.env.Profile.NullsFirst)
		rows = distinct(x, rows, func(f *frame) []key { return x.keys(args, f) })
		if e.Func.Native == "" { // PostgreSQL finds them by sorting
			terms = slices.Concat(terms, args)
		}
	}
	if terms == nil {
		return rows
	}
	return slices.Concat(x.sortFrames(rows, terms)...)
}

func (x *interpreter) checkCurrency(e *tree.Expr, rows []*frame) {
	first := ""
	for i := 0; e.Aggregate.Currency != nil && i < len(rows); i++ {
		name := x.eval(e.Aggregate.Currency, rows[i]).Text
		if name == "" || types.IsZero(new(x.eval(e.Args[0], rows[i]))) {
			continue
		}
		first = cmp.Or(first, name)
		if name != first || types.IsMixedCurrency(name) {
			check(errors.New("amounts in several currencies are added up"))
		}
	}
}

// extreme returns min or max, and its row. Of equal values SQLite keeps the first, and PostgreSQL
// the last.
func (x *interpreter) extreme(e *tree.Expr, rows []*frame) (best types.Value, chosen *frame) {
	better := map[string]string{"min": "<", "max": ">"}[e.Func.Name]
	if e.Func.Native == "" {
		better += "="
	}
	for _, f := range rows {
		v := x.eval(e.Args[0], f)
		if best.IsNull() || isTrue(x.orderOf(e.Args...).test(v, better, best)) {
			best, chosen = v, f
		}
	}
	return best, chosen
}

func (x *interpreter) aggregate(e *tree.Expr, rows []*frame) types.Value {
	if e.Aggregate.Compares { // which only warns
		return null
	}
	rows = x.aggregated(e, rows)
	if e.Func.Name == "min" || e.Func.Name == "max" {
		best, _ := x.extreme(e, rows)
		return best
	}
	var inputs [][]types.Value
	for _, f := range rows {
		if args, needed := x.arguments(e, f); needed {
			inputs = append(inputs, args)
		}
	}
	if e.Func.Native != "" {
		return x.nativeAggregate(e, inputs)
	}
	state := e.Func.Aggregate()
	for _, args := range inputs {
		x.returned(null, state.Step(x.newCall(e), args))
	}
	return x.returned(state.Result(x.newCall(e)))
}

func (x *interpreter) nativeAggregate(e *tree.Expr, inputs [][]types.Value) types.Value {
	name := e.Func.Native
	if !strings.HasSuffix(name, "_array") {
		inputs = slices.DeleteFunc(inputs,
			func(args []types.Value) bool { return len(args) > 0 && args[0].IsNull() })
	}
	switch {
	case name == "count":
		return types.Int(int64(len(inputs)))
	case name != "group_concat": // json_group_array is json_array of all its values, and so on
		for i := 0; len(e.Args) > 1 && i < len(inputs); i++ {
			inputs[i][0] = types.Str(native.Text(inputs[i][0]))
		}
		scalar := x.Native(strings.Replace(name, "_group", "", 1))
		return x.returned(scalar(x.newCall(e), slices.Concat(inputs...)))
	case len(inputs) == 0:
		return null
	}
	var parts []string
	for _, args := range inputs {
		args = append(args, types.Str(","))
		x.spend((len(args[0].Text) + len(args[1].Text)) / smallUnits)
		parts = append(parts, native.Text(args[1]), native.Text(args[0]))
	}
	return types.Str(strings.Join(parts[1:], ""))
}

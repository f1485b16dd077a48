package vector

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// running is an aggregate over the first rows of a partition.
type running struct {
	w                          *worker
	e                          *tree.Expr
	call                       types.Call
	argument, filter, currency *cells // each may be nil
	direction                  int

	state types.Aggregator // nil for count, min and max, which keep value
	value types.Value
	unit  string // the currency of the amounts so far
	args  [1]types.Value
}

// aggregate computes an aggregate with OVER.
func (s *windows) aggregate(e *tree.Expr) resultColumn {
	r := &running{
		w: s.w, e: e, call: types.Call{Env: &s.w.env, Result: e.Type}, direction: direction(e),
		filter: s.input(e.Aggregate.Filter), currency: s.input(e.Aggregate.Currency),
	}
	if len(e.Args) > 0 {
		r.argument, r.call.Args = s.input(e.Args[0]), []types.Type{e.Args[0].Type}
	}
	results := &cells{w: s.w, words: grown[int64](s.w, nil, s.rows)[:0]}
	s.each(frameEnd(e.Window), func(from, to int) {
		if s.begins[from] == partition {
			r.begin()
		}
		for place := from; place < to; place++ {
			r.add(uint32(place))
		}
		v := r.result()
		for range to - from {
			results.addValue(v)
		}
	})
	return func(place int) types.Value { return results.value(uint32(place)) }
}

func (r *running) begin() {
	r.value, r.unit = types.Value{}, ""
	if r.e.Func.Name == "count" {
		r.value = types.Int(0)
	} else if r.direction == 0 {
		r.state = r.e.Func.Aggregate()
	}
}

func (r *running) add(row uint32) {
	v := types.Boolean(true)
	if r.argument != nil {
		v = r.argument.value(row)
	}
	if v.IsNull() || r.filter != nil && !isTrue(r.filter.value(row)) {
		return
	}
	if r.currency != nil && !types.IsZero(&v) {
		r.noteCurrency(r.currency.value(row).Text)
	}
	switch {
	case r.state != nil:
		r.args[0] = v
		check(r.state.Step(&r.call, r.args[:]))
	case r.direction == 0:
		r.value.Int++
	case r.value.IsNull():
		r.value = v
	case v != r.value:
		order := r.direction * r.w.compare(r.e.Type, v, r.value)
		if order == 0 { // as of 1.0 and 1.00
			check(errAmbiguous)
		}
		if order > 0 {
			r.value = v
		}
	}
}

func (r *running) noteCurrency(name string) {
	if name == "" || name == r.unit {
		return
	}
	if r.unit != "" || types.IsMixedCurrency(name) {
		check(errMixed)
	}
	r.unit = name
}

func (r *running) result() types.Value {
	if r.state == nil {
		return r.value
	}
	v, err := r.state.Result(&r.call)
	check(err)
	return v
}

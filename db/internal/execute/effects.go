package execute

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// The planner may skip, repeat, move or cache an ordinary expression, because only its value is
// visible. A call such as pg_terminate_backend(pid) changes something outside the statement, so it
// matters for which rows it runs, and how often. The trait hasEffects marks every expression, query
// and source that contains such a call, and the operators follow PostgreSQL's rules for them:
//
//   - A result runs once for each row that its query returns, even if nobody reads it. Its error is
//     never deferred, because a deferred error of an unread column would be lost.
//   - It runs after the conditions, and after DISTINCT ON and the sort unless it is a key of those.
//   - A WITH query runs once, and only as far as it is read; see materialize_lazily.go.
//   - In a statement with effects, compiler.expr caches no call, since set_config changes what
//     others return.

func (a *analysis) hasEffects(e *tree.Expr) bool { return a.factsOf(e).has(hasEffects) }

// withEffects returns a copy of the slots of some results. It adds a slot for each unread result
// that has effects, so that the result is computed anyway.
func (c *compiler) withEffects(results []*tree.Expr, slots []*value) []*value {
	slots = slices.Clone(slots)
	for i, e := range results {
		if slots[i] == nil && c.hasEffects(e) {
			slots[i] = new(value)
		}
	}
	return slots
}

// postponeEffects removes from an output the results that have effects and are not keys, so that
// they can be computed after the sort. It returns their slots by position, or nil if there are
// none.
func (c *compiler) postponeEffects(o *output, keys []sortKey) (late []*value) {
	_, others := o.split(keys)
	for i, e := range o.exprs {
		if others[i] == nil || !c.hasEffects(e) {
			continue
		}
		if late == nil {
			late = make([]*value, len(o.exprs))
		}
		late[i], o.slots[i] = o.slots[i], nil
	}
	return late
}

// sharedCalls has the calls with effects of the expression that is being compiled. The resolver may
// put one written call in several places: (f(), 1) < (a, b) compares f() with a twice.
type sharedCalls struct {
	calls map[*tree.Expr]eval
	// evaluations counts how often the whole expression has been computed.
	evaluations int
}

// operationWithEffects compiles an operation that has effects, so that each of its parts with
// effects runs at most once whenever the outermost expression is computed.
func (c *compiler) operationWithEffects(e *tree.Expr) eval {
	shared := c.shared
	// The outermost expression creates the shared calls, and counts its own computations. Each part
	// then keeps its result until that count changes.
	if shared == nil {
		shared = &sharedCalls{calls: map[*tree.Expr]eval{}}
		c.shared = shared
		defer func() { c.shared = nil }()
		compute := c.operation(e)
		return func() value {
			shared.evaluations++
			return compute()
		}
	}
	if shared.calls[e] == nil {
		var result value
		compute, computedIn := c.operation(e), 0
		shared.calls[e] = func() value {
			if computedIn != shared.evaluations {
				result, computedIn = compute(), shared.evaluations
			}
			return result
		}
	}
	return shared.calls[e]
}

// allTrue joins conditions into one expression, which lets them share their calls. It ends at the
// first condition that is false or NULL.
func allTrue(conditions []*tree.Expr) *tree.Expr {
	all := &tree.Expr{Op: tree.OpAnd, Type: types.Bool}
	for _, e := range conditions {
		all.Args = append(all.Args,
			comparison(e, "IS", &tree.Expr{Type: types.Bool, Value: types.Int(1)}))
	}
	return all
}

// dropResultsOfExists replaces the results in EXISTS (SELECT f() …) by NULL if they have effects.
// PostgreSQL normally does not compute them either. Both do if the query has a set operation, an
// aggregate, a window function, a set-returning function, grouping sets, HAVING or OFFSET.
// PostgreSQL also does in some other cases, such as FOR UPDATE or a LIMIT that is not constant.
func (p *preparer) dropResultsOfExists(q *tree.Query) {
	if q.Select == nil || q.Select.Having != nil || q.Select.Sets != nil || q.Offset != nil {
		return
	}
	f := p.resultFacts(q)
	if !f.has(hasEffects) || f.has(readsGroup|readsWindow) || f.setDepth > 0 {
		return
	}
	s := *q.Select
	s.Results, s.Distinct, s.DistinctOn = nil, false, nil
	for _, column := range q.Columns {
		s.Results = append(s.Results, &tree.Expr{Type: column.Type})
	}
	q.Select, q.Order, q.WithTies = &s, nil, false
	p.known = nil
}

func isCallWithEffects(e *tree.Expr) bool {
	return e.Op == tree.OpCall && e.Func.Flags&types.HasEffects != 0
}

package execute

import (
	"math/bits"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Compiling a lookup or a page takes about as long as running it. So the plan keeps the closures of
// short executions, and runs them again with other arguments. That needs no second kind of
// operator, because every operator can start again (deferred.go). Only what an operator would carry
// from one of its runs to the next, such as a cached value, must be reset with onReuse.

// program is the closures of a statement, with what is needed to run them again.
type program struct {
	run step
	// long is true if some source, apart from those in subqueries of expressions, may have many
	// rows. The result may then need a goroutine and batches (result.go). oneRow is true if the
	// statement is known to have one row nevertheless.
	long, oneRow bool
	// reusable is true while the closures can serve other arguments. They are then valid under the
	// same circumstances, once resets have been called.
	reusable bool
	under    circumstances
	resets   []func()
	// bytes is the memory that the compilation has charged.
	bytes int
}

// circumstances has all that the compilation of a reusable statement reads from its Host.
type circumstances struct {
	limits *vector.Limits
	first  int64
	// magnitude is the logarithm of the length of the log. That length only enters estimates of
	// costs, which choose among methods with the same result.
	magnitude     int
	scoped, small bool
}

func (h *Host) circumstances() circumstances {
	return circumstances{
		limits: h.Limits, first: h.First, magnitude: bits.Len64(uint64(h.Last)),
		scoped: h.Scoped, small: h.Last < int64(h.Limits.EntriesMin),
	}
}

// onReuse registers a function that is called before each further execution of the closures.
func (c *compiler) onReuse(reset func()) {
	if c.reusable {
		c.resets = append(c.resets, reset)
	}
}

// canReuse reports whether all operators of a statement register their resets. That holds for
// tables and their inner and left joins, for conditions, sorts and limits, and for scalar
// expressions without effects or subqueries.
func (p *Plan) canReuse() bool {
	q := p.statement.Query
	if p.statement.Explain || p.effects || len(q.With) > 0 || q.Select == nil || q.WithTies ||
		q.Select.Grouped || q.Select.Distinct || q.Select.DistinctOn != nil {
		return false
	}
	can := true
	(&tree.Walker{
		Once: true,
		OnSource: func(s *tree.Source) {
			isJoin := s.Join != nil && s.Join.Kind != "RIGHT" && s.Join.Kind != "FULL"
			can = can && (s.Table != nil || isJoin)
		},
		AfterExpr: func(e *tree.Expr) {
			returnsSet := e.Func != nil && e.Func.Rows != nil
			can = can && e.Query == nil && e.Window == nil && e.Aggregate == nil && !returnsSet
		},
	}).Query(q)
	return can
}

// reused returns a closed result whose closures can run for h, or nil.
func (p *Plan) reused(h *Host) *Result {
	if r, _ := p.idle.Get().(*Result); r != nil && r.under == h.circumstances() {
		return r
	}
	return nil
}

// release closes the machine, and keeps the result for another execution if this one was short. The
// operators of such an execution hold too little memory to have an account of it, and the garbage
// collector empties the pool. So kept closures need no budget of their own.
func (r *Result) release() {
	const shortBytesMax = 256 << 10
	m := &r.machine
	isShort := m.peak <= shortBytesMax && m.general.used == r.bytes &&
		m.taken == int64(m.general.taken+r.held.taken) && m.diskError == nil
	m.close()
	if r.reusable && isShort && r.done && r.err == nil && r.panicked == nil {
		clear(r.cells)
		m.Host, m.env = nil, types.Env{}
		r.plan.idle.Put(r)
	}
}

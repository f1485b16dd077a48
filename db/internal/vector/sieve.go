package vector

import (
	"cmp"
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Hint is the native function that is always true, and tells a scan something by its arguments.
const Hint = "match"

// Conjuncts returns the operands of the ANDs of some conditions, without hints.
func Conjuncts(conditions ...*tree.Expr) (list []*tree.Expr) {
	for _, e := range conditions {
		list = conjuncts(list, e)
	}
	return list
}

// Sifting returns the fragment for NewSieve of a table, or nil if that would drop no more than its
// indexes. The conditions all hold for the rows that matter, and SQLite computes them in their
// order. None is taken that follows one that can fail and is left to SQLite, which must fail too.
func Sifting(source *tree.Source, conditions []*tree.Expr) *Fragment {
	if !isColumnar(source) {
		return nil
	}
	f := filtering(source, conditions)
	if all(f.conditions, func(e *tree.Expr) bool { return narrows(e) && e.Name == "=" }) {
		return nil
	}
	return f
}

func filtering(source *tree.Source, conditions []*tree.Expr) *Fragment {
	f := &Fragment{Kind: Filter, Source: source, Table: tables[source.Table.Name].Table}
	for _, e := range conditions {
		if !readsSource(e, source) {
			continue
		}
		implied, ok := f.implied(e)
		if !ok {
			break
		}
		if implied != nil {
			f.conditions = append(f.conditions, implied)
		}
	}
	return f
}

// Nodes returns the size of the conditions.
func (f *Fragment) Nodes() int { return f.nodes }

func readsSource(e *tree.Expr, s *tree.Source) bool {
	w := (&walker{sought: s}).start()
	w.Exprs(e)
	return w.found
}

// implied returns a condition of the table alone that holds where another does, or nil. ok is false
// if it leaves out a part that can fail.
func (f *Fragment) implied(e *tree.Expr) (_ *tree.Expr, ok bool) {
	switch {
	case f.supports(e) && !callsExecutor(e):
		return e, true
	case e.Op != tree.OpAnd && e.Op != tree.OpOr:
		return nil, cannotFail(e) || hasQuery(e)
	}
	weaker := &tree.Expr{Op: e.Op, Type: types.Bool}
	for _, operand := range e.Args {
		part, ok := f.implied(operand)
		if !ok {
			return nil, false
		}
		if part != nil {
			weaker.Args = append(weaker.Args, part)
		}
	}
	if weaker.Args == nil || e.Op == tree.OpOr && len(weaker.Args) < len(e.Args) {
		return nil, true
	}
	return weaker, true
}

func hasQuery(e *tree.Expr) bool { return e.Query != nil || slices.ContainsFunc(e.Args, hasQuery) }

// hostNatives are those that Host.Native computes without SQLite.
var hostNatives = words("is_like is_not_like is_ilike is_not_ilike regexp " + Hint)

// callsExecutor reports whether an expression calls SQLite for most rows, which takes longer than
// to give it the rows.
func callsExecutor(e *tree.Expr) bool {
	if c, ok := onlyColumn(e); ok && (coded.Has(c) || c == columns.Date) || uses(e) == 0 {
		return false
	}
	return e.Op == tree.OpCall && e.Func.Native != "" && !hostNatives[e.Func.Native] ||
		slices.ContainsFunc(e.Args, callsExecutor)
}

// sieve implements columns.Sieve, and is the sink of its worker.
type sieve struct {
	*worker
	conditions []condition
	rows       []uint32
}

// NewSieve returns the sieve of a fragment of Sifting and a filter, either of which may be nil.
// After an error it keeps all rows.
func NewSieve(h *Host, scan columns.Scan, f *Fragment, keys *KeyFilter) columns.Sieve {
	s := &sieve{worker: cmp.Or(f, &Fragment{}).newExecution(h, scan).newWorker()}
	s.sink = s
	s.guard(func() {
		s.conditions = s.compileConditions()
		if keys != nil && keys.sifted != nil {
			s.conditions = append(s.conditions, keys.condition(s.worker))
		}
	})
	return s
}

// Rows implements columns.Sieve.
func (s *sieve) Rows(r columns.Reader, block int) ([]uint32, bool) {
	if s.rows = s.rows[:0]; !s.ended.Load() {
		s.guard(func() { s.scanBlock(r, block, s.conditions) })
	}
	return s.rows, s.outcome() == nil
}

// Close implements columns.Sieve.
func (s *sieve) Close() { s.release() }

func (s *sieve) needs(*columns.Summary) (columns.Set, bool) { return 0, false }

func (s *sieve) add(rows []row) {
	n := len(s.rows)
	s.rows = grown(s.worker, s.rows, n+len(rows))
	for i, r := range rows {
		s.rows[n+i] = uint32(s.position) + uint32(r)
	}
}

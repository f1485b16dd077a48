package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
)

// FiltersFaster reports whether the filter of NewRowFilter computes a condition on a table faster
// than the executor. That is assumed for every supported condition of which callsSQLite is false.
func FiltersFaster(source *tree.Source, e *tree.Expr) bool {
	f := Fragment{source: source}
	return f.supports(e) && !callsSQLite(e)
}

// hostNatives lists some of the functions that Host.Native computes without SQLite.
var hostNatives = words("is_like is_not_like is_ilike is_not_ilike regexp like like_case glob")

// callsSQLite reports whether an expression may call SQLite for most rows. It assumes that every
// native outside hostNatives needs SQLite.
func callsSQLite(e *tree.Expr) bool {
	// An expression that is fixed, or reads just one name or the date, is computed only a few
	// times.
	if c, ok := onlyColumn(e); ok && (coded.Has(c) || c == columns.Date) || uses(e) == 0 {
		return false
	}
	return e.Op == tree.OpCall && e.Func.Native != "" && !hostNatives[e.Func.Native] ||
		slices.ContainsFunc(e.Args, callsSQLite)
}

// rowFilter implements columns.RowFilter, and is the sink of its worker.
type rowFilter struct {
	*worker
	conditions []condition
	// rows has the result for the current block: the numbers of the rows that meet the conditions.
	rows []uint32
}

// NewRowFilter returns a columns.RowFilter that applies the conditions of a Filter fragment. Once
// it has given up, its Rows reports false for every block, and the caller keeps all rows.
func (f *Fragment) NewRowFilter(h *Host, scan columns.Scan) columns.RowFilter {
	s := &rowFilter{worker: f.newExecution(h, scan).newWorker()}
	s.sink = s
	s.guard(func() { s.conditions = s.compileConditions() })
	return s
}

// Rows implements columns.RowFilter.
func (s *rowFilter) Rows(r columns.Reader, block int) ([]uint32, bool) {
	if s.rows = s.rows[:0]; !s.ended.Load() {
		s.guard(func() { s.scanBlock(r, block, s.conditions) })
	}
	return s.rows, s.outcome() == nil
}

// Close implements columns.RowFilter.
func (s *rowFilter) Close() { s.release() }

func (s *rowFilter) needs(*columns.Summary) (columns.Set, bool) { return 0, false }

func (s *rowFilter) add(rows []row) {
	n := len(s.rows)
	s.rows = grown(s.worker, s.rows, n+len(rows))
	for i, r := range rows {
		s.rows[n+i] = uint32(s.position) + uint32(r)
	}
}

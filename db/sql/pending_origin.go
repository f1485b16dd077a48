package sql

import (
	"cmp"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// origin says how a value depends on provisional log indexes, which are the indexes of a
// transaction's uncommitted entries. For example, count(*) is independent, log_index and
// max(log_index) are isIndex, and log_index + 1 is computed. pending_output.go needs this to decide
// which results to mask, that is, to show as NULL. The values are ordered: trace only ever raises
// the origin of a node.
type origin uint8

const (
	independent origin = iota // trace finds none in it, ignoring conditions, orders and counts
	isIndex                   // it is such an index, or NULL
	computed                  // it is computed from such indexes
)

// output is a result column of a query.
type output struct {
	query  *tree.Query
	column int
}

// origins traces the results of a statement back to the columns of tables.
type origins struct {
	contracts map[string]*tableInfo
	// The keys of known and visited are of the types output and *tree.Expr. Both kinds of node can
	// be shared or recursive.
	known   map[any]origin
	visited map[any]bool
	changed bool // whether the current round has changed known
}

// trace finds the origins of the results that a query shows. A recursive WITH passes values from
// one column to another, so this repeats until nothing changes.
func (o *origins) trace(q *tree.Query, m *meter) error {
	o.known, o.changed = map[any]origin{}, true
	for o.changed {
		o.visited, o.changed = map[any]bool{}, false
		for i, c := range q.Columns {
			if !c.Hidden {
				o.ofOutput(q, i)
			}
		}
		if err := m.Work(len(o.visited)); err != nil {
			return err
		}
	}
	const nodeBytes = 512 // a node in the maps, and its masked copy
	return m.Spend(nodeBytes * len(o.known))
}

// once returns the origin of a node. It calls find only once for each node in each round of trace.
func (o *origins) once(key any, find func() origin) origin {
	if !o.visited[key] {
		o.visited[key] = true
		if found := find(); found > o.known[key] {
			o.known[key], o.changed = found, true
		}
	}
	return o.known[key]
}

func (o *origins) ofOutput(q *tree.Query, i int) origin {
	return o.once(output{q, i}, func() origin {
		if q.Select != nil {
			return o.ofExpr(q.Select.Results[i], q.Select)
		}
		// INTERSECT and EXCEPT return rows of their left side. A UNION of different origins counts
		// as computed, because its rows cannot all be masked in the same way.
		if op := q.SetOp; op != nil {
			left := o.ofOutput(op.Left, i)
			if op.Op == "UNION" && o.ofOutput(op.Right, i) != left {
				return computed
			}
			return left
		}
		found := independent
		for _, row := range q.Values {
			if o.ofExpr(row[i], nil) != independent {
				found = computed
			}
		}
		return found
	})
}

// ofExpr returns the origin of an expression in a SELECT, which may be nil.
func (o *origins) ofExpr(e *tree.Expr, in *tree.Select) origin {
	if e.Op == tree.OpConst || e.Type == types.Bool {
		return independent
	}
	return o.once(e, func() origin {
		switch {
		case e.Op == tree.OpColumn:
			return o.ofColumn(e.Source, e.Index)
		case e.Op == tree.OpSubquery:
			return o.ofOutput(e.Query, 0)
		case e.Op == tree.OpGroupKey && in != nil && e.Index < len(in.GroupBy):
			return o.ofExpr(in.GroupBy[e.Index], in)
		case e.Op == tree.OpRelabel, e.Op == tree.OpCollate, isExtreme(e):
			return o.ofExpr(e.Args[0], in)
		}
		found := independent
		for i, a := range e.Args {
			if passesValue(e, i) && o.ofExpr(a, in) != independent {
				found = computed
			}
		}
		return found
	})
}

func (o *origins) ofColumn(s *tree.Source, i int) origin {
	if q := s.Rows(); q != nil {
		return o.ofOutput(q, i)
	}
	if t := o.tableOf(s); t != nil && t.isProvisional(t.column(s.Columns[i].Name)) {
		return isIndex
	}
	// The rows of a function such as unnest or json_each are computed from its arguments.
	for _, a := range inputsOf(s) {
		if o.ofExpr(a, nil) != independent {
			return computed
		}
	}
	return independent
}

// inputsOf returns the arguments of a function in FROM, unless they only select rows of the ledger.
func inputsOf(s *tree.Source) []*tree.Expr {
	if s.Call != nil {
		return []*tree.Expr{s.Call}
	}
	if len(s.Args) > 0 {
		if t := schema.Ledger(s.Table.Name); t != nil && t.Flags&schema.Foreign != 0 {
			return s.Args
		}
	}
	return nil
}

// tableOf returns the table of the ledger that a source reads, or nil.
func (o *origins) tableOf(s *tree.Source) *tableInfo {
	if s.Table == nil || s.Table.Catalog {
		return nil
	}
	return cmp.Or(findTable(s.Table.Name), o.contracts[s.Table.Name])
}

// isExtreme reports whether e is the aggregate min or max, which returns one of its inputs
// unchanged.
func isExtreme(e *tree.Expr) bool {
	return e.Aggregate != nil && (e.Func.Name == "min" || e.Func.Name == "max")
}

// passesValue reports whether the value of the i-th operand is taken to show in the value of an
// expression. Operands that only select or count are not, like the index in balance(account,
// log_index). Of the functions that read the ledger, only fixed and hopper can return an operand.
func passesValue(e *tree.Expr, i int) bool {
	isElse := i == len(e.Args)-1
	// The operands of OpCase are pairs of a condition and a result, and then the ELSE. OpSwitch has
	// the tested value before them.
	switch e.Op {
	case tree.OpCase:
		return i%2 == 1 || isElse
	case tree.OpSwitch:
		return i > 0 && i%2 == 0 || isElse
	case tree.OpCall:
		if e.Func.Flags&types.ReadsLedger != 0 {
			return e.Func.Name == "fixed" || e.Func.Name == "hopper"
		}
		return e.Func.Name != "count"
	}
	return e.Op != tree.OpGrouping
}

package sql

import (
	"slices"

	"juno"
	"juno/internal/sql/tree"
)

// The state has the value of a balance or a setting, but only the history has the entry that set
// it. In a ledger that begins with a snapshot, a cell such as accounts.updated_at is therefore NULL
// if that entry is not held. What follows depends on the statement:
//   - If it only shows such cells, as SELECT * FROM accounts does, the answer records that it lacks
//     entries. The engine never refuses it for that, because every client lists the accounts this
//     way.
//   - If it computes with the cell, as in WHERE updated_at > …, its rows may be wrong. It is
//     treated like a statement that lacks rows (run.lack).

// changeColumns lists the columns that name the entry that last changed a row of the state. The
// corresponding columns of the table modules are left out, so that computing with them alone causes
// no refusal. juno hopper deploy computes with them, and must work on such a ledger too.
var changeColumns = []string{"updated_index", "updated_at", "set_index", "closed_index"}

// changeIndex shows the entry that last changed a row, which is 0 if it is not held.
func (o *result) changeIndex(i juno.Index) {
	o.index(i)
	o.unheld = i == 0
}

// updateUnheld reports whether the entry that last changed a balance is unknown. An account that
// never held money has no such entry. It also reports true for a row that has only pending sums.
func updateUnheld(r *AccountRow) bool { return r.UpdatedIndex == 0 && r.Currency != "" }

// datedByState lists settings whose entry is recorded in the state, or that never have one.
var datedByState = []string{
	"cluster", "created_at", "halted", "open", "protect_clients", "upgrading",
}

// settingUnheld reports whether the entry that set a setting is unknown.
func settingUnheld(r *SettingRow) bool {
	return r.SetIndex == 0 && r.Value != "" && !slices.Contains(datedByState, r.Name)
}

// lackCell records that a cell was read whose entry may not be held.
func (r *run) lackCell(o *result) error {
	o.unheld = false
	if r.first <= 1 {
		return nil // nothing is missing; the row may date from the genesis, for example
	}
	r.lacking = true
	if r.plan.usesChanges {
		return r.lack()
	}
	return nil
}

// consumer is what takes the results of a query.
type consumer int

const (
	theUser      consumer = iota
	aQuery                // a query that reads them as a table
	anExpression          // an expression or a set operation, which computes with them
)

// usesChanges reports whether a query does more with one of changeColumns than pass it on, either
// to the user, or under its own name to the query around it.
func usesChanges(q *tree.Query, to consumer) bool {
	if q == nil {
		return false
	}
	uses := computesWithChanges(q.Limit, q.Offset) || ordersByChanges(q, q.Order) ||
		computesWithChanges(slices.Concat(q.Values...)...)
	for _, c := range q.With {
		uses = uses || usesChanges(c.Query, aQuery)
	}
	if q.SetOp != nil {
		return uses || usesChanges(q.SetOp.Left, anExpression) ||
			usesChanges(q.SetOp.Right, anExpression)
	}
	s := q.Select
	if uses || s == nil {
		return uses
	}
	for i, e := range s.Results {
		passed := isChange(e) && !s.Distinct &&
			(to == theUser || to == aQuery && slices.Contains(changeColumns, q.Columns[i].Name))
		if !passed && computesWithChanges(e) {
			return true
		}
	}
	return computesWithChanges(slices.Concat(s.GroupBy, s.DistinctOn)...) ||
		computesWithChanges(s.Where, s.Having) || sourceUsesChanges(s.From)
}

func sourceUsesChanges(s *tree.Source) bool {
	if s == nil {
		return false
	}
	if j := s.Join; j != nil {
		return computesWithChanges(j.On) || sourceUsesChanges(j.Left) || sourceUsesChanges(j.Right)
	}
	inner := s.Query
	if s.CTE != nil {
		inner = s.CTE.Query
	}
	for i, c := range s.Columns {
		if inner != nil && i < len(inner.Columns) && c.Name != inner.Columns[i].Name &&
			slices.Contains(changeColumns, inner.Columns[i].Name) {
			return true // renamed by a list of aliases
		}
	}
	return computesWithChanges(s.Args...) || computesWithChanges(s.AsOf, s.Call) ||
		usesChanges(s.Query, aQuery)
}

// ordersByChanges reports whether an ORDER BY uses one of changeColumns. q is the query whose
// results the order may refer to, or nil.
func ordersByChanges(q *tree.Query, order []tree.Order) bool {
	return slices.ContainsFunc(order, func(o tree.Order) bool {
		if o.Expr.Op == tree.OpOutput && q != nil && q.Select != nil {
			return isChange(q.Select.Results[o.Expr.Index])
		}
		return computesWithChanges(o.Expr)
	})
}

func computesWithChanges(list ...*tree.Expr) bool {
	return slices.ContainsFunc(list, func(e *tree.Expr) bool {
		if e == nil {
			return false
		}
		a, w := e.Aggregate, e.Window
		return isChange(e) || computesWithChanges(e.Args...) ||
			usesChanges(e.Query, anExpression) ||
			a != nil && (computesWithChanges(a.Filter) || ordersByChanges(nil, a.Order)) ||
			w != nil && (computesWithChanges(w.Partition...) || ordersByChanges(nil, w.Order))
	})
}

// isChange reports whether an expression is a plain reference to one of changeColumns.
func isChange(e *tree.Expr) bool {
	return e.Op == tree.OpColumn && e.Index >= 0 && e.Index < len(e.Source.Columns) &&
		slices.Contains(changeColumns, e.Source.Columns[e.Index].Name)
}

// heldModules marks the answer as lacking entries if versions are missing. A snapshot has only the
// newest version of each module, so the earlier ones are missing if a version after the first comes
// from an entry that is not held.
type heldModules struct {
	Cursor[ModuleRow]
	run *run
}

// Next implements Cursor.
func (c heldModules) Next() (*ModuleRow, error) {
	row, err := c.Cursor.Next()
	if row != nil && row.DeployedIndex == 0 && row.Version > 1 {
		c.run.lacking = true
	}
	return row, err
}

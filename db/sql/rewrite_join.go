package sql

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Each committed row of transfers, postings and journal comes from exactly one command, which was
// applied. A join with commands on log_index that reads only what such a row says itself is
// removed, and the log is not read for it.

// commandColumns are the columns of commands that those tables have, with their names there.
var commandColumns = map[string]string{
	"log_index": "log_index", "client": "actor", "committed_at": "committed_at",
}

// conjunctsMax bounds the conditions that are searched for that of a join.
const conjunctsMax = 64

// removeJoin removes one such join from a part of FROM that no outer join fills with NULL.
func (p *treeParts) removeJoin(s *tree.Select, place **tree.Source) bool {
	if *place == nil || (*place).Join == nil {
		return false
	}
	j := (*place).Join
	switch {
	case !isInner(j) && j.Kind != "LEFT":
		return false
	case p.removeCommands(s, j, j.Right, j.Left):
		*place = j.Left
		return true
	// The right side takes the place of the left one, so it must not refer to that.
	case isInner(j) && isPresent(j.Right) && p.removeCommands(s, j, j.Left, j.Right):
		*place = j.Right
		return true
	}
	return p.removeJoin(s, &j.Left) || isInner(j) && p.removeJoin(s, &j.Right)
}

func isInner(j *tree.Join) bool { return j.Kind == "INNER" || j.Kind == "CROSS" }

// isPresent reports whether a source is a table of the ledger without AS OF.
func isPresent(s *tree.Source) bool {
	return s.Table != nil && !s.Table.Catalog && s.AsOf == nil && len(s.Args) == 0
}

// removeCommands makes a SELECT independent of one side of a join, if it can.
func (p *treeParts) removeCommands(
	s *tree.Select, j *tree.Join, commands, other *tree.Source,
) bool {
	if !isPresent(commands) || commands.Table.Name != "commands" ||
		slices.ContainsFunc(p.columns[commands], func(e *tree.Expr) bool { return !p.known(e) }) {
		return false
	}
	on := appendConjuncts(nil, j.On)
	all := appendConjuncts(slices.Clip(on), s.Where)
	if len(all) > conjunctsMax || !isInner(j) && len(on) != 1 {
		return false
	}
	for i, condition := range all {
		rows := joinedTo(condition, commands)
		if rows == nil || !isInner(j) && i > 0 || !hasApplied(other, rows) ||
			slices.ContainsFunc(p.columns[rows], isColumn(asOfColumn)) {
			continue
		}
		s.Where = conjunction(slices.Delete(all, i, i+1))
		for _, e := range p.columns[commands] {
			name, ok := commandColumns[columnName(e)]
			if !ok {
				*e = tree.Expr{Type: e.Type, Offset: e.Offset, Value: types.Str("applied")}
				continue
			}
			e.Source, e.Index = rows, findTable(rows.Table.Name).column(name)
			p.columns[rows] = append(p.columns[rows], e)
		}
		return true
	}
	return false
}

// known reports whether a column of commands is known without that table. The status becomes a
// constant, which in an aggregate of a subquery would change the query that the aggregate is of.
func (p *treeParts) known(e *tree.Expr) bool {
	name := columnName(e)
	return commandColumns[name] != "" || name == "status" && len(p.selects) == 1
}

func columnName(e *tree.Expr) string { return e.Source.Columns[e.Index].Name }

func isColumn(name string) func(*tree.Expr) bool {
	return func(e *tree.Expr) bool { return e.Op == tree.OpColumn && columnName(e) == name }
}

// joinedTo returns the source whose log_index a condition equates with that of commands, or nil.
func joinedTo(e *tree.Expr, commands *tree.Source) *tree.Source {
	isIndex := isColumn("log_index")
	switch {
	case e.Op != tree.OpCompare || e.Name != "=" || !isIndex(e.Args[0]) || !isIndex(e.Args[1]):
		return nil
	case e.Args[0].Source == commands:
		return e.Args[1].Source
	case e.Args[1].Source == commands:
		return e.Args[0].Source
	}
	return nil
}

// hasApplied reports whether each row of from has a row of a table of applied commands.
func hasApplied(from, rows *tree.Source) bool {
	if j := from.Join; j != nil {
		return (isInner(j) || j.Kind == "LEFT") && hasApplied(j.Left, rows) ||
			isInner(j) && hasApplied(j.Right, rows)
	}
	return from == rows && rows.Table != nil && !rows.Table.Catalog &&
		slices.Contains([]string{"transfers", "postings", "journal"}, rows.Table.Name)
}

// appendConjuncts appends the operands of AND. It stops once there are more than conjunctsMax.
func appendConjuncts(all []*tree.Expr, e *tree.Expr) []*tree.Expr {
	switch {
	case e == nil || len(all) > conjunctsMax:
		return all
	case e.Op != tree.OpAnd:
		return append(all, e)
	}
	for _, operand := range e.Args {
		all = appendConjuncts(all, operand)
	}
	return all
}

// conjunction returns the AND of some conditions, nil for none.
func conjunction(all []*tree.Expr) *tree.Expr {
	switch len(all) {
	case 0:
		return nil
	case 1:
		return all[0]
	}
	return &tree.Expr{Op: tree.OpAnd, Type: types.Bool, Offset: all[0].Offset, Args: all}
}

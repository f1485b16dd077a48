package sql

import (
	"fmt"
	"slices"

	"juno/internal/sql/tree"
)

// SQLite materializes the parenthesized join in "a LEFT JOIN (b JOIN c)" like a subquery.
// Written as that subquery, it is a side like any other.

// trackedColumnsMax is how many columns of a source SQLite tells apart. Once a later one is used,
// an automatic index is sorted by all later ones.
const trackedColumnsMax = 63

// asSubquery replaces a join by a subquery if SQLite materializes it, until undo is called. It
// reports whether the rows keep their order.
func (w *sideRewriter) asSubquery(s *tree.Source) (undo func(), ok bool) {
	runs := slices.DeleteFunc(w.current.runsOf(w.names[s]),
		func(run *nest) bool { return run.loops[0].name() != w.names[s] })
	if len(runs) == 0 {
		return func() {}, true
	}
	join, redirected := *s, map[*tree.Expr]tree.Expr{}
	undo = func() {
		*s = join
		for e, before := range redirected { // order: each by itself
			*e = before
		}
	}
	q, width := &tree.Query{Select: &tree.Select{From: &join}}, 0
	*s = tree.Source{} // which hides the references inside it from the statement's parts
	inside, outside := partsOf(q).columns, partsOf(w.statement.Query).columns
	for _, source := range joinedSources(&join) {
		width += len(source.Columns) + 1 // with the rowid
		for i, column := range allColumnsOf(source) {
			// SQLite selects all columns, and an automatic index of a subquery is sorted by them.
			selected := source.Table == nil
			for _, e := range outside[source] {
				if e.Source != source || e.Index != i {
					continue
				}
				if slices.Contains(inside[source], e) {
					return undo, false
				}
				redirected[e], selected = *e, true
				e.Source, e.Index = s, len(q.Columns)
			}
			if selected {
				q.Select.Results = append(q.Select.Results, column)
				q.Columns = append(q.Columns, tree.Column{Type: column.Type})
			}
		}
	}
	s.Query, s.Columns = q, q.Columns
	next, err := w.of(w.statement.Query)
	ok = err == nil && len(next) == len(w.current) && next.within(w.current, byKeyCount) &&
		(width <= trackedColumnsMax || runs[0].loops[0].automatic == nil)
	w.current = next
	return undo, ok
}

// byKeyCount describes a loop apart from the names of its columns, which a subquery changes.
func byKeyCount(l loop) string { return fmt.Sprint(l.path, len(l.automatic), l.order) }

// joinedSources returns the tables and subqueries of a join, from left to right.
func joinedSources(s *tree.Source) []*tree.Source {
	if s.Join == nil {
		return []*tree.Source{s}
	}
	return append(joinedSources(s.Join.Left), joinedSources(s.Join.Right)...)
}

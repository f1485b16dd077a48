package resolve

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
)

// A journal entry is identified by log_index and entry together, because one command can contain
// several of them: a Group or an SQL transaction does. A join by log_index alone is right until the
// first such command, and then pairs each row with the rows of the command's other journal entries.
// Three payments of 1 in one transaction then add up to 9. This file warns of such joins.

// entryKeys are the columns that, beside log_index, tell the journal entries of one command apart.
var entryKeys = []string{"entry", "op", "transfer_id", "reference"}

// entryColumn is a column of a table that has journal entries, as the statement reads it.
type entryColumn struct {
	// via is the item of FROM that the statement names. It differs from table if the column is read
	// through a subquery or a WITH query.
	via, table *tree.Source
	name       string
	hidden     bool
}

// watchEntryJoins warns if two tables with the column entry are joined by log_index, and the
// statement compares nothing that tells their journal entries apart.
func (r *resolver) watchEntryJoins(all *parts) {
	var joins [][2]entryColumn
	// A table is keyed if the statement compares one of its entryKeys with a column of the
	// same name. It is pinned if its entry is compared with anything else, as in entry = 0.
	keyed, pinned := map[*tree.Source]bool{}, map[*tree.Source]bool{}
	for _, e := range all.exprs {
		for _, pair := range comparedPairs(e) {
			r.step(e.Offset, 1)
			a, b := entryColumnOf(pair[0]), entryColumnOf(pair[1])
			isEquation := e.Op != tree.OpAll && (e.Name == "=" || e.Name == "IS")
			if isEquation && a.key() == "log_index" && b.key() == "log_index" && a.via != b.via {
				joins = append(joins, [2]entryColumn{a, b})
			}
			sameKey := a.key() == b.key() && slices.Contains(entryKeys, a.key())
			for _, c := range []entryColumn{a, b} {
				keyed[c.table] = keyed[c.table] || sameKey
				pinned[c.table] = pinned[c.table] || (c.name == "entry" && !sameKey)
			}
		}
	}
	for _, join := range joins {
		a, b := join[0].table, join[1].table
		if (keyed[a] && keyed[b]) || pinned[a] || pinned[b] {
			continue
		}
		index, entry := "log_index", "entry"
		if join[0].name == "reverses" || join[1].name == "reverses" {
			index, entry = "reverses", "reverses_entry"
		}
		r.warn(a.Table.Name + " and " + b.Table.Name + " are joined by " + index + " alone, " +
			"which mixes up the journal entries of one Group or transaction, and can count a row " +
			"several times: join by both " + index + " and " + entry)
	}
}

// describesEntry reports whether a column is a visible one of a table that has journal entries,
// also through subqueries, and has kept its name.
func (c *column) describesEntry() bool {
	if c.source == nil {
		return false
	}
	stored := entryColumnOf(columnOf(c.source, c.position, -1))
	return stored.name == c.name && !stored.hidden
}

// key returns the column of the other table that a column is joined with. For the columns of a
// reversal that identify the reversed entry, such as reverses_entry, it differs from the name.
func (c entryColumn) key() string {
	if c.name == "reverses" {
		return "log_index"
	}
	return strings.TrimPrefix(c.name, "reverses_")
}

// comparedPairs returns the operands that a comparison, IN, ANY or ALL compares with each other.
func comparedPairs(e *tree.Expr) (pairs [][2]*tree.Expr) {
	switch e.Op {
	case tree.OpCompare, tree.OpIn:
		pairs = append(pairs, [2]*tree.Expr{e.Args[0], e.Args[1]})
	case tree.OpAny, tree.OpAll:
		for i, a := range e.Args {
			pairs = append(pairs, [2]*tree.Expr{a, queryColumn(e.Query, i, a.Type)})
		}
	}
	return pairs
}

// entryColumnOf follows an expression through subqueries to a table that has the column entry. It
// returns the zero value for any other expression.
func entryColumnOf(e *tree.Expr) (c entryColumn) {
	for e.Op == tree.OpRelabel || e.Op == tree.OpColumn && e.Source.Table == nil {
		if e.Op == tree.OpRelabel {
			e = e.Args[0]
			continue
		}
		q := e.Source.Query
		if e.Source.CTE != nil {
			q = e.Source.CTE.Query
		}
		// A subquery that groups its rows has chosen its own unit, such as the whole command.
		if q == nil || q.Select == nil || q.Select.Grouped || e.Index >= len(q.Select.Results) {
			return entryColumn{}
		}
		if c.via == nil {
			c.via = e.Source
		}
		e = q.Select.Results[e.Index]
	}
	isEntry := func(column tree.Column) bool { return column.Name == "entry" }
	if !e.IsLedgerColumn() || schema.Ledger(e.Source.Table.Name) == nil ||
		!slices.ContainsFunc(e.Source.Columns, isEntry) {
		return entryColumn{}
	}
	stored := e.Source.Columns[e.Index]
	return entryColumn{cmp.Or(c.via, e.Source), e.Source, stored.Name, stored.Hidden}
}

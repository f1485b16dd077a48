package resolve

import (
	"cmp"
	"slices"
	"strings"

	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// A journal entry is identified by log_index and entry together, because one command can contain
// several of them: a Group or an SQL transaction does. A join by log_index alone is right until the
// first such command, and then pairs each row with the rows of the command's other journal entries.
// Three payments of 1 in one transaction then add up to 9. This file warns of such joins. The same
// holds for pending entries, which are not posted yet, and which their reference tells apart.

// entryKeys are the columns that, beside log_index, tell the journal entries of one command apart.
var entryKeys = []string{"entry", "op", "transfer_id", "reference"}

// entryColumn is a column of a table that has journal entries or pending entries, as the statement
// reads it. The zero value stands for any other expression.
type entryColumn struct {
	// via is the item of FROM that the statement names. It differs from table if the column is read
	// through a subquery or a WITH query.
	via, table *tree.Source
	name       string
	// merged says that a subquery on the way groups the table's rows by none of the entryKeys, so
	// that one of its rows can stand for all the entries of a command.
	merged bool
}

// entryOf says which entry some columns of a table identify: the entry of their own row, or the
// one that the row reverses, as journal.reverses and journal.reverses_entry do.
type entryOf struct {
	table    *tree.Source
	reversed bool
}

// entry returns the entry that the column helps to identify.
func (c entryColumn) entry() entryOf {
	return entryOf{c.table, strings.HasPrefix(c.name, "reverses")}
}

// key returns the name that the column has in the row of the entry that it identifies. That is
// log_index for reverses, entry for reverses_entry, and otherwise the column's own name.
func (c entryColumn) key() string {
	if c.name == "reverses" {
		return "log_index"
	}
	return strings.TrimPrefix(c.name, "reverses_")
}

// indexJoin is a condition that equates two log indexes.
type indexJoin struct {
	condition *tree.Expr
	pair      [2]entryColumn
}

// entryJoins is how a statement connects the tables that have entries.
type entryJoins struct {
	byIndex []indexJoin
	// An entry is keyed if the statement compares one of its entryKeys with the same key of another
	// table. It is pinned if its column entry is compared with anything else, as in entry = 0.
	keyed, pinned map[entryOf]bool
}

// findEntryJoins collects the statement's comparisons of columns that identify entries.
func (r *resolver) findEntryJoins(all *parts) entryJoins {
	j := entryJoins{keyed: map[entryOf]bool{}, pinned: map[entryOf]bool{}}
	for _, e := range all.exprs {
		for _, pair := range comparedPairs(e) {
			r.step(e.Offset, 1)
			a, b := entryColumnOf(pair[0]), entryColumnOf(pair[1])
			isEquation := e.Op != tree.OpAll && (e.Name == "=" || e.Name == "IS")
			if isEquation && a.key() == "log_index" && b.key() == "log_index" && a.via != b.via {
				j.byIndex = append(j.byIndex, indexJoin{e, [2]entryColumn{a, b}})
			}
			sameKey := a.key() == b.key() && slices.Contains(entryKeys, a.key())
			for _, c := range []entryColumn{a, b} {
				if sameKey {
					j.keyed[c.entry()] = true
				} else if c.key() == "entry" {
					j.pinned[c.entry()] = true
				}
			}
		}
	}
	return j
}

// watchEntryJoins warns if two tables are joined by a log index, and the statement compares nothing
// that tells their entries apart. A join of pending entries with journal entries is exempt, and
// meansCommands exempts some others.
func (r *resolver) watchEntryJoins(all *parts) {
	j := r.findEntryJoins(all)
	for _, join := range j.byIndex {
		pair := join.pair
		a, b := pair[0].entry(), pair[1].entry()
		toldApart := (j.keyed[a] && j.keyed[b]) || j.pinned[a] || j.pinned[b]
		if !toldApart && !meansCommands(pair) && isPending(a.table) == isPending(b.table) {
			r.warnOfEntryJoin(join)
		}
	}
}

// meansCommands reports whether a join is evidently about whole commands, so that it needs no
// warning. That is so if both sides are merged (see entryColumn). It is also so if a side merges a
// table that has one row for each entry, as a search for the commands with several entries does.
// One merged side of postings does not suffice, because it is usually an attempt to get a total for
// each entry.
func meansCommands(pair [2]entryColumn) bool {
	mergesEntries := func(c entryColumn) bool {
		name := c.table.Table.Name
		return c.merged && (name == "journal" || name == "pending_entries")
	}
	return (pair[0].merged && pair[1].merged) || slices.ContainsFunc(pair[:], mergesEntries)
}

// warnOfEntryJoin gives the warning for a join by a log index, with the condition that it lacks.
func (r *resolver) warnOfEntryJoin(join indexJoin) {
	pair, index, key, entries := join.pair, "log_index", "entry", "journal entries"
	if isPending(pair[0].table) {
		key, entries = "reference", "pending entries"
	}
	var tables, columns []string
	var keys []value // the columns that the join should compare too
	for _, c := range pair {
		table, column := describeSource(c.table), key
		if c.entry().reversed {
			index, column = "reverses", "reverses_entry"
		}
		tables, columns = append(tables, table), append(columns, clip(c.table.Alias)+"."+column)
		at := schema.Ledger(c.table.Table.Name).Column(column)
		keys = append(keys, plain(columnOf(c.table, at, -1)))
	}
	remedy := "add the condition " + strings.Join(columns, " = ")
	// The table of a subquery cannot be named where the join is written.
	if pair[0].via != pair[0].table || pair[1].via != pair[1].table || columns[0] == columns[1] {
		remedy = "compare " + key + " too"
		if index == "reverses" {
			remedy = "compare reverses_entry with entry too"
		}
	}
	if pair[0].merged || pair[1].merged {
		remedy = "add " + key + " to the subquery's GROUP BY and to its columns, and " + remedy
	}
	warning := strings.Join(tables, " and ") + " are joined by " + index + " alone, which mixes " +
		"up the " + entries + " of one Group or transaction, and can count a row several times: " +
		remedy
	// A warning stops a write. So where the keys are at hand, the query of a write warns only if
	// the join does pair two different entries.
	e := join.condition
	if !r.isPayout || e.Op != tree.OpCompare ||
		!e.Args[0].IsLedgerColumn() || !e.Args[1].IsLedgerColumn() {
		r.warn(warning)
		return
	}
	watch := func(c *types.Call, args []types.Value) (types.Value, error) {
		if args[0].Int != 0 && args[1] != args[2] {
			c.Warnings.Warn(warning)
		}
		return types.Boolean(true), nil
	}
	equal := plain(clone(e))
	watched := r.scalar(warning, watch, types.TakesNull, types.Bool, -1, equal, keys[0], keys[1])
	*e = *junction(tree.OpAnd, e.Offset, equal, watched).Expr
}

// describeSource names a table for a message, as in "transfers t".
func describeSource(s *tree.Source) string {
	if s.Table.Name != s.Alias {
		return s.Table.Name + " " + clip(s.Alias)
	}
	return s.Alias
}

// isPending reports whether a table of the ledger has pending entries, and no column entry.
func isPending(s *tree.Source) bool {
	return s.Table.Name == "pending_entries" || s.Table.Name == "pending_postings"
}

// comparedPairs returns the operands that a comparison, IN, ANY or ALL compares with each other.
// From the list of an IN it takes only the first item.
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

// entryColumnOf follows an expression through subqueries to a table that has entries.
func entryColumnOf(e *tree.Expr) entryColumn {
	var via *tree.Source
	merged := false
	for !e.IsLedgerColumn() {
		switch e.Op {
		case tree.OpRelabel:
			e = e.Args[0]
		case tree.OpSubquery:
			e = queryColumn(e.Query, 0, e.Type)
		case tree.OpColumn:
			s := definingSelect(e)
			if s == nil {
				return entryColumn{}
			}
			merged = merged || (s.Grouped && !slices.ContainsFunc(s.GroupBy, isEntryKey))
			via, e = cmp.Or(via, e.Source), s.Results[e.Index]
		default:
			return entryColumn{}
		}
	}
	table := schema.Ledger(e.Source.Table.Name)
	if table == nil || (table.Column("entry") < 0 && !isPending(e.Source)) {
		return entryColumn{}
	}
	stored := e.Source.Columns[e.Index]
	return entryColumn{cmp.Or(via, e.Source), e.Source, stored.Name, merged}
}

// isEntryKey reports whether an expression is one of the entryKeys of a table of the ledger.
func isEntryKey(e *tree.Expr) bool {
	e = relabelledOrigin(e)
	return e.IsLedgerColumn() &&
		slices.Contains(entryKeys, entryColumn{name: e.Source.Columns[e.Index].Name}.key())
}

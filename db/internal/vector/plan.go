// Package vector filters, groups and ranks the rows of one table in the ledger's column blocks,
// or in the cells that package db/sql keeps of the other tables of the history (cells.go). Read
// plan.go first, then run.go and worker.go.
//
// The executor (package execute) describes such work as a [Fragment], and [Fragment.Run] computes
// it on several cores. Each worker compiles the expressions into closures, and passes the rows of a
// block through them in chunks, ending in a sink. Where the executor reads rows itself, a filter
// from [Fragment.NewRowFilter] may first drop the rows that its conditions would drop.
//
// A statement must return the same rows in the same order with and without this package. So it
// calls the executor's functions wherever it has no faster equivalent, and reports no SQL error
// itself. If a function fails, a sum mixes currencies, or the result would depend on the order in
// which rows are read, Run gives up and the executor reads rows. A worker gives up by calling check
// with an error, which panics.
//
// # Terms
//
// A column block holds the rows of consecutive log entries, column by column (package columns). A
// scan is a list of blocks, and a batch is the decoded columns of one block. A chunk is up to 1024
// rows of a batch, and a row is a number within the worker's current chunk. The position of a row
// has its block in the high 32 bits, and its number in the block in the low 32 bits. A sink takes
// the rows that meet the conditions, and builds the result.
//
// A column is coded if it holds the codes of a dictionary, textual if it holds texts, and counted
// if it holds integers that are ordered like their values and never NULL. A block's summary has
// bounds of its counted columns, by which the block may be skipped. An expression is fixed if it
// reads no column, and bare if it is just a column. To number values is to give each distinct one a
// small integer, so that a group can be found by indexing (memo.go).
//
// A block stores amounts as units, integers at the block's scale: 12.50 at scale 2 is 1250. The few
// amounts that do not fit that form are stored apart, and are called exact. Amounts in different
// currencies must not be added, so a sum that could mix them comes with an expression for the
// currency of its terms.
//
// The class of a value is its representation, as in SQLite: NULL, integer, float, string or blob.
// Numerics, dates and times are strings. A native is a function that the executor supplies by name
// (Host.Native), mostly from SQLite.
//
// A worker counts its memory against the statement's limit with take and grown, and gives up if the
// limit is reached. It counts its steps with Work, which notices that the statement was cancelled.
package vector

import (
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
)

// Kind says what a fragment computes.
type Kind uint8

// The kinds.
const (
	Groups   Kind = iota // the keys and aggregates of each group, in ascending order of the keys
	Distinct             // the distinct results, in order of their first occurrence
	Top                  // the log indexes of the first Host.Limit rows in an order
	Filter               // the log indexes of the rows that meet the conditions
)

// String returns the word that EXPLAIN shows.
func (k Kind) String() string { return [...]string{"group", "distinct", "top", "filter"}[k] }

// Fragment describes work on one table that depends on no other table's rows. A nil Fragment stands
// for work that this package cannot do, and every Fragment derived from it is nil too.
type Fragment struct {
	Kind Kind
	// Subqueries are the queries whose values it needs in Host.Subqueries.
	Subqueries []*tree.Query
	// source is the table, and conditions are the operands of the AND in WHERE.
	source     *tree.Source
	conditions []*tree.Expr
	keys       []*tree.Expr // the expressions of GROUP BY, DISTINCT or ORDER BY
	sets       [][]int      // the grouping sets, as positions in keys
	aggregates []*tree.Expr
	order      []tree.Order
	// inParts is set if the executor would read the table in several parts. It may then meet rows
	// with equal keys in another order than the table's.
	inParts bool
	// watched is set if the first key is an amount, and the statement warns if it ranks amounts in
	// different currencies (witnesses.go).
	watched bool
	nodes   int // how many operations have been checked; see nodesMax
}

// TableOf returns the table of package columns for a SQL table for which HasColumns is true.
func TableOf(name string) columns.Table { return tables[name].Table }

// HasColumns reports whether a table is stored by column too.
func HasColumns(table string) bool { return tables[table].byName != nil }

// Filtering returns a Filter fragment for some conditions on such a table or on one with kept
// cells, or nil if they are not supported.
func Filtering(source *tree.Source, conditions []*tree.Expr) *Fragment {
	f := &Fragment{Kind: Filter, source: source, conditions: conditions}
	if !f.supports(conditions...) {
		return nil
	}
	return f
}

// keyed returns a fragment of another kind over the same rows, or nil if the keys are not
// supported.
func (f *Fragment) keyed(kind Kind, keys []*tree.Expr) *Fragment {
	if f == nil {
		return nil
	}
	g := *f
	g.Kind, g.keys = kind, keys
	// log_index by itself is accepted only as a key of Top.
	suits := func(e *tree.Expr) bool {
		return isOrdered(e.Type) && (kind == Top || !is(e, columns.LogIndex))
	}
	if !g.supports(keys...) || !all(keys, suits) {
		return nil
	}
	return &g
}

// Groups returns the fragment that groups the rows of a Filter. sets is nil for a plain GROUP BY.
// Otherwise it has the grouping sets, as positions in keys, and a row of the result begins with the
// number of its set.
func (f *Fragment) Groups(keys, aggregates []*tree.Expr, sets [][]int) *Fragment {
	g := f.keyed(Groups, keys)
	if g == nil || len(sets) > setsMax || !all(aggregates, g.supportsAggregate) {
		return nil
	}
	g.aggregates, g.sets = aggregates, sets
	return g
}

// Distinct returns the fragment of the distinct results for the rows of a Filter.
func (f *Fragment) Distinct(results []*tree.Expr) *Fragment {
	if len(results) == 0 {
		return nil
	}
	return f.keyed(Distinct, results)
}

// Top returns the fragment that ranks the rows of a Filter. The argument inParts is described at
// Fragment.inParts.
func (f *Fragment) Top(order []tree.Order, inParts bool) *Fragment {
	var keys []*tree.Expr
	for _, o := range order {
		keys = append(keys, o.Expr)
	}
	// The call that watches an amount returns the amount unchanged, so the key is its argument.
	watched := isWatched(keys[0])
	if watched {
		keys[0] = keys[0].Args[0]
	}
	g := f.keyed(Top, keys)
	if g != nil {
		g.order, g.inParts, g.watched = order, inParts, watched
	}
	return g
}

func all(list []*tree.Expr, holds func(*tree.Expr) bool) bool {
	return !slices.ContainsFunc(list, func(e *tree.Expr) bool { return !holds(e) })
}

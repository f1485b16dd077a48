package sql

import (
	"encoding/binary"
	"slices"
	"strings"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// No hash table helps a correlated aggregate such as the average of each posting's account, because
// all rows that it reads again do match. So its results are cached by the outer columns.

// memoShare is the part of the memory for hash tables that the caches of a statement may take.
const memoShare = 8

// isAggregateSubquery reports whether an expression is a subquery whose result can be cached. A
// column or a text would lose the affinity or the JSON mark that SQLite gives it.
func isAggregateSubquery(e *tree.Expr) bool {
	if e.Op != tree.OpSubquery || e.Query.Select == nil {
		return false
	}
	s := e.Query.Select
	return s.Grouped && unlabelled(s.Results[0]).Op != tree.OpColumn &&
		(e.Type.Category() == 'N' || e.Type.Category() == 'D')
}

// memoize makes the statement cache the results of a subquery, until undo is called. It returns nil
// if the subquery stays.
func (w *sideRewriter) memoize(e *tree.Expr) (undo func()) {
	keys := vector.OuterColumns(e.Query)
	if keys == nil || len(keys) > sideKeysMax {
		return nil
	}
	m := &memo{run: w.conn.run, bytes: &w.memoBytes, results: map[string]types.Value{}}
	get := &types.Signature{Name: "memo", Result: e.Type, Flags: types.TakesNull, Scalar: m.get}
	put := &types.Signature{Name: "memo", Result: e.Type, Flags: types.TakesNull, Scalar: m.put}
	subquery := *e
	*e = tree.Expr{Op: tree.OpCoalesce, Type: e.Type, Args: []*tree.Expr{
		callOf(get, keys...), callOf(put, slices.Concat([]*tree.Expr{&subquery}, keys)...),
	}}
	undo = func() { *e = subquery }
	if next, err := w.of(w.statement.Query); err != nil || !next.within(w.current, bySource) {
		undo()
		return nil
	}
	w.memos++
	return undo
}

// memo has the results of one subquery.
type memo struct {
	run     *run
	bytes   *int64 // of all memos of the statement
	results map[string]types.Value
	key     []byte
}

func (m *memo) setKey(values []types.Value) {
	m.key = m.key[:0]
	for _, v := range values {
		m.key = vector.AppendValue(binary.AppendUvarint(m.key, uint64(len(v.Text))), v)
	}
}

// get returns the result for some values of the outer columns, or NULL.
func (m *memo) get(_ *types.Call, values []types.Value) (types.Value, error) {
	m.setKey(values)
	return m.results[string(m.key)], nil
}

// put returns its first argument, and keeps it as the result for the others if there is room.
func (m *memo) put(_ *types.Call, args []types.Value) (types.Value, error) {
	const entryBytes = 128
	result := args[0]
	m.setKey(args[1:])
	n := int64(entryBytes + len(m.key) + len(result.Text))
	if !result.IsNull() && *m.bytes+n <= m.run.hashBytesMax()/memoShare && m.run.take(n) == nil {
		result.Text = strings.Clone(result.Text)
		m.results[string(m.key)], *m.bytes = result, *m.bytes+n
	}
	return result, nil
}

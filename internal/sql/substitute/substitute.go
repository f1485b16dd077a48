// Package substitute lets a test run a statement on another executor, with the engine's own
// resolver, tables and functions.
//
// Package internal/test/reference is that executor. It travels in the context of a statement, so
// that it reads the same state, scope and uncommitted writes. The product never sets one.
package substitute

import (
	"context"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Executor returns all rows of a statement, without its hidden columns.
type Executor func(*tree.Statement, *types.Env, []types.Value, Database) ([][]types.Value, error)

// Database is the state that one statement reads.
type Database interface {
	// Parameters returns the indexes of a table's parameter columns: those that take its
	// arguments, and then the one that takes its AS OF.
	Parameters(*tree.Table) []int
	// Scan reads all rows and columns of a table without an index, column blocks or a cache.
	// parameters has the values of the parameter columns, by column index.
	Scan(t *tree.Table, parameters map[int]types.Value, each func([]types.Value)) error
	// Native returns one of the scalar functions that are not on the resolver's list.
	Native(name string) types.Scalar
	// Returned must be called after each call of a function, with that call's error. It returns
	// the error to show to the user.
	Returned(function string, err error) error
}

type key struct{}

// With returns a context whose statements run on an executor.
func With(ctx context.Context, e Executor) context.Context {
	return context.WithValue(ctx, key{}, e)
}

// From returns the executor of a context, or nil.
func From(ctx context.Context) Executor {
	e, _ := ctx.Value(key{}).(Executor)
	return e
}

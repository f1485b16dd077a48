package query

import "context"

type insideBatchKey struct{}

// WithInsideBatch returns a context in which a query at a command of an atomic batch reads the
// state after that command, and not after the whole batch. The head of its result then has no hash.
//
// That state was never the ledger's, so no setting offers it and no node signs it. Only a ledger in
// this process heeds the context, and only for a reader who is not limited. The head of the result
// shows whether it has.
func WithInsideBatch(ctx context.Context) context.Context {
	return context.WithValue(ctx, insideBatchKey{}, true)
}

// ReadsInsideBatch reports whether a context is from WithInsideBatch.
func ReadsInsideBatch(ctx context.Context) bool { return ctx.Value(insideBatchKey{}) != nil }

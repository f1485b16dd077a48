// Package derived lets a verification keep its queries from the column blocks of a ledger.
//
// Blocks are derived from the log, and a query trusts those whose checksums are valid. A caller
// that checks something which was made from them marks its context, and package db then reads the
// log. The mark holds within one process: it is not sent to a node.
package derived

import "context"

type key struct{}

// Distrust returns a context whose queries read transfers and postings from the log.
func Distrust(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// Distrusted reports whether a context comes from Distrust.
func Distrusted(ctx context.Context) bool { return ctx.Value(key{}) != nil }

// Package nearby lets a reader save round trips to a distant cluster. The reader and the client
// of the cluster are separated by several interfaces that need not know of this, so they share a
// Hint in a context. A node of a cluster that serves queries itself also follows Hint.OneNode.
// The package further marks the contexts of queries on which a write depends; see Deciding and
// Writing.
//
// A Prefetcher affects only the time at which queries run. Hint.OneNode is the one thing that
// weakens a result, and its caller must have that result checked again.
package nearby

import (
	"context"
	"sync/atomic"
)

// Hint is what a caller allows a client, and what the client reports back. For example, a gateway
// beside one node, with the others 100 ms away, reports Distant, and Unverified if OneNode is set.
type Hint struct {
	// OneNode allows the nearest node alone to answer a trial, if that saves a round trip. A
	// trial executes commands without committing them.
	OneNode bool
	// Unverified is set if one node did answer alone. The rows are then only that node's claim.
	// The client of a cluster returns them without the entry at which they were read.
	Unverified atomic.Bool
	// Distant reports that the client's quorum includes nodes that are far away.
	Distant atomic.Bool
}

type hintKey struct{}

// With returns a context whose queries use a hint.
func With(ctx context.Context, h *Hint) context.Context {
	return context.WithValue(ctx, hintKey{}, h)
}

// From returns the hint of a context, or nil.
func From(ctx context.Context) *Hint {
	h, _ := ctx.Value(hintKey{}).(*Hint)
	return h
}

type decidingKey struct{}

// Deciding returns a context for queries whose results decide what is signed or refused. A node
// of a cluster does not answer them from a state that may lack acknowledged writes, unless
// Hint.OneNode allows that.
func Deciding(ctx context.Context) context.Context {
	return context.WithValue(ctx, decidingKey{}, true)
}

// Decides reports whether a context is from Deciding.
func Decides(ctx context.Context) bool { return ctx.Value(decidingKey{}) != nil }

type writingKey struct{}

// Writing returns the context of a statement that writes. Its queries must not read a copy that has
// yet to catch up with its archive, such as a standby. selects says that the statement signs the
// rows of a query, as INSERT … SELECT does.
func Writing(ctx context.Context, selects bool) context.Context {
	return context.WithValue(ctx, writingKey{}, selects)
}

// Writes reports whether a context is from Writing, and returns the argument selects of that
// call.
func Writes(ctx context.Context) (writes, selects bool) {
	selects, writes = ctx.Value(writingKey{}).(bool)
	return writes, selects
}

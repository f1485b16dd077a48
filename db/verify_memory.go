package db

import (
	"cmp"
	"context"
	"runtime/debug"
	"sync/atomic"

	"juno/db/audit"
	"juno/db/internal/views"
	"juno/internal/access/budget"
)

// auditing is a semaphore of capacity 1. It is held while a client's audit runs outside the memory
// budget of its statement.
var auditing = make(chan struct{}, 1)

// limitAudit sets the memory limits of an audit that a client of a node has asked for. The caller
// must call release when the audit has ended.
//
// An audit needs a cache and buffers, and so more memory than any statement may use. Audits
// therefore run one at a time, within a quarter of the heap's limit. Where memory is scarce, an
// audit counts against the budget of its statement instead. A program that opens the directory
// itself is no client, and audits without a limit.
func limitAudit(ctx context.Context, o *audit.Options) (release func(), err error) {
	if budget.ClientOf(ctx) == nil {
		return func() {}, nil
	}
	if !budget.Scarce() {
		// With a negative argument, SetMemoryLimit only returns the current limit.
		o.Workers, o.StateBytesMax = views.WorkersOf(ctx), debug.SetMemoryLimit(-1)/4
		select {
		case auditing <- struct{}{}:
			return func() { <-auditing }, nil
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	account := budget.AccountOf(ctx)
	var taken atomic.Int64
	o.Workers, o.Reserve = views.WorkersOf(ctx), func(bytes int64) error {
		err := account.Take(bytes)
		if err == nil {
			taken.Add(bytes)
		}
		return cmp.Or(ctx.Err(), err)
	}
	release = func() { account.Drop(taken.Load()) }
	// Reserve at once the memory for one running program, and for the chunks of entries that are
	// being read and executed.
	return release, o.Reserve(views.ProgramBytes + 4*views.ChunkBytesMax)
}

// openReplay returns the temporary ledger on which an audit executes the entries. It returns nil if
// the audit does not replay, or must execute in memory: when its memory counts against the budget
// of its statement, or when the temporary ledger cannot be opened, for example because TMPDIR
// cannot be written.
func (l *Ledger) openReplay(o *audit.Options) *Ledger {
	if !o.Replay || o.Reserve != nil {
		return nil
	}
	options := Options{
		Genesis: l.options.Genesis, CacheBytes: min(l.options.CacheBytes, compareCacheBytes),
	}
	if o.Start.Index > 0 {
		options.Base = func() (*Base, error) {
			return &Base{Pos: o.Start, Elements: l.Elements(o.Start.Index)}, nil
		}
	}
	replay, _ := OpenTemporary(options)
	return replay
}

package db

import (
	"cmp"
	"context"
	"runtime/debug"
	"sync/atomic"

	"juno/db/audit"
	"juno/db/internal/views"
	"juno/internal/sys/budget"
)

// auditing has an element while an audit for a client runs outside the budget of its statement.
var auditing = make(chan struct{}, 1)

// limitAudit bounds an audit for a client of a node, until release. It needs a cache and buffers,
// and so more than any statement: so audits run one at a time, in a quarter of the heap's limit.
// Where memory is scarce it counts against the budget of its statement instead.
// Whoever opens a directory audits with all that the machine has.
func limitAudit(ctx context.Context, o *audit.Options) (release func(), err error) {
	if budget.ClientOf(ctx) == nil {
		return func() {}, nil
	}
	if !budget.Scarce() {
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
	return release, o.Reserve(views.ProgramBytes + 4*views.StretchBytesMax)
}

// openReplay returns the ledger that an audit executes on. Without one it executes in memory: where
// that counts against the budget of its statement, and where TMPDIR cannot be written.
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

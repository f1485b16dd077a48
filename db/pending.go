package db

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"juno"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/budget"
	sqlquery "juno/internal/query"
)

// The writes of an open SQL transaction are read as the entry after its snapshot. The state machine
// executes them, and an ordinary view reads a Ledger whose store, log and commit times end with
// that entry. So no table knows of transactions.

// WithPending returns the ledger as it would be if writes were committed right after the view. Its
// head is that entry, without a hash. The source serves one statement.
func (v *view) WithPending(w *sqlquery.Writes) (sql.Source, error) {
	signers, err := v.signersOf([]string{w.Client})
	if err != nil {
		return nil, err
	}
	e, err := v.nextEntry()
	if err != nil {
		return nil, err
	}
	c := juno.Command{
		Key: signers[0].ID, Request: 1, Language: juno.CommandLanguage(w.Command), Text: w.Command,
	}
	e.Time, e.Payload = max(e.Time, w.Time), c.Payload()
	t, err := v.try(e, signers, &c)
	if err != nil {
		return nil, err
	}
	if t.Result.Status != juno.StatusOK {
		return nil, sqlquery.Refusal(t.Result.Code, t.Result.Message)
	}
	next, err := v.l.extended(v.ctx, e, t)
	if err != nil {
		return nil, err
	}
	return &pendingSource{Source: v.l, next: next, entry: e}, nil
}

// extended returns a ledger that ends with an uncommitted entry. It has only what views read.
func (l *Ledger) extended(ctx context.Context, e *juno.Entry, t *state.Trial) (*Ledger, error) {
	o := &overlay{committed: l.store, index: e.Index, result: t.Result}
	records := make([]record, len(t.Writes))
	for i, w := range t.Writes {
		records[i] = record{key: w.Key, value: w.After}
	}
	o.add(records)
	times, err := l.times.extended(e.Index, e.Time)
	if err != nil {
		return nil, err
	}
	next := &Ledger{
		options: l.options, cluster: l.cluster, base: l.base, times: times,
		store: &store{dir: l.store.dir, overlay: o},
	}
	next.options.Log = pendingLog{l.options.Log, e}
	next.applied.Store(&standing{index: e.Index, time: e.Time})
	next.signers.Store(l.signers.Load())
	next.epochs.Store(l.epochs.Load())
	next.annotated.Store(uint64(e.Index))
	if block := blockOf(e.Index); block < blockOf(e.Index+1) { // the projector would index it now
		if records, err = next.indexBlock(ctx, block, e.Index+1); err != nil {
			return nil, err
		}
		o.add(records)
	}
	return next, nil
}

// pendingSource is a source with one more entry. What it does not override is of committed entries.
type pendingSource struct {
	sql.Source
	next  *Ledger
	entry *juno.Entry
}

// Head returns the uncommitted entry.
func (p *pendingSource) Head() juno.Head {
	return juno.Head{Pos: juno.Pos{Index: p.entry.Index}, Time: p.entry.Time}
}

// HeadAt implements sql.Source.
func (p *pendingSource) HeadAt(at juno.Index) (juno.Head, error) {
	if at == p.entry.Index {
		return p.Head(), nil
	}
	return p.Source.HeadAt(at)
}

// View implements sql.Source. A view of the uncommitted entry counts the memory of its writes until
// its statement ends.
func (p *pendingSource) View(ctx context.Context, at juno.Index) (sql.View, error) {
	if at != p.entry.Index {
		return p.Source.View(ctx, at)
	}
	const recordBytes = 160 // its place in a slice and in a map
	o := p.next.store.overlay
	bytes := len(p.entry.Payload) + resultBytes(&o.result)
	for _, r := range o.records {
		bytes += recordBytes + 2*(len(r.key)+len(r.value))
	}
	if err := budget.AccountOf(ctx).Take(int64(bytes)); err != nil {
		return nil, err
	}
	return p.next.viewFor(ctx, at), nil
}

// Contracts implements sql.Source, with the tables of the modules that the entry deploys.
func (p *pendingSource) Contracts(ctx context.Context) (*sql.Contracts, error) {
	all, err := p.Source.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	shared := all
	for _, r := range p.next.store.overlay.records {
		if state.KindOf(r.key) != state.KindModule {
			continue
		}
		if all == shared {
			all = &sql.Contracts{Tables: slices.Clone(all.Tables), Failed: slices.Clone(all.Failed)}
		}
		name := string(r.key[1:])
		all.Tables = slices.DeleteFunc(all.Tables,
			func(t sql.ContractTable) bool { return t.Module == name })
		all.Failed = slices.DeleteFunc(all.Failed,
			func(f sql.FailedModule) bool { return f.Module == name })
		addTables(all, name, r.value)
	}
	return all, ctx.Err()
}

// pendingLog is a log whose last entry is uncommitted. That entry has no place in the chain.
type pendingLog struct {
	Log
	entry *juno.Entry
}

// LastIndex implements Log.
func (p pendingLog) LastIndex() juno.Index { return p.entry.Index }

// Entry implements Log.
func (p pendingLog) Entry(index juno.Index) (juno.Entry, error) {
	if index == p.entry.Index {
		return *p.entry, nil
	}
	return p.Log.Entry(index)
}

// Entries implements Log.
func (p pendingLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	return func(yield func(juno.Entry, error) bool) {
		if end := min(to, p.entry.Index); from < end {
			for e, err := range p.Log.Entries(from, end) {
				if !yield(e, err) || err != nil {
					return
				}
			}
		}
		if from <= p.entry.Index && p.entry.Index < to {
			yield(*p.entry, nil)
		}
	}
}

// Chain implements Log for committed entries.
func (p pendingLog) Chain(from, to juno.Index) iter.Seq2[juno.Chained, error] {
	if to <= p.entry.Index {
		return p.Log.Chain(from, to)
	}
	return func(yield func(juno.Chained, error) bool) {
		yield(juno.Chained{}, fmt.Errorf("%w: entry %d is not committed", ErrRange, p.entry.Index))
	}
}

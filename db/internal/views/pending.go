package views

import (
	"bytes"
	"context"
	"slices"
	"unsafe"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
	sqlquery "juno/internal/query"
)

// The writes of an open SQL transaction are read as the entries after its snapshot. The state
// machine executes them, and an ordinary view reads a Ledger whose store, log, commit times and
// column blocks end with those entries. So no table knows of transactions.

// overlayRecordBytes is the memory of a record in a growing slice, without its key and value.
const overlayRecordBytes = 72

// WithPending returns the ledger as it would be if writes were committed right after the view. Its
// head is the entry of their last step, without a hash. The source serves one statement.
func (v *View) WithPending(w *sqlquery.Writes) (sql.Source, error) {
	log, err := v.pendingLog(w)
	if err != nil {
		return nil, err
	}
	p, err := v.executeOrReuse(log, w.Sums)
	if err != nil {
		return nil, err
	}
	return p, p.extend(v.ctx, v.l)
}

// executeWrites executes the steps of a log, and adds the sums that stand in for further commands
// (pending_sums.go). The caller must call extend on the result.
func (v *View) executeWrites(log *pendingLog, sums []sqlquery.Sum) (*pendingSource, error) {
	v.l.shared.steps.Add(int64(len(log.steps)))
	p := v.newPendingSource(log)
	held := v.buffer()
	defer held.Release()
	err := v.rehearse(p.log, func(r *stepRun) error {
		// ForReading keeps the bytes of the writes valid, which the overlay refers to.
		r.ForReading()
		for i := range p.log.steps {
			result, err := r.step(i, p.add)
			if err != nil {
				return err
			}
			if result.Status != juno.StatusOK {
				return sqlquery.Refusal(result.Code, result.Message)
			}
			p.addResult(i, &result, r.Annotated())
			bytes := overlayRecordBytes*len(p.overlay.Records) + p.shadowed
			if err := reserve(&held, bytes); err != nil {
				return err
			}
		}
		return p.addSums(v, r, sums)
	})
	if err != nil {
		return nil, err
	}
	return p, p.finish()
}

// pendingSource is a source with uncommitted entries. The methods that it does not override answer
// for the committed entries only.
type pendingSource struct {
	sql.Source
	next      *Ledger // the ledger that ends with the uncommitted entries
	log       *pendingLog
	overlay   *store.Overlay
	annotated []uint64 // the index blocks with entries that have anything for the indexes
	// bytes is the memory of the overlay. shadowed is the memory of the values that its records
	// replace.
	bytes, shadowed int
}

func (v *View) newPendingSource(log *pendingLog) *pendingSource {
	p := &pendingSource{Source: v.l.options.Source, log: log, overlay: v.l.store.NewOverlay(v.at)}
	// If the committed part of the incomplete index block may have anything for the indexes, the
	// block must be indexed even if no step adds to it.
	if juno.Index(v.l.annotated.Load()) >= store.BlockStart(store.BlockOf(v.at+1)) {
		p.annotated = []uint64{store.BlockOf(v.at + 1)}
	}
	return p
}

// add notes the writes of an entry.
func (p *pendingSource) add(index juno.Index, writes []state.Write) {
	for _, w := range writes {
		p.addRecord(store.RecordAt(w.Key, w.After, index))
		p.shadowed += len(w.Before)
	}
}

func (p *pendingSource) addRecord(r store.Record) {
	p.overlay.Records = append(p.overlay.Records, r)
	p.bytes += overlayRecordBytes + len(r.Key) + len(r.Value)
}

// addResult notes the result of a step. annotated is true if the step has anything for the indexes
// of dates and tags.
func (p *pendingSource) addResult(step int, result *juno.Result, annotated bool) {
	index := p.log.indexOf(step)
	if *result != store.Accepted {
		p.overlay.Results[index] = *result
		p.bytes += 2*int(unsafe.Sizeof(*result)) + store.ResultBytes(result)
	}
	if annotated {
		p.annotated = append(p.annotated, store.BlockOf(index))
	}
}

// addPlaced adds the records of the secondary index for the pending entries that the uncommitted
// entries place.
func (p *pendingSource) addPlaced() error {
	for _, r := range p.overlay.Records {
		name, ok := bytes.CutPrefix(r.Key, []byte(journal.PendingPrefix))
		if !ok {
			continue
		}
		entry, err := journal.ParsePending(r.Value)
		if err != nil {
			return err
		}
		// Only the version that the placing entry wrote gets index records.
		if entry.Index == store.IndexOf(r.Version) {
			for _, placed := range appendPlaced(nil, name, &entry, entry.Index) {
				p.addRecord(placed)
			}
		}
	}
	return nil
}

// addReversed adds the index records of the entries that the uncommitted entries reverse.
func (p *pendingSource) addReversed() error {
	for _, r := range p.overlay.Records {
		if !hasReference(r.Key) {
			continue
		}
		ref, err := journal.ParseReferenceHead(r.Value)
		if err != nil {
			return err
		}
		for _, reversed := range appendReversed(nil, &ref, store.IndexOf(r.Version)) {
			p.addRecord(reversed)
		}
	}
	return nil
}

// finish completes the overlay after the last step.
func (p *pendingSource) finish() error {
	if err := p.addPlaced(); err != nil {
		return err
	}
	if err := p.addReversed(); err != nil {
		return err
	}
	p.overlay.Sort()
	return nil
}

// extend sets p.next to the ledger that ends with the uncommitted entries. That ledger has only the
// fields that views read. finish must have been called.
func (p *pendingSource) extend(ctx context.Context, l *Ledger) error {
	last := p.log.LastIndex()
	p.next = &Ledger{
		options: l.options, cluster: l.cluster, base: l.base,
		times: l.times.With(p.log.head, p.log.time), store: p.overlay.Store(),
		shared: l.shared, committedMax: min(l.committedMax, p.log.head),
	}
	p.next.options.Log, p.next.options.Source = p.log, p
	p.next.applied.Store(&standing{index: last, time: p.log.time, progress: l.Progress()})
	if l.columns != nil {
		own := columns.Uncommitted{From: p.log.head + 1, To: last + 1, Read: p.next.AddRows}
		p.next.UseColumns(l.columns.With(own), l.blockEntries)
	}
	p.next.signers.Store(l.signers.Load())
	p.next.epochs.Store(l.epochs.Load())
	p.next.earlyTags.Store(l.earlyTags.Load())
	p.next.features.held.Store(l.features.held.Load())
	p.next.features.annotations.Store(l.features.annotations.Load())
	p.next.features.bounds.Store(l.features.bounds.Load())
	p.next.secondary = secondaryIndexes{l.secondary.first, min(l.secondary.last, p.log.head)}
	for i := range p.overlay.Records {
		p.next.features.note(p.overlay.Records[i].Key)
	}
	// The writer of the store has not indexed the blocks that the uncommitted entries complete, so
	// their records are added to the overlay.
	elements := len(p.overlay.Records)
	for _, block := range slices.Compact(p.annotated) {
		p.next.annotated.Store(uint64(store.BlockStart(block)))
		if block == store.BlockOf(last+1) { // it is not complete, so a reader indexes it
			break
		}
		records, err := p.next.IndexBlock(ctx, block, last+1)
		if err != nil {
			return err
		}
		for _, r := range records {
			p.addRecord(r)
		}
	}
	if len(p.overlay.Records) > elements {
		p.overlay.Sort()
	}
	return nil
}

// Head returns the last uncommitted entry.
func (p *pendingSource) Head() juno.Head {
	return juno.Head{Pos: juno.Pos{Index: p.log.LastIndex()}, Time: p.log.time}
}

// HeadAt implements sql.Source.
func (p *pendingSource) HeadAt(at juno.Index) (juno.Head, error) {
	if p.log.isPending(at) {
		return juno.Head{Pos: juno.Pos{Index: at}, Time: p.log.time}, nil
	}
	return p.Source.HeadAt(at)
}

// BatchEnd implements sql.Source.
func (p *pendingSource) BatchEnd(at juno.Index) (juno.Index, error) {
	head, err := p.HeadAt(at)
	return head.Index, err
}

// ForeignKeysHold implements sql.Source. They are promised only for committed entries.
func (p *pendingSource) ForeignKeysHold() bool { return false }

// View implements sql.Source. A view of the last entry counts the memory of all writes until its
// statement ends.
func (p *pendingSource) View(ctx context.Context, at juno.Index) (sql.View, error) {
	if !p.log.isPending(at) {
		return p.Source.View(ctx, at)
	}
	if at == p.log.LastIndex() {
		if err := budget.AccountOf(ctx).Take(int64(p.bytes + p.log.bytes())); err != nil {
			return nil, err
		}
	}
	return p.next.View(ctx, at), nil
}

// Contracts implements sql.Source, with the tables of the modules that the entries deploy.
func (p *pendingSource) Contracts(ctx context.Context) (*sql.Contracts, error) {
	all, err := p.Source.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	// The committed list is shared between statements, so it is copied before its first change.
	shared := all
	const kind = byte(state.KindModule)
	o := p.overlay
	modules := o.Records[o.Search([]byte{kind}, 0):o.Search([]byte{kind + 1}, 0)]
	for i, r := range modules {
		if i+1 < len(modules) && bytes.Equal(modules[i+1].Key, r.Key) {
			continue // a later entry deploys the module again
		}
		if all == shared {
			all = &sql.Contracts{Tables: slices.Clone(all.Tables), Failed: slices.Clone(all.Failed)}
		}
		name := string(r.Key[1:])
		all.Tables = slices.DeleteFunc(all.Tables,
			func(t sql.ContractTable) bool { return t.Module == name })
		all.Failed = slices.DeleteFunc(all.Failed,
			func(f sql.FailedModule) bool { return f.Module == name })
		addTables(all, name, r.Value)
	}
	return all, ctx.Err()
}

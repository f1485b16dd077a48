package db

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/db/internal/store"
)

// inAtomic reports whether commands of an atomic batch are still to be executed.
func (l *Ledger) inAtomic() bool { return l.executed < l.atomicEnd }

// decide prepares the execution of entries[0], if that is the head of an atomic batch. Commands
// beyond the entries are read from the log, which holds only whole batches.
func (l *Ledger) decide(entries []juno.Entry) error {
	head := &entries[0]
	h, err := juno.ParseBatchHead(head.Payload)
	if err != nil || !h.Atomic {
		return nil // the machine refuses a head that is none
	}
	last := head.Index + juno.Index(h.Count)
	if h.Count >= largeBatchCommands {
		if err := l.noteBeforeBatch(last); err != nil {
			return err
		}
	}
	entries = entries[:min(len(entries), 1+h.Count)]
	var failed error
	err = l.machine.Decide((*liveView)(l), func(yield func(*juno.Entry) bool) {
		failed = l.readAhead(entries, last, yield)
	})
	if err := cmp.Or(failed, err); err != nil {
		return fmt.Errorf("atomic batch at entry %d: %w", head.Index, err)
	}
	l.atomicEnd = last
	l.anyAtomic.Store(true)
	key, value := store.AppendAtomicKey(nil, last), juno.AppendU64(nil, uint64(head.Index))
	l.batch.others = append(l.batch.others, store.RecordAt(key, value, head.Index))
	return nil
}

// readAhead yields entries, and then those of the log up to last.
func (l *Ledger) readAhead(
	entries []juno.Entry, last juno.Index, yield func(*juno.Entry) bool,
) error {
	defer l.trial.end(l)
	for i := range entries {
		c, err := l.trial.command(l, entries, i)
		if err != nil {
			return err
		}
		l.scratch, l.command = l.scratch[:0], c
		if !yield(&entries[i]) {
			return nil
		}
	}
	for e, err := range l.options.Log.Entries(entries[len(entries)-1].Index+1, last+1) {
		l.scratch = l.scratch[:0]
		if err != nil || !yield(&e) {
			return err
		}
	}
	return nil
}

// whole returns the last entry of the atomic batch that has a command at an applied index, or else
// that index.
func (l *Ledger) whole(ctx context.Context, at juno.Index) (juno.Index, error) {
	if !l.anyAtomic.Load() || at >= l.Applied() {
		return at, nil
	}
	if err := l.projector.await(ctx, at); err != nil {
		return 0, err
	}
	head, last, err := l.store.AtomicBatch(at, l.projector.projected())
	if head < at && at < last {
		return last, nil
	}
	return at, err
}

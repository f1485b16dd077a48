package db

import (
	"cmp"
	"context"
	"fmt"

	"juno"
)

// The commands of an atomic batch are executed and stored one by one, as others are. No reader
// sees a part of them, because the ledger publishes no position inside such a batch, and reads the
// end of the batch for an index inside it.

func appendAtomicKey(b []byte, last juno.Index) []byte {
	return juno.AppendU64(append(b, spaceAtomic), uint64(last))
}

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
	l.batch.others = append(l.batch.others, record{
		appendAtomicKey(nil, last), juno.AppendU64(nil, uint64(head.Index)), version(head.Index),
	})
	return nil
}

// readAhead yields entries, and then those of the log up to last.
func (l *Ledger) readAhead(
	entries []juno.Entry, last juno.Index, yield func(*juno.Entry) bool,
) error {
	for i := range entries {
		if err := l.prefetchAt(entries, i); err != nil {
			return err
		}
		l.scratch = l.scratch[:0]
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
	head, last, err := l.store.atomicBatch(at, l.projector.projected())
	if head < at && at < last {
		return last, nil
	}
	return at, err
}

// atomicBatch returns the first atomic batch that ends at or after an entry, among those whose head
// is at or before upto; zeros if there is none.
func (s *store) atomicBatch(from, upto juno.Index) (head, last juno.Index, err error) {
	w := s.newWalk([]byte{spaceAtomic}, upto)
	defer w.close()
	if ok, err := w.seek(appendAtomicKey(nil, from)); err != nil || !ok {
		return 0, 0, err
	}
	key, value := juno.NewDecoder(w.key[1:]), juno.NewDecoder(w.value)
	head, last = juno.Index(value.U64()), juno.Index(key.U64())
	if err := cmp.Or(key.Done(), value.Done()); err != nil {
		return 0, 0, s.damaged(fmt.Errorf("atomic batch %.80q: %w", w.key, err))
	}
	return head, last, nil
}

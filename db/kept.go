package db

import (
	"errors"
	"fmt"
	"iter"

	"juno"
	"juno/db/internal/store"
)

// LogKeptMin is the number of applied entries that a log must keep when it drops earlier ones. The
// commit times and the indexes of dates and tags are stored for complete blocks, and the ledger
// computes them for the incomplete block from its entries.
const LogKeptMin = store.TimeBlock - 1

// KeepEntries makes a ledger that was rebuilt from an archive independent of that archive. start is
// the last entry before the local log. If that entry is applied and in the incomplete block,
// KeepEntries copies the block's entries up to it into the store. It is safe to call it again.
func (l *Ledger) KeepEntries(start juno.Index) error {
	if at := l.Applied(); start <= at {
		return l.keepEntries(at, start)
	}
	return nil
}

// keepEntries is KeepEntries for the incomplete block after the entry at.
func (l *Ledger) keepEntries(at, start juno.Index) error {
	if !l.lacksEntries(at, start) {
		return nil
	}
	first := l.firstOfBlock(at)
	before, err := l.options.Log.Pos(first - 1)
	if err != nil {
		return incomplete(err)
	}
	return l.log.kept.Save(before, func(yield func(juno.Entry, error) bool) {
		for e, err := range l.options.Log.Entries(first, start+1) {
			if !yield(e, incomplete(err)) {
				return
			}
		}
	})
}

// loadKept makes sure that the entries of the incomplete block after the sync point at can be read
// without an archive. Release 0.10.0 stored no copies of them, so they may have to be fetched now.
func (l *Ledger) loadKept(at juno.Index) error {
	log, start := l.options.Log, l.options.Log.Start().Index
	if err := l.log.kept.Load(at, start, log.Pos); err != nil {
		return err
	}
	if !l.lacksEntries(at, start) {
		return nil
	}
	behind := fmt.Errorf("%w: the state at %d needs entry %d, the first entry that is held is %d",
		ErrBehind, at, l.firstOfBlock(at), start+1)
	if !log.Archived() {
		return behind
	}
	err := l.keepEntries(at, start)
	if errors.Is(err, ErrIncomplete) {
		return fmt.Errorf("%w; %w", behind, err)
	}
	return err
}

// firstOfBlock returns the first entry of the incomplete block after the entry at that the ledger
// has executed itself.
func (l *Ledger) firstOfBlock(at juno.Index) juno.Index {
	return max(store.BlockStart(store.BlockOf(at+1)), l.base+1)
}

// lacksEntries reports whether the incomplete block after the entry at has entries up to start of
// which the store has no copies.
func (l *Ledger) lacksEntries(at, start juno.Index) bool {
	_, to := l.log.kept.Range()
	return l.firstOfBlock(at) <= start && to <= start
}

// incomplete marks the error of reading the incomplete block, which may be nil.
func incomplete(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: %w", ErrIncomplete, err)
}

// keptLog is a log that reads the entries which the store keeps from there.
type keptLog struct {
	Log
	kept *store.Kept
}

// Entry implements Log.
func (k keptLog) Entry(index juno.Index) (juno.Entry, error) {
	if from, to := k.kept.Range(); from <= index && index < to {
		return k.kept.Entry(index)
	}
	return k.Log.Entry(index)
}

// Entries implements Log. It uses the copies only for a range that begins among them, because any
// earlier entry has to come from the archive anyway.
func (k keptLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	first, end := k.kept.Range()
	if from < first || from >= end {
		return k.Log.Entries(from, to)
	}
	return func(yield func(juno.Entry, error) bool) {
		for index := from; index < min(to, end); index++ {
			if e, err := k.kept.Entry(index); !yield(e, err) || err != nil {
				return
			}
		}
		if end < to {
			k.Log.Entries(end, to)(yield)
		}
	}
}

package store

import (
	"fmt"
	"sort"
	"sync"

	"juno"
)

const (
	// TimeBlock is the number of entries whose times are stored in one record. Neighbouring entries
	// have nearly equal times, so a block takes little more than one byte per entry. A lookup
	// decodes one block.
	TimeBlock = 256
	// timeBlocksKept is the largest number of decoded blocks in memory, which take 8 MiB.
	timeBlocksKept = 4096
)

// Times has the commit time of each entry. The log has it too, but only in the entry itself. A list
// of accounts shows two times in each row, and reading the log for each would be slow.
//
// A block is the time of its first entry (uvarint) and, for each further one, the milliseconds
// since the one before (uvarint). Entries before the base of the ledger have time 0.
type Times struct {
	store *Store
	// These three fields are set only in the result of With. committed has the times up to the
	// entry head. All later entries are uncommitted, and have the time pending.
	committed *Times
	head      juno.Index
	pending   juno.Millis

	// mu guards the fields below.
	mu sync.RWMutex
	// tail is the incomplete block, which is not stored yet, and number is its block number.
	tail   []juno.Millis
	number uint64
	// kept caches decoded complete blocks, by their number.
	kept map[uint64][]juno.Millis
}

// NewTimes returns the times of the complete blocks in a store. The caller must supply the times of
// the incomplete block with Add.
func NewTimes(s *Store) *Times {
	return &Times{store: s, kept: make(map[uint64][]juno.Millis)}
}

// With returns a view of t in which all entries after head have the time pending.
func (t *Times) With(head juno.Index, pending juno.Millis) *Times {
	return &Times{store: t.store, committed: t, head: head, pending: pending}
}

// Add appends the times of the entries from first on. It returns the records of the blocks that
// they complete, which the caller must write.
func (t *Times) Add(first juno.Index, all []juno.Millis) []Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	var full []Record
	for i, v := range all {
		index := first + juno.Index(i)
		if len(t.tail) == 0 {
			t.number = uint64(index) / TimeBlock
			// The block may begin before the base: those entries have no time here.
			t.tail = make([]juno.Millis, uint64(index)%TimeBlock, TimeBlock)
		}
		if t.tail = append(t.tail, v); len(t.tail) == TimeBlock {
			full = append(full, Record{
				appendTimeKey(nil, t.number), appendTimes(nil, t.tail),
				Version(index),
			})
			t.keep(t.number, t.tail)
			t.tail = nil
		}
	}
	return full
}

// keep caches a decoded block. If the cache is full, it drops an arbitrary other block. The caller
// must hold t.mu.
func (t *Times) keep(number uint64, block []juno.Millis) {
	if len(t.kept) >= timeBlocksKept {
		for other := range t.kept {
			delete(t.kept, other)
			break
		}
	}
	t.kept[number] = block
}

// At returns the time of an entry that is projected.
func (t *Times) At(index juno.Index) (juno.Millis, error) {
	switch {
	case t.committed != nil && index > t.head:
		return t.pending, nil
	case t.committed != nil:
		return t.committed.At(index)
	}
	block, err := t.block(uint64(index) / TimeBlock)
	if err != nil {
		return 0, err
	}
	if i := int(uint64(index) % TimeBlock); i < len(block) {
		return block[i], nil
	}
	return 0, t.store.Damaged(fmt.Errorf("no time of entry %d", index))
}

// block returns the times of a block, of which the newest may be incomplete. It returns nil if the
// block is not stored. The result must not be modified.
func (t *Times) block(number uint64) ([]juno.Millis, error) {
	t.mu.RLock()
	block, ok := t.kept[number]
	if !ok && len(t.tail) > 0 && number == t.number {
		block, ok = t.tail, true
	}
	t.mu.RUnlock()
	if ok {
		return block, nil
	}
	last := juno.Index((number+1)*TimeBlock - 1)
	value, _, err := t.store.Get(appendTimeKey(nil, number), Version(last))
	if err != nil || value == nil {
		return nil, err
	}
	if block, err = parseTimes(value); err != nil {
		return nil, t.store.Damaged(fmt.Errorf("times of block %d: %w", number, err))
	}
	t.mu.Lock()
	t.keep(number, block)
	t.mu.Unlock()
	return block, nil
}

// Find returns the last entry in [lo, hi) with a time at or before v, or lo-1 if there is none.
// Times never decrease along the log.
func (t *Times) Find(v juno.Millis, lo, hi juno.Index) (juno.Index, error) {
	var failed error
	n := sort.Search(int(hi-lo), func(i int) bool {
		at, err := t.At(lo + juno.Index(i))
		if err != nil {
			failed = err
		}
		return err != nil || at > v
	})
	return lo + juno.Index(n) - 1, failed
}

func appendTimes(b []byte, block []juno.Millis) []byte {
	before := juno.Millis(0)
	for _, v := range block {
		b = juno.AppendUvarint(b, uint64(v-before))
		before = v
	}
	return b
}

func parseTimes(b []byte) ([]juno.Millis, error) {
	d := juno.NewDecoder(b)
	block := make([]juno.Millis, TimeBlock)
	at := juno.Millis(0)
	for i := range block {
		at += juno.Millis(d.Uvarint())
		block[i] = at
	}
	return block, d.Done()
}

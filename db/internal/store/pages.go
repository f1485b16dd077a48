package store

import (
	"juno"
	"juno/db/internal/history"
)

// pagesBytes is how many bytes of pages are handed to badger at a time.
const pagesBytes = 1 << 20

// pages implements history.Store, through which the history of balances reads and writes its
// records. It buffers the writes, which reach badger when the buffer is full or at Sync.
type pages struct {
	s *Store
	// stopped, once it is closed, ends the wait of flush for a compaction. It may be nil.
	stopped <-chan struct{}
	// records are the buffered writes, and bytes is their size.
	records []Record
	bytes   int
}

// FirstBalances returns a builder for the balances with which an empty store begins.
func (s *Store) FirstBalances(layout history.Layout, base juno.Index) *history.Builder {
	// The history covers only the base, so it needs no size of segments and no estimate of the
	// keys.
	return history.NewBuilder(&pages{s: s}, layout, base, base, 0, 0)
}

// LargeImage returns a function that writes a large image, or nil if none is due. An image is a
// copy of the newest change of every balance, and a large one is written apart from the sync points
// (see history.History.LargeImage). Closing stopped ends the function's waits for compactions.
func (s *Store) LargeImage(stopped <-chan struct{}) func() error {
	return s.Balances.LargeImage(&pages{s: s, stopped: stopped})
}

// Get implements history.Store.
func (p *pages) Get(key []byte, at juno.Index) ([]byte, error) {
	value, _, err := p.s.Get(key, Version(at))
	return value, err
}

// Scan implements history.Store.
func (p *pages) Scan(start []byte, at juno.Index, yield func(key, value []byte) bool) error {
	// The first byte of a key names its kind of record, and the scan ends with that kind.
	return p.s.ScanFrom(start[:1], start, at, yield)
}

// Put implements history.Store.
func (p *pages) Put(key, value []byte, at juno.Index) error {
	p.records = append(p.records, Record{key, value, Version(at)})
	if p.bytes += len(key) + len(value); p.bytes < pagesBytes {
		return nil
	}
	return p.flush()
}

// flush writes the buffered records, after waiting for a compaction if level 0 has too many tables.
func (p *pages) flush() error {
	p.s.AwaitCompaction(p.stopped)
	err := p.s.Write(p.records)
	p.records, p.bytes = nil, 0
	return err
}

// Sync implements history.Store.
func (p *pages) Sync() error {
	if err := p.flush(); err != nil {
		return err
	}
	return p.s.Sync()
}

// Damaged implements history.Store. The store fails, so that the next start does not use it.
func (p *pages) Damaged(err error) error { return p.s.FailDamaged(err) }

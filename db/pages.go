package db

import (
	"juno"
	"juno/db/internal/history"
)

// pagesBytes is how many bytes of pages are handed to badger at a time.
const pagesBytes = 1 << 20

// pages is a store as the history of balances uses it.
type pages struct {
	s       *store
	stopped <-chan struct{}
	records []record
	bytes   int
}

// firstBalances returns what writes the balances with which an empty store begins.
func (s *store) firstBalances(layout history.Layout, base juno.Index) *history.Builder {
	return history.NewBuilder(&pages{s: s}, layout, base, base, 0, 0)
}

// Get implements history.Store.
func (p *pages) Get(key []byte, at juno.Index) ([]byte, error) {
	value, _, err := p.s.get(key, version(at))
	return value, err
}

// Scan implements history.Store.
func (p *pages) Scan(start []byte, at juno.Index, yield func(key, value []byte) bool) error {
	return p.s.scanFrom(start[:1], start, at, yield)
}

// Put implements history.Store.
func (p *pages) Put(key, value []byte, at juno.Index) error {
	p.records = append(p.records, record{key, value, version(at)})
	if p.bytes += len(key) + len(value); p.bytes < pagesBytes {
		return nil
	}
	return p.flush()
}

func (p *pages) flush() error {
	p.s.awaitCompaction(p.stopped)
	err := p.s.write(p.records)
	p.records, p.bytes = nil, 0
	return err
}

// Sync implements history.Store.
func (p *pages) Sync() error {
	if err := p.flush(); err != nil {
		return err
	}
	return p.s.sync()
}

// Damaged implements history.Store. The store fails, so that the next start rebuilds it.
func (p *pages) Damaged(err error) error {
	err = p.s.damaged(err)
	p.s.log.fail(err)
	return err
}

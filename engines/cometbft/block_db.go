package cometbft

import (
	"sync/atomic"

	dbm "github.com/cometbft/cometbft-db"
)

// blockDB is the database of blocks. CometBFT closes it without waiting for the goroutines that
// serve peers. They panic if a read fails, but tolerate a block that is missing.
type blockDB struct {
	dbm.DB
	closed atomic.Bool
}

// Get implements dbm.DB. After Close no key exists.
func (b *blockDB) Get(key []byte) ([]byte, error) {
	value, err := b.DB.Get(key)
	if b.closed.Load() {
		return nil, nil
	}
	return value, err
}

// Close implements dbm.DB.
func (b *blockDB) Close() error {
	b.closed.Store(true)
	return b.DB.Close()
}

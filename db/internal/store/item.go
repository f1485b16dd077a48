package store

import (
	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"
)

// item is a record as it is read: a *badger.Item or a *borrowedItem.
type item interface {
	Key() []byte
	Version() uint64
	UserMeta() byte
	ValueSize() int64
	ValueCopy(buffer []byte) ([]byte, error)
}

// isPlain reports whether a record is of the only kind that a store writes: it has a version above
// 0, and is not deleted, does not expire and does not discard earlier versions.
func isPlain(record item) bool {
	// A borrowedItem is always plain, because runCursor.goTo refuses any other record.
	own, ok := record.(*badger.Item)
	return !ok || own.Version() != 0 && !own.IsDeletedOrExpired() && own.ExpiresAt() == 0 &&
		!own.DiscardEarlierVersions()
}

// borrowedItem is a record that was read from another store's table (see borrowedTable).
type borrowedItem struct {
	stored []byte // the key with its version
	value  y.ValueStruct
}

// transactionBits are the two flags with which badger marks the records of a transaction. They are
// the only flags that a plain record may have.
const transactionBits = 3 << 6

// set decodes a record from its key and value in a block, and reports whether it is plain.
func (r *borrowedItem) set(stored, value []byte) bool {
	r.stored = stored
	r.value.Decode(value)
	return r.Version() != 0 && r.value.Meta&^transactionBits == 0 && r.value.ExpiresAt == 0
}

// Key implements item.
func (r *borrowedItem) Key() []byte { return y.ParseKey(r.stored) }

// Version implements item.
func (r *borrowedItem) Version() uint64 { return y.ParseTs(r.stored) }

// UserMeta implements item.
func (r *borrowedItem) UserMeta() byte { return r.value.UserMeta }

// ValueSize implements item.
func (r *borrowedItem) ValueSize() int64 { return int64(len(r.value.Value)) }

// ValueCopy implements item.
func (r *borrowedItem) ValueCopy(buffer []byte) ([]byte, error) {
	return y.SafeCopy(buffer, r.value.Value), nil
}

package store

import (
	"encoding/binary"
	"fmt"
	"slices"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
)

// Badger builds a table from values that do not fit one of its blocks in three times their memory,
// and builds up to 26 tables at a time. A store with small memtables therefore cuts long values
// into chunks,
//
//	V | version (8) | length of the value's key (uvarint) | that key | number of the chunk (4)
//
// at the value's own version. Under its key lies its length (uvarint), marked with chunkedMeta.
// Every store reads both forms.
const (
	chunkBytes  = 1000
	chunkedMeta = 1
)

// chunkable reports whether a record is long. Pages of balances are made to fit a block. A record
// has the same bytes whenever it is written, so chunks that a crash left fit it.
func chunkable(r *Record) bool {
	return len(r.Value) > chunkBytes && r.Key[0] != history.SpacePages
}

func appendChunkPrefix(b, key []byte, version uint64) []byte {
	return juno.AppendBytes(juno.AppendU64(append(b, spaceChunk), version), key)
}

// writeChunks writes the chunks of those records that this store cuts, and returns all records as
// they are to be written, with their marks; nil if none is marked.
func (s *Store) writeChunks(records []Record) ([]Record, []byte, error) {
	if s.memTable > SmallMemTableBytes {
		return records, nil, nil
	}
	var chunks []Record
	var marks []byte
	for i := range records {
		r := records[i]
		if !chunkable(&r) {
			continue
		}
		if marks == nil {
			records, marks = slices.Clone(records), make([]byte, len(records))
		}
		prefix := slices.Clip(appendChunkPrefix(nil, r.Key, r.Version))
		for n := 0; n*chunkBytes < len(r.Value); n++ {
			part := r.Value[n*chunkBytes : min((n+1)*chunkBytes, len(r.Value))]
			chunks = append(chunks, Record{juno.AppendU32(prefix, uint32(n)), part, r.Version})
		}
		records[i].Value, marks[i] = juno.AppendUvarint(nil, uint64(len(r.Value))), chunkedMeta
	}
	if marks == nil {
		return records, nil, nil
	}
	return records, marks, s.send(chunks, nil)
}

// valueBytes returns the length of an item's value.
func valueBytes(item *badger.Item) int64 {
	n := uint64(item.ValueSize())
	if item.UserMeta() == chunkedMeta {
		_ = item.Value(func(length []byte) error { // Store.value reports an error
			n, _ = binary.Uvarint(length)
			return nil
		})
	}
	return int64(min(n, valueBytesMax))
}

// value returns a copy of an item's value, in the memory of b if that is enough.
func (s *Store) value(item *badger.Item, b []byte) ([]byte, error) {
	if item.UserMeta() != chunkedMeta {
		return item.ValueCopy(b)
	}
	want := int(valueBytes(item))
	prefix := appendChunkPrefix(nil, item.Key(), item.Version())
	it, err := s.iterate(item.Version(), badger.IteratorOptions{Prefix: prefix})
	if err != nil {
		return nil, err
	}
	defer it.Close()
	b = slices.Grow(b[:0], want)
	for it.Rewind(); it.Valid() && len(b) < want; it.Next() {
		err := it.Item().Value(func(chunk []byte) error {
			b = append(b, chunk...)
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	if it.err != nil {
		return nil, it.err
	}
	if len(b) != want || want == 0 {
		return nil, s.Damaged(fmt.Errorf("chunks of %d bytes, want %d", len(b), want))
	}
	return b, nil
}

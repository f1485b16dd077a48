package store

import (
	"encoding/binary"
	"fmt"
	"slices"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
)

// To build a table with a value that does not fit one block, badger needs three times the memory of
// that value, and its compactions build up to 26 tables at a time. A store therefore cuts long
// values into chunks. A chunk has the version of the value itself, and the key
//
//	~ | version, inverted (8) | length of the value's key (uvarint) | that key | number (4)
//
// The value's own key holds only the value's length (uvarint). Badger stores a user meta byte with
// each record, here called the mark, and that record has the mark chunkedLastMeta.
//
// A compaction rewrites everything between the first and the last key of a table. Chunks therefore
// have the highest keys, with the newest first, so that no old chunk lies between the records of
// one write.
//
// Releases up to 0.9.0 also wrote another form, which a store still reads: the keys begin with V
// instead of ~, their version is not inverted, and the mark is chunkedMeta.
const (
	chunkBytes                   = 1000
	chunkedMeta, chunkedLastMeta = 1, 2
	// wholeBytesMax is the longest value that a store with large memtables does not cut.
	wholeBytesMax = 16 << 10
)

// chunkable reports whether a record is to be cut into chunks. Pages of balances are not, because
// they are made to fit a block. A value has the same bytes whenever it is written, so any chunks
// that a crash has left are right for it.
func (s *Store) chunkable(r *Record) bool {
	return len(r.Value) > chunkBytes && r.Key[0] != history.SpacePages &&
		(s.memTable <= SmallMemTableBytes || len(r.Value) > wholeBytesMax)
}

func isChunked(item item) bool {
	return item.UserMeta() == chunkedMeta || item.UserMeta() == chunkedLastMeta
}

// chunkPrefix returns the common prefix of the keys of a value's chunks.
func chunkPrefix(mark byte, key []byte, version uint64) []byte {
	if mark == chunkedMeta {
		return juno.AppendBytes(juno.AppendU64([]byte{spaceChunk}, version), key)
	}
	return juno.AppendBytes(juno.AppendU64([]byte{spaceLastChunk}, ^version), key)
}

// writeChunks writes the chunks of the long records. It returns all records as they must then be
// written, with a length in place of each long value, and the mark of each. The marks are nil if no
// record is long.
func (s *Store) writeChunks(records []Record) ([]Record, []byte, error) {
	var chunks []Record
	var marks []byte
	for i := range records {
		r := records[i]
		if !s.chunkable(&r) {
			continue
		}
		if marks == nil {
			records, marks = slices.Clone(records), make([]byte, len(records))
		}
		prefix := slices.Clip(chunkPrefix(chunkedLastMeta, r.Key, r.Version))
		for n := 0; n*chunkBytes < len(r.Value); n++ {
			part := r.Value[n*chunkBytes : min((n+1)*chunkBytes, len(r.Value))]
			chunks = append(chunks, Record{juno.AppendU32(prefix, uint32(n)), part, r.Version})
		}
		records[i].Value, marks[i] = juno.AppendUvarint(nil, uint64(len(r.Value))), chunkedLastMeta
	}
	if marks == nil {
		return records, nil, nil
	}
	return records, marks, s.send(chunks, nil)
}

// valueBytes returns the length of an item's value, also if the value is in chunks.
func valueBytes(item item) int64 {
	n := uint64(item.ValueSize())
	if isChunked(item) {
		length, _ := item.ValueCopy(nil) // Store.value reports an error
		n, _ = binary.Uvarint(length)
	}
	return int64(min(n, valueBytesMax))
}

// value returns a copy of an item's value, which it assembles from its chunks if necessary. It uses
// the memory of b if that is large enough.
func (s *Store) value(item item, b []byte) ([]byte, error) {
	if !isChunked(item) {
		return item.ValueCopy(b)
	}
	want := int(valueBytes(item))
	prefix := chunkPrefix(item.UserMeta(), item.Key(), item.Version())
	it, err := s.iterate(item.Version(), badger.IteratorOptions{Prefix: prefix})
	if err != nil {
		return nil, err
	}
	defer it.Close()
	b = slices.Grow(b[:0], want)
	for it.Rewind(); it.Valid() && len(b) < want; it.Next() {
		chunk, err := it.Item().ValueCopy(b[len(b):]) // in place, unless it is too long
		if err != nil {
			return nil, err
		}
		b = append(b, chunk...)
	}
	if it.err != nil {
		return nil, it.err
	}
	if len(b) != want || want == 0 {
		return nil, s.Damaged(fmt.Errorf("chunks of %d bytes, want %d", len(b), want))
	}
	return b, nil
}

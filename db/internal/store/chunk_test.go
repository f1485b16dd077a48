package store

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"testing"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
)

func longValue(index juno.Index) []byte { return bytes.Repeat([]byte{byte(index)}, 512<<10) }

func openWithIdentity(t *testing.T, memTable int64, version byte) *Store {
	t.Helper()
	s, err := Open(t.TempDir(), memTable, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	if _, _, err := s.Settle(&Identity{Version: version}, Point{}); err != nil {
		t.Fatal(err)
	}
	return s
}

// writeLong writes what an entry with a long result leaves, beside a row.
func writeLong(t *testing.T, s *Store, index juno.Index) {
	t.Helper()
	err := s.Write([]Record{
		RecordAt(AppendResultKey(nil, index), longValue(index), index),
		RecordAt([]byte("row"), []byte{1}, index),
	})
	if err != nil {
		t.Fatal(err)
	}
}

// spannedBytes returns the size of the older records that lie between those of an entry. A
// compaction of the entry's table rewrites them.
func spannedBytes(t *testing.T, s *Store, index juno.Index) (spanned int64) {
	t.Helper()
	it, err := s.iterate(math.MaxUint64, badger.IteratorOptions{AllVersions: true})
	if err != nil {
		t.Fatal(err)
	}
	defer it.Close()
	passed := int64(0)
	for it.Seek(KeyReach); it.Valid(); it.Next() { // every projection writes that key
		if it.Item().Version() == Version(index) {
			spanned = passed
		} else {
			passed += it.Item().ValueSize()
		}
	}
	return spanned
}

func TestCompactionOfAWriteSkipsOlderLongValues(t *testing.T) {
	for _, memTable := range []int64{SmallMemTableBytes, LargeMemTableBytes} {
		s := openWithIdentity(t, memTable, IdentityVersionFenced)
		const entries = 8
		for index := juno.Index(1); index <= entries; index++ {
			writeLong(t, s, index)
		}
		if got := spannedBytes(t, s, entries); got > 1<<10 {
			t.Errorf("memtables of %d: the last write spans %d older bytes", memTable, got)
		}
	}
}

// writeOldChunks writes a long result as releases up to 0.9.0 did, with its chunks under V.
func writeOldChunks(t *testing.T, s *Store, index juno.Index) {
	t.Helper()
	r := RecordAt(AppendResultKey(nil, index), longValue(index), index)
	prefix := slices.Clip(juno.AppendBytes(juno.AppendU64([]byte{'V'}, r.Version), r.Key))
	var chunks []Record
	for part := range slices.Chunk(r.Value, 1000) {
		key := juno.AppendU32(prefix, uint32(len(chunks)))
		chunks = append(chunks, Record{key, part, r.Version})
	}
	r.Value = juno.AppendUvarint(nil, uint64(len(r.Value)))
	if err := errors.Join(s.send(chunks, nil), s.send([]Record{r}, []byte{1})); err != nil {
		t.Fatal(err)
	}
}

func TestBothFormsOfChunksAreRead(t *testing.T) {
	const old, entries = 2, 4
	s := openWithIdentity(t, SmallMemTableBytes, IdentityVersion)
	for index := juno.Index(1); index <= entries; index++ {
		if index <= old {
			writeOldChunks(t, s, index)
		} else {
			writeLong(t, s, index)
		}
		if got, want := s.Holds([]byte{spaceLastChunk}), index > old; got != want {
			t.Fatalf("entry %d: chunks under ~: %t, want %t", index, got, want)
		}
	}
	changes, results := s.NewChanges(nil), juno.Index(0)
	defer changes.Close()
	for changes.Next() {
		if changes.Key[0] == spaceChunk || changes.Key[0] == spaceLastChunk {
			t.Fatalf("the chunk %q is listed as a change", changes.Key)
		}
		if changes.Key[0] != SpaceResult {
			continue
		}
		if results++; !bytes.Equal(changes.Value, longValue(results)) {
			t.Errorf("result %d has %d bytes, or other ones", results, len(changes.Value))
		}
	}
	if changes.Err != nil || results != entries {
		t.Errorf("%d results, %v; want %d", results, changes.Err, entries)
	}
}

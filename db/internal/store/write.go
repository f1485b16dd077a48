package store

import (
	"cmp"
	"fmt"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"

	"juno"
)

const (
	// writesPending is the number of badger's own write batches that may be in progress at once. It
	// is 1 because a batch can fail to create the next memtable, after which a further batch would
	// end the process (see Store.memTableError).
	writesPending = 1
	// loaderWrites is the number of records from which badger's KVLoader, its interface for bulk
	// loads, is cheaper than its WriteBatch. A KVLoader allocates the memory for a full batch at
	// once.
	loaderWrites = 512
)

// Record is one version of one key, to be written. Its bytes must not change until Write returns.
type Record struct {
	Key, Value []byte
	Version    uint64
}

// RecordAt returns the record for a value that the entry at index gave to a key.
func RecordAt(key, value []byte, index juno.Index) Record {
	return Record{key, value, Version(index)}
}

// Write writes records, not necessarily in order (see send). It returns when all are in badger's
// memtable and in that memtable's log file, which is not synced. The write is not atomic: reads see
// the records one by one.
func (s *Store) Write(records []Record) error {
	if len(records) == 0 {
		return nil
	}
	// The write may fill a memtable. If badger's files have changed, their fingerprints are
	// updated.
	defer s.noticeFiles()
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := cmp.Or(s.memTableError(), s.admit(records)); err != nil {
		return err
	}
	// Chunks come first, so that no read finds a long value without its chunks.
	records, marks, err := s.writeChunks(records)
	if err == nil {
		err = s.send(records, marks)
	}
	if err != nil {
		return fmt.Errorf("db: write %d records to %s: %w", len(records), s.dir, err)
	}
	if err := s.log.err(); err != nil {
		return fmt.Errorf("db: %s: %w", s.dir, err)
	}
	return nil
}

// send passes records to badger. Within one of its transactions badger chooses the order, so a
// caller that depends on the order must call Write twice. marks, if not nil, has for each record
// the byte that badger stores beside the value (UserMeta).
func (s *Store) send(records []Record, marks []byte) error {
	if len(records) < loaderWrites {
		batch := s.badger.NewManagedWriteBatch()
		batch.SetMaxPendingTxns(writesPending)
		defer batch.Cancel()
		for i := range records {
			r := &records[i]
			e := badger.NewEntry(r.Key, r.Value)
			if marks != nil {
				e.UserMeta = marks[i]
			}
			if err := batch.SetEntryAt(e, r.Version); err != nil {
				return err
			}
		}
		return batch.Flush()
	}
	loader := s.badger.NewKVLoader(writesPending)
	kv := &pb.KV{}
	for i := range records {
		r := &records[i]
		kv.Key, kv.Value, kv.Version = r.Key, r.Value, r.Version
		if marks != nil {
			kv.UserMeta = marks[i : i+1]
		}
		if err := s.load(loader, kv); err != nil {
			return err
		}
	}
	return s.finishLoad(loader)
}

// load adds a record to a loader. After an error no write is in progress, and the caller must drop
// the loader.
func (s *Store) load(loader *badger.KVLoader, kv *pb.KV) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Set(kv)
}

// finishLoad writes the records that remain in a loader, and waits for them.
func (s *Store) finishLoad(loader *badger.KVLoader) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Finish()
}

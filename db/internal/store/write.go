package store

import (
	"cmp"
	"fmt"

	badger "github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"

	"juno"
)

const (
	// writesPending is how many of badger's own write batches may be on their way. A second one
	// would end the process if the first finds no memtable (Store.memTableError).
	writesPending = 1
	// loaderWrites is from how many writes on a KVLoader is cheaper than a WriteBatch: it
	// allocates room for a full batch at once.
	loaderWrites = 512
)

// Record is one version of one key, to be written. Its bytes must not change until write returns.
type Record struct {
	Key, Value []byte
	Version    uint64
}

// RecordAt returns the record of what the entry at index gave to a key.
func RecordAt(key, value []byte, index juno.Index) Record {
	return Record{key, value, Version(index)}
}

// Write writes records in order; it returns when all are in badger's memory and in its own log,
// which nobody has synced. Reads see them one by one.
func (s *Store) Write(records []Record) error {
	if len(records) == 0 {
		return nil
	}
	mark, err := s.chunkMark(records)
	if err != nil {
		return err
	}
	defer s.noticeFiles()
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := cmp.Or(s.memTableError(), s.admit(records)); err != nil {
		return err
	}
	records, marks, err := s.writeChunks(records, mark)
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

// send hands records over. Of a batch that fits one of badger's transactions the order inside is
// badger's own: callers whose order matters call write twice. marks, if not nil, has the user
// meta of each.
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

// load adds a record to a loader. After an error nothing is on its way, and the loader is dropped.
func (s *Store) load(loader *badger.KVLoader, kv *pb.KV) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Set(kv)
}

func (s *Store) finishLoad(loader *badger.KVLoader) error {
	if err := s.memTableError(); err != nil {
		return err
	}
	return loader.Finish()
}

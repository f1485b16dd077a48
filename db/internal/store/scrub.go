package store

import (
	"bytes"
	"fmt"
	"path/filepath"
	"slices"

	"juno"
	"juno/db/internal/references"
	"juno/db/state"
	"juno/internal/sys/stored"
	"juno/internal/sys/vfs"
)

// scrubBytes is the number of bytes that a scrub reads at a time, and that it hashes in one step.
const scrubBytes = 1 << 20

// TableBytes returns the size of all tables.
func (s *Store) TableBytes() (sum int64) {
	for _, t := range s.tables.current.Load().all {
		sum += t.size
	}
	return sum
}

// ElementBytes estimates the total number of bytes that ScrubElements reports for a whole state.
func (s *Store) ElementBytes() (sum int64) {
	// balanceBytes is about the size of one balance with its key.
	const balanceBytes = 32
	for _, t := range s.tables.current.Load().all {
		// The keys of elements begin with a lower-case letter, and so follow most other keys.
		if t.first[0] >= spaceElements {
			sum += t.size
		}
	}
	fileBytes, _ := s.StoredFiles()
	tagBytes, _ := s.files[Tags].Stored() // the index of tags has no elements
	return sum + balanceBytes*int64(s.Balances.Keys()) + fileBytes - tagBytes
}

// StoredFiles returns the size of the sorted files, and the last entry that they cover.
func (s *Store) StoredFiles() (bytes int64, last juno.Index) {
	for _, set := range s.files {
		size, end := set.Stored()
		bytes, last = bytes+size, max(last, end)
	}
	return bytes, last
}

// ScrubFiles rereads the next part of a set of sorted files from the disk, and advances p, the
// scrub's position in those files. It returns the number of bytes that it has read, which is 0 at
// the end. Damage fails the store.
func (s *Store) ScrubFiles(f FileSet, p *references.Place) (int64, error) {
	read, err := s.files[f].Scrub(p)
	return read, s.referenceError(err)
}

// ScrubManifest rereads the manifest from the disk, and compares it with the copy in memory. It
// returns the number of the newest table, which the caller can pass to ScrubTable as upto. Damage
// fails the store.
func (s *Store) ScrubManifest() (newest uint64, err error) {
	if err := s.followTables(); err != nil {
		return 0, err
	}
	known := s.tables.manifest()
	f, err := vfs.OS{}.Open(filepath.Join(s.dir, ManifestName))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	found := make([]byte, len(known))
	// After an error that is a sign of damage, such as a short file, the comparison below decides.
	if _, err := stored.ReadAt(f, found, 0); err != nil && !stored.ShowsDamage(err) {
		return 0, err
	}
	if err := s.followTables(); err != nil {
		return 0, err
	}
	// A difference is no damage if a compaction has rewritten the manifest meanwhile.
	if rewritten := !bytes.HasPrefix(s.tables.manifest(), known); !rewritten &&
		!bytes.Equal(found, known) {
		return 0, s.FailDamaged(manifestDamage(s.dir))
	}
	if all := s.tables.current.Load().all; len(all) > 0 {
		newest = all[len(all)-1].id
	}
	return newest, nil
}

func (l *tableList) manifest() manifest {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.known
}

// ScrubTable rereads from the disk the first table whose number is in (after, upto]. It returns
// that number, or 0 if there is no such table. It calls pace before each read, which may wait to
// limit the rate, or return an error to stop. It does not keep a compaction from deleting the
// table. A table that is not mapped is not read again. Damage fails the store.
func (s *Store) ScrubTable(after, upto uint64, pace func(bytes int64) error) (uint64, error) {
	all := s.tables.current.Load().all
	i := slices.IndexFunc(all, func(t *tableCheck) bool { return t.id > after })
	if i < 0 || all[i].id > upto {
		return 0, nil
	}
	r := tableReader{table: all[i], pace: pace}
	found := r.table.verifyAll(r.read)
	if r.stopped != nil {
		return 0, r.stopped
	}
	// If the directory was replaced, the file that was read says nothing about this store.
	if err := s.CheckPath(); err != nil {
		return 0, err
	}
	return r.table.id, s.failIfDamaged(found)
}

// tableReader reads a table from the disk, in ascending order. It opens the file again for each
// part, so that it holds no file open while pace waits.
type tableReader struct {
	table *tableCheck
	pace  func(bytes int64) error
	// part is the buffer with the bytes from the offset at on.
	at   int64
	part []byte
	// stopped is an error that has ended the reading and is no sign of damage, such as an error of
	// pace.
	stopped error
}

// read returns some bytes of the table, which are valid until the next call.
func (r *tableReader) read(offset, length int64) ([]byte, error) {
	if offset < r.at || offset+length > r.at+int64(len(r.part)) {
		n := int(min(max(length, scrubBytes), r.table.size-offset))
		r.at, r.part = offset, slices.Grow(r.part[:0], n)[:n]
		if r.stopped = r.pace(int64(n)); r.stopped != nil {
			return nil, r.stopped
		}
		if err := r.fill(); err != nil {
			if !stored.ShowsDamage(err) {
				r.stopped = err
			}
			return nil, fmt.Errorf("%w: %w", errTableRead, err)
		}
	}
	return r.part[offset-r.at:][:length], nil
}

// fill reads r.part from the file.
func (r *tableReader) fill() error {
	f, err := vfs.OS{}.Open(r.table.file)
	if err != nil {
		return err
	}
	defer f.Close()
	if n, err := stored.ReadAt(f, r.part, r.at); n < len(r.part) {
		return err
	}
	return nil
}

// ElementScrub is the progress of recomputing the state hash of a sync point in steps. Only a
// migration removes versions, so it stays valid across writes, compactions and restarts.
type ElementScrub struct {
	Point Point
	Next  []byte // the first key that is not in Hash; empty at the beginning
	Hash  *state.SetHash
}

// ScrubElements adds the next elements to the hash, and returns their size in bytes. After the last
// element it compares the hash with the sync point's. A difference fails the store.
func (s *Store) ScrubElements(e *ElementScrub) (read int64, done bool, err error) {
	if len(e.Next) == 0 {
		e.Next = []byte{spaceElements}
	}
	// A scan needs a prefix, so the kinds of elements are read one first byte at a time.
	for read < scrubBytes && e.Next[0] < spaceElementsEnd {
		from := e.Next
		e.Next = []byte{from[0] + 1}
		err := s.ScanFrom(from[:1], from, e.Point.Pos.Index, func(key, value []byte) bool {
			if read >= scrubBytes {
				e.Next = bytes.Clone(key)
				return false
			}
			read += int64(len(key) + len(value))
			e.Hash.Add(key, value)
			return true
		})
		if err != nil {
			return read, false, err
		}
	}
	if e.Next[0] < spaceElementsEnd {
		return read, false, nil
	}
	if got := e.Hash.Hash(); got != e.Point.StateHash {
		return read, true, s.FailDamaged(fmt.Errorf("state hash at %s is %s, its elements give %s",
			e.Point.Pos, e.Point.StateHash, got))
	}
	return read, true, nil
}

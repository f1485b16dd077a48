package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"juno"
	"juno/internal/sys/vfs"
)

// Badger identifies a file by its number alone, and the numbers begin again after a rebuild. A
// well-formed file from another time or another store would pass all checksums. The store therefore
// records a fingerprint of each table and memtable file, and compares them before badger runs. A
// table that differs from its fingerprint is damage. A file without a fingerprint may come from a
// crash or from an earlier release. In that case the state must match its state hash before it is
// used (see Store.CheckUnaudited).

// FingerprintsName is the file with the fingerprints. It has the version (1), the number of tables
// (4), the fields of a tablePrint for each table, the fingerprints of the memtable files, and a
// checksum.
//
// Like AuditName it is overwritten in place. If it is missing, torn or out of date, the next start
// only has to check more. It must be copied before the manifest, because a fingerprint of a table
// that is newer than the manifest counts as damage.
const (
	FingerprintsName    = "FINGERPRINTS"
	fingerprintsVersion = 1
	fingerprintsTag     = "juno1/fingerprints"
)

// tablePrint is the fingerprint of a table: its number, the size and the modification time of its
// file, and two checksums. indexSum covers the table's index, which does not contain the values. So
// blocksSum covers all blocks. That is expensive to compute, and checkPrint computes it only if the
// file's modification time has changed.
type tablePrint struct {
	id, size, modified  uint64
	indexSum, blocksSum uint32
}

// fingerprints is the content of that file.
type fingerprints struct {
	tables    []tablePrint // ascending by number
	memTables []byte       // see memTablePrints
}

func encodeFingerprints(f *fingerprints) []byte {
	b := juno.AppendU32([]byte{fingerprintsVersion}, uint32(len(f.tables)))
	for _, t := range f.tables {
		b = juno.AppendU64(juno.AppendU64(juno.AppendU64(b, t.id), t.size), t.modified)
		b = juno.AppendU32(juno.AppendU32(b, t.indexSum), t.blocksSum)
	}
	return juno.AppendSum(juno.AppendBytes(b, f.memTables), fingerprintsTag)
}

// parseFingerprints parses the content of that file. It returns no fingerprints if the content is
// unusable.
func parseFingerprints(b []byte) (f fingerprints) {
	body, whole := juno.CutSum(b, fingerprintsTag)
	if !whole {
		return f
	}
	d := juno.NewDecoder(body)
	d.Version(fingerprintsVersion, "fingerprints")
	for n := d.U32(); n > 0 && d.Err() == nil; n-- {
		f.tables = append(f.tables, tablePrint{d.U64(), d.U64(), d.U64(), d.U32(), d.U32()})
	}
	f.memTables = d.Bytes(d.Rest())
	if d.Done() != nil {
		return fingerprints{}
	}
	return f
}

// recorder is the state with which a store keeps the file FingerprintsName up to date.
type recorder struct {
	mu sync.Mutex
	// unknown are the files that had no matching fingerprint when the store was opened. If there
	// are any, no fingerprints are written until the state has been checked (see checkState).
	unknown []string
	// last describes badger's files at the last attempt to write the fingerprints.
	last atomic.Pointer[fileEvents]
}

// fileEvents is a value that changes whenever badger's set of files changes. It has the current
// tables, and the counters of memtable flushes from tableList.
type fileEvents struct {
	tables           *tableSet
	flushes, settled uint64
}

func (l *tableList) events() fileEvents {
	return fileEvents{l.current.Load(), l.flushes.Load(), l.settled.Load()}
}

var (
	errOtherTable  = errors.New("it is not the table that was written under this name")
	errOldManifest = errors.New("it is older than the store, or belongs to another store")
)

// checkFingerprints returns an error if a table differs from its fingerprint, and notes the files
// that have none. Badger must not be running yet.
func (s *Store) checkFingerprints() error {
	b, err := os.ReadFile(filepath.Join(s.dir, FingerprintsName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	recorded := parseFingerprints(b)
	prints, err := recorded.byNumber(s.dir, s.tables.known)
	if err != nil {
		return err
	}
	for _, t := range s.tables.current.Load().all {
		if p, found := prints[t.id]; !found {
			s.recorder.unknown = append(s.recorder.unknown, t.file)
		} else if err := t.checkPrint(p); err != nil {
			return err
		}
	}
	// The tables without any memtable are a valid earlier state. But if there is a memtable, no
	// earlier memtable may be missing, so all of them are compared together.
	paths, memTables, err := memTablePrints(s.dir)
	if !bytes.Equal(memTables, recorded.memTables) {
		s.recorder.unknown = append(s.recorder.unknown, paths...)
	}
	return err
}

// byNumber returns the fingerprints of the tables by their numbers. It returns an error if one of
// them is newer than every table in the manifest.
func (f fingerprints) byNumber(dir string, m manifest) (map[uint64]tablePrint, error) {
	prints, newest := make(map[uint64]tablePrint), slices.Max(append(m.changes(0).created, 0))
	for _, p := range f.tables {
		if p.id > newest {
			return nil, fmt.Errorf("%s: %w", filepath.Join(dir, ManifestName), errOldManifest)
		}
		prints[p.id] = p
	}
	return prints, nil
}

// checkPrint returns a *tableDamage if the table does not match a fingerprint.
func (t *tableCheck) checkPrint(p tablePrint) error {
	if uint64(t.size) != p.size || t.indexSum != p.indexSum {
		return &tableDamage{t, errOtherTable}
	}
	if t.modified != p.modified {
		if err := t.sumBlocks(); err != nil {
			return err
		}
	}
	if err := t.noteBlocksSum(p.blocksSum); err != nil {
		return &tableDamage{t, err}
	}
	return nil
}

// noteBlocksSum records the first checksum of a table's blocks that it is given. It returns an
// error if a later one differs.
func (t *tableCheck) noteBlocksSum(sum uint32) error {
	if !t.blocksSum.CompareAndSwap(nil, &sum) && *t.blocksSum.Load() != sum {
		return errOtherTable
	}
	return nil
}

// blockEndBytes is a length that covers the checksum at the end of a block, with the length of that
// checksum.
const blockEndBytes = 10

// addBlock adds a block to the checksum of the blocks before it. An uncompressed block ends with
// its own checksum, so only that end is added.
func (t *tableCheck) addBlock(sum uint32, block []byte) uint32 {
	if t.packedSums == nil {
		block = block[max(len(block)-blockEndBytes, 0):]
	}
	return crc32.Update(sum, castagnoli, block)
}

// sumBlocks computes t.blocksSum, unless it is known. It reads the file and not the mapping, which
// would make the whole table resident in memory.
func (t *tableCheck) sumBlocks() error {
	if t.blocksSum.Load() != nil {
		return nil
	}
	r, sum := tableReader{table: t, pace: func(int64) error { return nil }}, uint32(0)
	err := t.eachBlock(r.read, func(_ int, block []byte) error {
		sum = t.addBlock(sum, block)
		return nil
	})
	if r.stopped != nil {
		return r.stopped
	}
	if err != nil {
		return err
	}
	return t.noteBlocksSum(sum)
}

// memTableHeadBytes is the length of a memtable file's header, most of which is random.
const memTableHeadBytes = 20

// memTablePrints returns the paths of the memtable files, oldest first, and a CRC-32C of each. The
// newest file is still being written, so only its header counts.
func memTablePrints(dir string) (paths []string, prints []byte, err error) {
	paths, err = filesOf(vfs.OS{}, dir, MemTableSuffix)
	// The names are numbers, so a shorter name belongs to an older file.
	slices.SortFunc(paths, func(a, b string) int {
		return cmp.Or(len(a)-len(b), strings.Compare(a, b))
	})
	for i := 0; err == nil && i < len(paths); i++ {
		var sum uint32
		sum, err = sumMemTable(paths[i], i == len(paths)-1)
		prints = juno.AppendU32(prints, sum)
	}
	return paths, prints, err
}

// sumMemTable returns the checksum of a memtable file or of its header. It stops at the zeros that
// fill the rest of the file.
func sumMemTable(path string, headOnly bool) (sum uint32, err error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	size := rewriteBlockBytes
	if headOnly {
		size = memTableHeadBytes
	}
	part, zeros := make([]byte, size), make([]byte, size)
	for {
		n, err := f.Read(part)
		if err != nil && err != io.EOF {
			return 0, err
		}
		sum = crc32.Update(sum, castagnoli, part[:n])
		if headOnly || bytes.Equal(part[:n], zeros[:n]) {
			return sum, nil
		}
	}
}

// noticeFiles writes the fingerprints if badger's files have changed, unless another goroutine is
// writing them. Most calls make no system call.
func (s *Store) noticeFiles() {
	r := &s.recorder
	if s.noticeTables() != nil {
		return
	}
	if last := r.last.Load(); (last == nil || *last != s.tables.events()) && r.mu.TryLock() {
		defer r.mu.Unlock()
		// After an error, the next start only has to check more.
		_ = s.writeFingerprints()
	}
}

// recordLastFiles writes and syncs the fingerprints after badger has closed. It records no memtable
// file, because any that exists then was not written by this store.
func (s *Store) recordLastFiles() {
	s.recorder.mu.Lock()
	defer s.recorder.mu.Unlock()
	if s.writeFingerprints() == nil {
		// After an error, the next start only has to check more.
		_ = syncFile(filepath.Join(s.dir, FingerprintsName))
	}
}

// writeFingerprints writes the file FingerprintsName without syncing it. The caller must hold
// s.recorder.mu.
func (s *Store) writeFingerprints() (err error) {
	s.recorder.last.Store(new(s.tables.events()))
	if s.memory != nil {
		return nil
	}
	// A file without a fingerprint must not get one before checkState has shown that it is right.
	if err := cmp.Or(s.log.err(), s.CheckPath()); err != nil || len(s.recorder.unknown) > 0 {
		return err
	}
	var now fingerprints
	// Read the memtables before the tables. A memtable that is flushed in between is then among the
	// tables.
	if !s.released.Load() {
		if _, now.memTables, err = memTablePrints(s.dir); err != nil {
			return err
		}
	}
	if err := s.followTables(); err != nil {
		return err
	}
	for _, t := range s.tables.current.Load().all {
		if !t.unlisted.Load() && t.sumBlocks() == nil {
			now.tables = append(now.tables,
				tablePrint{t.id, uint64(t.size), t.modified, t.indexSum, *t.blocksSum.Load()})
		}
	}
	f, err := os.OpenFile(filepath.Join(s.dir, FingerprintsName), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	n, err := f.Write(encodeFingerprints(&now))
	return errors.Join(err, f.Truncate(int64(n)), f.Close())
}

// unknownNamed is the largest number of files without a fingerprint that an error names.
const unknownNamed = 8

// nameUnknown adds the files without a fingerprint to an ErrDamaged that was found while opening
// the store, because they may have caused it.
func (s *Store) nameUnknown(err error) error {
	unknown := s.recorder.unknown
	if !errors.Is(err, ErrDamaged) || len(unknown) == 0 {
		return err
	}
	return fmt.Errorf("%w; files without a matching fingerprint: %d, among them %s", err,
		len(unknown), strings.Join(unknown[max(len(unknown)-unknownNamed, 0):], ", "))
}

// checkState recomputes the state hash of the sync point if the store has unaudited compactions or
// files without a fingerprint. It does not read the sorted files (see checkTableHash). It returns
// an error if the hash differs. Otherwise the fingerprints of all files are recorded from then on.
func (s *Store) checkState(point *Point) error {
	r := &s.recorder
	if len(r.unknown) == 0 && !s.Unaudited() {
		return nil
	}
	if err := s.checkTableHash(point); err != nil {
		return s.nameUnknown(err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unknown = nil
	// After an error, the next start only has to check more.
	_ = s.writeFingerprints()
	return nil
}

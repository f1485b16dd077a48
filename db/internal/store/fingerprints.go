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
	"juno/vfs"
)

// Badger knows a file by its number alone, and numbers begin again after a rebuild. A well-formed
// file from another time or place would pass all checksums. So the store records a fingerprint of
// each table and memtable file, and compares them before badger runs. A table that differs is
// damage. A file that has no fingerprint may be from a crash or an earlier release: then the state
// must give its hash before it is used (Store.SettleDoubt).

// FingerprintsName is the file with the fingerprints: version (1), the number of tables (4), the
// fields of a tablePrint for each, those of the memtable files, and a checksum.
//
// Like AuditName it is overwritten in place, and one that is missing, torn or out of date only
// makes the next start check more. It must be copied before the manifest.
const (
	FingerprintsName    = "FINGERPRINTS"
	fingerprintsVersion = 1
	fingerprintsTag     = "juno1/fingerprints"
)

// tablePrint identifies a table. An index does not depend on the values, so it takes the checksums
// of all blocks too. An opening compares those only if the file has another modification time.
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

// parseFingerprints returns none for bytes that it cannot use.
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

// recorder keeps the fingerprints up to date.
type recorder struct {
	mu sync.Mutex
	// unknown are the files that had none when the store was opened. Nothing is recorded until they
	// have been checked.
	unknown []string
	last    atomic.Pointer[fileEvents]
}

// fileEvents changes whenever badger's files do.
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

// checkFingerprints returns an error for a file that is not the recorded one. Badger is not running
// yet.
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
	// The tables alone are an earlier state. With a memtable, none before it may be missing.
	paths, memTables, err := memTablePrints(s.dir)
	if !bytes.Equal(memTables, recorded.memTables) {
		s.recorder.unknown = append(s.recorder.unknown, paths...)
	}
	return err
}

// byNumber returns the prints of the tables, or an error if the manifest is older than they are.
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

// noteBlocksSum keeps the first sum of a table's blocks, and compares later ones with it.
func (t *tableCheck) noteBlocksSum(sum uint32) error {
	if !t.blocksSum.CompareAndSwap(nil, &sum) && *t.blocksSum.Load() != sum {
		return errOtherTable
	}
	return nil
}

// blockEndBytes covers the checksum of a block and its length.
const blockEndBytes = 10

// addBlock adds a block to the sum of those before it.
func (t *tableCheck) addBlock(sum uint32, block []byte) uint32 {
	if t.packedSums == nil {
		block = block[max(len(block)-blockEndBytes, 0):]
	}
	return crc32.Update(sum, castagnoli, block)
}

// sumBlocks reads the file unless the sum of its blocks is known. The mapping would make all of it
// resident.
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

// memTableHeadBytes is the header of a memtable file, most of which is random.
const memTableHeadBytes = 20

// memTablePrints returns the memtable files, and a CRC-32C of each: of the header of the newest,
// which is still written, and of the content of the others.
func memTablePrints(dir string) (paths []string, prints []byte, err error) {
	paths, err = filesOf(vfs.OS{}, dir, MemTableSuffix)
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

// sumMemTable stops at the zeros that fill the rest of the file.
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

// noticeFiles records the fingerprints if badger's files have changed, unless that is being done.
// Most calls make no system call.
func (s *Store) noticeFiles() {
	r := &s.recorder
	if s.noticeTables() != nil {
		return
	}
	if last := r.last.Load(); (last == nil || *last != s.tables.events()) && r.mu.TryLock() {
		defer r.mu.Unlock()
		_ = s.writeFingerprints() // the next start checks more
	}
}

// recordLastFiles makes the fingerprints of a store durable that badger has closed. A memtable file
// that is still there is not its own.
func (s *Store) recordLastFiles() {
	s.recorder.mu.Lock()
	defer s.recorder.mu.Unlock()
	if s.writeFingerprints() == nil {
		_ = syncFile(filepath.Join(s.dir, FingerprintsName)) // the next start checks more
	}
}

// writeFingerprints does not sync. s.recorder.mu is held.
func (s *Store) writeFingerprints() (err error) {
	s.recorder.last.Store(new(s.tables.events()))
	if s.memory != nil {
		return nil
	}
	if err := cmp.Or(s.log.err(), s.CheckPath()); err != nil || len(s.recorder.unknown) > 0 {
		return err
	}
	var now fingerprints
	if !s.released.Load() { // before the tables, among which is a memtable that is gone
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

// unknownNamed is how many files without a fingerprint an error names.
const unknownNamed = 8

// nameUnknown adds to damage that is found while opening the files that may have caused it.
func (s *Store) nameUnknown(err error) error {
	unknown := s.recorder.unknown
	if !errors.Is(err, ErrDamaged) || len(unknown) == 0 {
		return err
	}
	return fmt.Errorf("%w; files without a matching fingerprint: %d, among them %s", err,
		len(unknown), strings.Join(unknown[max(len(unknown)-unknownNamed, 0):], ", "))
}

// checkState returns an error if a store that is in doubt does not give the hash of its sync point.
// Otherwise its files are recorded from now on.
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
	_ = s.writeFingerprints() // the next start checks more
	return nil
}

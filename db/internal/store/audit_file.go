package store

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/sys/vfs"
)

// AuditName is the file that carries the audit of compactions from one process to the next:
//
//	offset size field
//	     0    1 version: 1
//	     1    8 length of the audited part of the manifest
//	     9    4 CRC-32C of that part
//	    13    4 tables that the next compaction has built; 0 if none is about to commit
//	    17    4 CRC-32C of the bytes before
//
// It is overwritten in place, which needs neither a free block nor a free inode. If the file is
// missing, torn or out of date, the next start has to check more, which can lead to a rebuild (see
// Store.CheckUnaudited).
const (
	AuditName    = "AUDITED"
	auditVersion = 1
)

// auditRecord is the content of that file.
type auditRecord struct {
	length     uint64
	sum, built uint32
}

func appendAuditRecord(b []byte, r auditRecord) []byte {
	start := len(b)
	b = juno.AppendU64(append(b, auditVersion), r.length)
	b = juno.AppendU32(juno.AppendU32(b, r.sum), r.built)
	return juno.AppendU32(b, crc32.Checksum(b[start:], castagnoli))
}

func parseAuditRecord(b []byte) (auditRecord, error) {
	d := juno.NewDecoder(b)
	d.Version(auditVersion, "audit record")
	r := auditRecord{length: d.U64(), sum: d.U32(), built: d.U32()}
	if sum := d.U32(); d.Err() == nil && sum != crc32.Checksum(b[:len(b)-4], castagnoli) {
		d.Fail("audit record with a wrong checksum")
	}
	return r, d.Done()
}

// afterAudit parses the content of the file AuditName. It returns the record, and the changes of
// the manifest that the record does not cover. If the record is damaged or belongs to another
// manifest, it returns a zero record and all changes.
func (m manifest) afterAudit(file []byte) (auditRecord, tableChanges) {
	r, err := parseAuditRecord(file)
	if err != nil || r.length > uint64(len(m)) ||
		crc32.Checksum(m[:r.length], castagnoli) != r.sum {
		r = auditRecord{}
	}
	return r, m.changes(int(r.length))
}

// leavesGap reports whether the changes after the audited part include a compaction. When badger
// rewrites the manifest, it lists only the current tables, and shows no compactions. So if nothing
// is recorded as audited, any table below level 0 counts as one.
func (r auditRecord) leavesGap(later *tableChanges) bool {
	return later.compactions > 0 || r.length == 0 && len(later.merged) > 0
}

// auditGap describes a store that has had compactions that were not audited, such as all
// compactions of earlier releases.
type auditGap struct {
	// unaudited is true if there were such compactions.
	unaudited bool
	// unrecorded is true if the store has no file AuditName at all.
	unrecorded bool
	// skippedTable is true if the manifest has the trace of a lost table (see manifest.skipsTable).
	skippedTable bool
}

// Unaudited reports whether the store has had compactions that were not audited.
func (s *Store) Unaudited() bool { return s.audit.gap.unaudited }

// loadAudit audits the compactions that the previous process has not. It returns an error for a
// certain loss, and leaves other cases to CheckUnaudited. Badger must not be running yet.
func (s *Store) loadAudit() error {
	now, err := readManifest(s.dir)
	if err != nil {
		return err
	}
	b, err := os.ReadFile(filepath.Join(s.dir, AuditName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	r, changes := now.afterAudit(b)
	// interrupted is true if the previous process ended between the commit of a compaction and its
	// audit.
	interrupted := r.built > 0 && changes.compactions == 1
	// For an interrupted audit, the record has the number of tables that the compaction should have
	// created, so the audit can be finished here. About other compactions nothing is known.
	switch a := &s.audit; {
	case interrupted && changes.outputs < int(r.built):
		return lostTables(int(r.built) - changes.outputs)
	case interrupted && changes.outputs == int(r.built):
		if err := verifyInputs(s.dir, now, changes.deleted); err != nil {
			return err
		}
	case r.leavesGap(&changes):
		a.gap = auditGap{
			unaudited: true, unrecorded: b == nil, skippedTable: now.skipsTable(int(r.length)),
		}
	}
	s.audit.audited = now[:changes.end]
	// No compaction is about to commit any more, so clear that number in the file.
	if r.built > 0 {
		s.saveAudit(0)
	}
	return nil
}

// verifyInputs verifies the inputs of a compaction whose audit a crash has prevented. The inputs
// are normally pinned until the audit, so it assumes that an input that cannot be opened was
// deleted after passing it.
func verifyInputs(dir string, now manifest, ids []uint64) error {
	for _, listed := range now.changes(0).listed {
		if !slices.Contains(ids, listed.id) {
			continue
		}
		if t, err := openTableCheck(dir, listed); err == nil {
			if err := errors.Join(t.verifyMapped(), t.unmap()); err != nil {
				return err
			}
		}
	}
	return nil
}

func lostTables(missing int) error {
	return fmt.Errorf("a compaction could not create %d of its tables", missing)
}

// saveAudit durably writes the file AuditName, with the number of tables that are about to be
// committed. The caller must hold s.audit.mu, unless badger is not running.
func (s *Store) saveAudit(built int) {
	a := &s.audit
	// An unchecked or incomplete store must not be recorded as audited.
	if a.gap.unaudited || a.lost != nil || s.CheckPath() != nil {
		return
	}
	r := auditRecord{uint64(len(a.audited)), crc32.Checksum(a.audited, castagnoli), uint32(built)}
	err := vfs.Patiently(func() error {
		f, err := os.OpenFile(filepath.Join(s.dir, AuditName), os.O_WRONLY|os.O_CREATE, 0o600)
		if err != nil {
			return err
		}
		_, err = f.Write(appendAuditRecord(nil, r))
		return errors.Join(err, f.Sync(), f.Close())
	})
	if err != nil {
		s.warn(fmt.Sprintf("db: %v; the next start will check the whole state", err))
	}
}

// CheckUnaudited checks a store that has unaudited compactions or files without fingerprints,
// before any entry is executed on it. The argument wholeLog tells whether the log begins with entry
// 1.
//
// The state hash proves the newest version of every element. Only a replay could prove the results
// and the older versions. So if the log has all entries, the mere trace of a loss is reported as
// ErrDamaged, which leads to a rebuild. With a shortened log it causes a warning.
func (s *Store) CheckUnaudited(point *Point, wholeLog bool) error {
	a := &s.audit
	if err := s.checkState(point); err != nil || !a.gap.unaudited {
		return err
	}
	if a.gap.skippedTable {
		const trace = "a compaction of an earlier run was interrupted or has lost a table"
		if wholeLog {
			return s.Damaged(errors.New(trace))
		}
		s.warn(fmt.Sprintf("db: %s: %s; the current state is complete, but past results and "+
			"states may not be, and the log is too short to rebuild them: compare them with "+
			"another node or an archive", s.dir, trace))
	} else if a.gap.unrecorded {
		s.warn(fmt.Sprintf("db: %s: the current state is complete, but a compaction of an earlier "+
			"release may have lost past results or states: run juno verify once", s.dir))
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	// Wait until no compaction is running. compactors is no compactor's number, so none is exempt.
	a.awaitTurn(compactors)
	a.gap = auditGap{}
	s.saveAudit(0)
	return a.lost
}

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
	"juno/vfs"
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
// It is overwritten in place, which needs neither a free block nor a free inode. A file that is
// missing, torn or out of date only makes the next start check more.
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

// afterAudit returns the record in the bytes of that file, and the changes that it does not cover.
// The record is zero unless it is one of this manifest.
func (m manifest) afterAudit(file []byte) (auditRecord, tableChanges) {
	r, err := parseAuditRecord(file)
	if err != nil || r.length > uint64(len(m)) ||
		crc32.Checksum(m[:r.length], castagnoli) != r.sum {
		r = auditRecord{}
	}
	return r, m.changes(int(r.length))
}

// leavesDoubt reports whether there is a compaction among those changes.
func (r auditRecord) leavesDoubt(later *tableChanges) bool {
	return later.compactions > 0 || r.length == 0 && len(later.merged) > 0
}

// doubt is what speaks against a store whose compactions were not all audited, as those of earlier
// releases are not.
type doubt struct {
	unaudited    bool
	unrecorded   bool // there is no record of any audit
	skippedTable bool // see manifest.skipsTable
}

// Unaudited reports whether the store has had compactions that were not audited.
func (s *Store) Unaudited() bool { return s.audit.doubt.unaudited }

// loadAudit audits the compactions since the last process did. Badger is not running yet.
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
	interrupted := r.built > 0 && changes.compactions == 1
	switch a := &s.audit; {
	case interrupted && changes.outputs < int(r.built):
		return lostTables(int(r.built) - changes.outputs)
	case interrupted && changes.outputs == int(r.built):
		if err := verifyInputs(s.dir, now, changes.deleted); err != nil {
			return err
		}
	case r.leavesDoubt(&changes):
		a.doubt = doubt{
			unaudited: true, unrecorded: b == nil, skippedTable: now.skipsTable(int(r.length)),
		}
	}
	s.audit.audited = now[:changes.end]
	if r.built > 0 {
		s.saveAudit(0)
	}
	return nil
}

// verifyInputs verifies the inputs of a compaction whose audit a crash has prevented. They were
// pinned, so one that cannot be opened was deleted after the audit.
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

// saveAudit makes the audit durable, with the number of tables that are about to be committed.
// s.audit.mu is held, or badger is not running.
func (s *Store) saveAudit(built int) {
	a := &s.audit
	if a.doubt.unaudited || a.lost != nil || s.CheckPath() != nil {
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

// SettleDoubt checks a store with compactions that were not audited, or files without fingerprints,
// before anything executes against it. The state hash proves the newest version of every element.
// Nothing short of a replay proves results and older versions, so a trace of a loss is enough if
// the log has all entries.
func (s *Store) SettleDoubt(point *Point, wholeLog bool) error {
	a := &s.audit
	if err := s.checkState(point); err != nil || !a.doubt.unaudited {
		return err
	}
	if a.doubt.skippedTable {
		const trace = "a compaction of an earlier run was interrupted or has lost a table"
		if wholeLog {
			return s.Damaged(errors.New(trace))
		}
		s.warn(fmt.Sprintf("db: %s: %s; the current state is complete, but past results and "+
			"states may not be, and the log is too short to rebuild them: compare them with "+
			"another node or an archive", s.dir, trace))
	} else if a.doubt.unrecorded {
		s.warn(fmt.Sprintf("db: %s: the current state is complete, but a compaction of an earlier "+
			"release may have lost past results or states: run juno verify once", s.dir))
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.awaitTurn(compactors)
	a.doubt = doubt{}
	s.saveAudit(0)
	return a.lost
}

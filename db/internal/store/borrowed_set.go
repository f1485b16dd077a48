package store

import (
	"bytes"
	"cmp"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/y"
)

// borrowedSet has the open tables from which a Loan reads: the tables of another store, as one
// version of its manifest lists them. A set is not modified once it is open.
type borrowedSet struct {
	manifest manifest
	// prints and tables have the fingerprints and the open tables, by the number of the table.
	prints map[uint64]tablePrint
	tables map[uint64]*borrowedTable
	// runs are in badger's order of precedence: of two records with the same key and version, the
	// one in the earlier run counts.
	runs [][]*borrowedTable
}

var (
	errUnaudited = errors.New("it has a compaction that was not audited")
	errOldFormat = errors.New("it has the format of an earlier release")
)

// listingPause is the time between two attempts to open the tables.
const listingPause = 5 * time.Millisecond

// openBorrowedSet opens the tables of a store, and reuses the ones that an earlier set has open. It
// tries again if the store's writer is between a compaction and its audit, or changes the manifest
// before all tables are open. It gives up after the given number of attempts.
func openBorrowedSet(dir string, earlier *borrowedSet, attempts int) (*borrowedSet, error) {
	for {
		set := &borrowedSet{tables: make(map[uint64]*borrowedTable)}
		err := set.readLists(dir)
		if err == nil {
			err = set.openTables(dir, earlier)
		}
		if err == nil {
			return set, nil
		}
		set.closeExcept(earlier)
		// The error may be transient if the writer has yet to audit a compaction, or has changed
		// the manifest since it was read.
		same, _ := sameList(dir, set.manifest)
		passing := errors.Is(err, errUnaudited) || set.manifest != nil && !same
		attempts--
		if !passing || attempts == 0 {
			return nil, err
		}
		time.Sleep(listingPause)
	}
}

// readLists reads the fingerprints, the audit record and the manifest. It reads the manifest last,
// so that the other two files cannot describe a newer manifest.
func (set *borrowedSet) readLists(dir string) error {
	if err := checkFiles(dir); err != nil {
		return err
	}
	prints, err := os.ReadFile(filepath.Join(dir, FingerprintsName))
	if err != nil {
		return err
	}
	// Without this file, no compaction counts as audited.
	audit, _ := os.ReadFile(filepath.Join(dir, AuditName))
	if set.manifest, err = readManifest(dir); err != nil {
		return err
	}
	if r, changes := set.manifest.afterAudit(audit); r.leavesGap(&changes) {
		return errUnaudited
	}
	if err := checkManifest(dir); err != nil {
		return err
	}
	set.prints, err = parseFingerprints(prints).byNumber(dir, set.manifest)
	return err
}

// openTables opens the tables that the manifest lists, compares them with their fingerprints, and
// groups them into runs.
func (set *borrowedSet) openTables(dir string, earlier *borrowedSet) (err error) {
	changes := set.manifest.changes(0)
	for id, listed := range changes.remaining() {
		if listed.compression != options.None {
			return errOldFormat
		}
		t := earlier.tables[id]
		if t == nil {
			if t, err = openBorrowedTable(dir, listed); err != nil {
				return err
			}
		}
		set.tables[id] = t
		p, known := set.prints[id]
		if known && (p.size != uint64(t.info.Size()) || p.indexSum != t.indexSum) {
			return t.damaged(errOtherTable)
		}
	}
	all := slices.SortedFunc(maps.Values(set.tables), compareTables)
	for i, t := range all {
		// Each table of level 0 is a run of its own. The tables of any other level form one run,
		// and must not overlap.
		if i == 0 || t.level == 0 || t.level != all[i-1].level {
			set.runs = append(set.runs, nil)
		} else if y.CompareKeys(all[i-1].last, t.first) >= 0 {
			return t.damaged(errOtherTable)
		}
		run := &set.runs[len(set.runs)-1]
		*run = append(*run, t)
	}
	return nil
}

// compareTables orders tables by level. Within level 0 the newest table comes first, and within
// other levels the lowest keys.
func compareTables(a, b *borrowedTable) int {
	if a.level == 0 && b.level == 0 {
		return cmp.Compare(b.id, a.id)
	}
	return cmp.Or(cmp.Compare(a.level, b.level), y.CompareKeys(a.first, b.first))
}

// closeExcept closes the tables that the set does not share with kept.
func (set *borrowedSet) closeExcept(kept *borrowedSet) {
	for id, t := range set.tables {
		if kept.tables[id] != t {
			_ = t.file.Close() // it was only read
		}
	}
}

// verify reads and verifies whole tables. Unless all is true, it skips the tables that have not
// been modified since their fingerprint was taken.
func (set *borrowedSet) verify(all bool) error {
	for id, t := range set.tables {
		p, known := set.prints[id]
		if !all && known && p.modified == uint64(t.info.ModTime().UnixNano()) {
			continue
		}
		sum, err := t.verify()
		if err != nil {
			return err
		}
		if known && sum != p.blocksSum {
			return t.damaged(errOtherTable)
		}
	}
	return nil
}

// first returns the first record from the position from up to the position end, or nil.
func (set *borrowedSet) first(from, end place) (least *borrowedItem, _ error) {
	var c runCursor
	for _, run := range set.runs {
		if err := c.seek(run, from, end); err != nil {
			return nil, err
		}
		if c.precedes(least, end) {
			least = &borrowedItem{bytes.Clone(c.stored), c.value}
		}
	}
	return least, nil
}

// get returns the newest record of a key up to a version, or nil.
func (set *borrowedSet) get(key []byte, version uint64) (*borrowedItem, error) {
	return set.first(place{key: key, version: version}, place{key: key})
}

// precedes reports whether the cursor is at a record that is not after end, and that comes before
// other, which may be nil.
func (c *runCursor) precedes(other *borrowedItem, end place) bool {
	return len(c.tables) > 0 && end.compare(c.stored) <= 0 &&
		(other == nil || y.CompareKeys(c.stored, other.stored) < 0)
}

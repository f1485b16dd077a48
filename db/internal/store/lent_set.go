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

// lentSet is the open tables of another store, as one manifest lists them. It never changes.
type lentSet struct {
	manifest manifest
	prints   map[uint64]tablePrint
	tables   map[uint64]*lentTable
	// runs are in badger's order: of equal records, that of the first run counts.
	runs [][]*lentTable
}

var (
	errUnaudited = errors.New("it has a compaction that was not audited")
	errOldFormat = errors.New("it has the format of an earlier release")
)

// listingPause is the time between two attempts to open the tables.
const listingPause = 5 * time.Millisecond

// openLentSet opens the tables of a store, and shares those that an earlier set has. It tries again
// while the writer is between a compaction and its audit, or removes a table first.
func openLentSet(dir string, earlier *lentSet, attempts int) (*lentSet, error) {
	for {
		set := &lentSet{tables: make(map[uint64]*lentTable)}
		err := set.readLists(dir)
		if err == nil {
			err = set.openTables(dir, earlier)
		}
		if err == nil {
			return set, nil
		}
		set.closeExcept(earlier)
		same, _ := sameList(dir, set.manifest)
		passing := errors.Is(err, errUnaudited) || set.manifest != nil && !same
		attempts--
		if !passing || attempts == 0 {
			return nil, err
		}
		time.Sleep(listingPause)
	}
}

// readLists reads the manifest last, so that the other files describe no later one.
func (set *lentSet) readLists(dir string) error {
	if err := checkFiles(dir); err != nil {
		return err
	}
	prints, err := os.ReadFile(filepath.Join(dir, FingerprintsName))
	if err != nil {
		return err
	}
	audit, _ := os.ReadFile(filepath.Join(dir, AuditName)) // without it, nothing is audited
	if set.manifest, err = readManifest(dir); err != nil {
		return err
	}
	if r, changes := set.manifest.afterAudit(audit); r.leavesDoubt(&changes) {
		return errUnaudited
	}
	if err := checkManifest(dir); err != nil {
		return err
	}
	set.prints, err = parseFingerprints(prints).byNumber(dir, set.manifest)
	return err
}

func (set *lentSet) openTables(dir string, earlier *lentSet) (err error) {
	changes := set.manifest.changes(0)
	for id, listed := range changes.remaining() {
		if listed.compression != options.None {
			return errOldFormat
		}
		t := earlier.tables[id]
		if t == nil {
			if t, err = openLentTable(dir, listed); err != nil {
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

// compareTables orders tables by level: level 0 from the newest on, and the others by their keys.
func compareTables(a, b *lentTable) int {
	if a.level == 0 && b.level == 0 {
		return cmp.Compare(b.id, a.id)
	}
	return cmp.Or(cmp.Compare(a.level, b.level), y.CompareKeys(a.first, b.first))
}

func (set *lentSet) closeExcept(kept *lentSet) {
	for id, t := range set.tables {
		if kept.tables[id] != t {
			_ = t.file.Close() // it was only read
		}
	}
}

// verify reads all tables, or else those that were modified after their fingerprint was taken.
func (set *lentSet) verify(all bool) error {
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

// first returns the first record between two places, or nil.
func (set *lentSet) first(from, end place) (least *lentItem, _ error) {
	var c runCursor
	for _, run := range set.runs {
		if err := c.seek(run, from, end); err != nil {
			return nil, err
		}
		if c.precedes(least, end) {
			least = &lentItem{bytes.Clone(c.stored), c.value}
		}
	}
	return least, nil
}

// get returns the newest record of a key up to a version, or nil.
func (set *lentSet) get(key []byte, version uint64) (*lentItem, error) {
	return set.first(place{key: key, version: version}, place{key: key})
}

// precedes reports whether the cursor is before a record, which may be nil, and not after a place.
func (c *runCursor) precedes(other *lentItem, end place) bool {
	return len(c.tables) > 0 && end.compare(c.stored) <= 0 &&
		(other == nil || y.CompareKeys(c.stored, other.stored) < 0)
}

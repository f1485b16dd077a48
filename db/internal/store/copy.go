package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4/table"

	"juno/db/internal/references"
	"juno/internal/sys/vfs"
)

// These name the files of badger that a copy needs: the tables, which never change, and the
// manifest, which lists the current ones.
const (
	tableSuffix  = ".sst"
	ManifestName = "MANIFEST"
)

// copiesMax is the largest number of attempts to copy a store. A busy ledger writes a table about
// every second, and copying takes less than that unless the state is very large.
const copiesMax = 5

// Copy copies the tables and the sorted files of a store to a new directory. The store may be open
// in another process.
func Copy(from, to string) error {
	if err := copyListedTables(from, to); err != nil {
		return err
	}
	return copyReferences(from, to)
}

// copyReferences copies the sorted files. It must run after the tables are copied. Otherwise the
// tables could contain a newer sync point than the sorted files do.
func copyReferences(from, to string) error {
	if err := references.Copy(from, to); err != nil {
		return fmt.Errorf("db: copy %s: %w", from, errors.Join(err, os.RemoveAll(to)))
	}
	return nil
}

// copyListedTables copies the tables and the manifest to a new directory. It begins again if the
// manifest changes, or a table disappears, during the copy.
func copyListedTables(from, to string) error {
	var err error
	for range copiesMax {
		if err = os.Mkdir(to, 0o700); err != nil {
			break
		}
		var list []byte
		if list, err = copyTables(from, to); err != nil {
			if !errors.Is(err, fs.ErrNotExist) {
				break
			}
		} else if same, errList := sameList(from, list); errList != nil {
			return errList
		} else if same {
			// Make the copy verify all tables when it is opened, so that damage leads to a rebuild
			// from the log. Damage that was found only later would not: the next call of Copy would
			// copy the same damaged table again.
			return demandVerification(to)
		} else {
			err = errors.New("it is written faster than it can be copied")
		}
		if errRemove := os.RemoveAll(to); errRemove != nil {
			return errors.Join(err, errRemove)
		}
	}
	return fmt.Errorf("db: copy %s: %w", from, err)
}

// copyTables makes one attempt to copy the tables, and returns the manifest that it has copied. It
// copies the manifest before the tables, because a table is complete once the manifest lists it. If
// a compaction deletes a table meanwhile, the copy of that table fails, or the caller finds that
// the manifest has changed.
func copyTables(from, to string) (list []byte, err error) {
	if err := checkFiles(from); err != nil {
		return nil, err
	}
	err = CopyFile(filepath.Join(from, FingerprintsName), filepath.Join(to, FingerprintsName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if list, err = os.ReadFile(filepath.Join(from, ManifestName)); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(to, ManifestName), list, 0o600); err != nil {
		return nil, err
	}
	err = CopyFile(filepath.Join(from, AuditName), filepath.Join(to, AuditName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	names, err := os.ReadDir(from)
	if err != nil {
		return nil, err
	}
	for _, n := range names {
		if !strings.HasSuffix(n.Name(), tableSuffix) {
			continue
		}
		// CopyWhole keeps the tables of its earlier attempts.
		err := CopyFile(filepath.Join(from, n.Name()), filepath.Join(to, n.Name()))
		if err != nil && !errors.Is(err, fs.ErrExist) {
			return nil, err
		}
	}
	return list, nil
}

// sameList reports whether the manifest in a directory still has the content list.
func sameList(from string, list []byte) (bool, error) {
	now, err := os.ReadFile(filepath.Join(from, ManifestName))
	return bytes.Equal(now, list), err
}

// CopyFile copies a file to a new one. On Linux, the two share their blocks if the file system
// supports that.
func CopyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}

// CopyViews copies a store into the directory scratch, and returns the paths of the copies. The
// first copy is the store as its readers see it, without the memtables. If the store has memtable
// files, because it is open or its process was killed, a second copy includes them, and is the
// store as its writer sees it.
func CopyViews(dir, scratch string) ([]string, error) {
	tables, all := filepath.Join(scratch, "tables"), filepath.Join(scratch, "all")
	if err := Copy(dir, tables); err != nil {
		return nil, err
	}
	if paths, err := filesOf(vfs.OS{}, dir, MemTableSuffix); err != nil || len(paths) == 0 {
		return []string{tables}, err
	}
	return []string{tables, all}, CopyWhole(dir, all)
}

// wholeCopiesMax is the largest number of attempts of CopyWhole. Each attempt copies only the
// tables that are new, so the attempts get shorter until one fits between two of a busy ledger's.
const wholeCopiesMax = 100

// CopyWhole copies a store with its memtable files to a new directory. The store may be open in
// another process. The copy is what that process would have left if it had been killed.
func CopyWhole(from, to string) error {
	err := os.Mkdir(to, 0o700)
	for attempt := 0; err == nil && attempt < wholeCopiesMax; attempt++ {
		var done bool
		if done, err = copyWithMemTables(from, to); done {
			return cmp.Or(demandVerification(to), copyReferences(from, to))
		} else if err == nil {
			err = keepListedTables(from, to)
		}
	}
	return fmt.Errorf("db: copy %s: %w", from,
		cmp.Or(err, errors.New("it is written faster than it can be copied")))
}

// copyWithMemTables copies the tables that a copy lacks, and the memtable files. It reports false
// if the list of tables has changed or a file has disappeared meanwhile.
func copyWithMemTables(from, to string) (bool, error) {
	if _, err := os.Stat(filepath.Join(from, ManifestName)); err != nil {
		return false, err
	}
	list, err := copyTables(from, to)
	var paths []string
	if err == nil {
		paths, err = filesOf(vfs.OS{}, from, MemTableSuffix)
	}
	for i := 0; err == nil && i < len(paths); i++ {
		err = CopyFile(paths[i], filepath.Join(to, filepath.Base(paths[i])))
	}
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	return sameList(from, list)
}

// keepListedTables removes everything from an unfinished copy but the tables that the store has
// listed both before they were copied and now. Such a table was complete, and has not changed.
func keepListedTables(from, to string) error {
	before, errBefore := readManifest(to)
	now, errNow := readManifest(from)
	names, err := vfs.OS{}.List(to)
	if err := errors.Join(errBefore, errNow, err); err != nil {
		return err
	}
	earlier, later := before.changes(0), now.changes(0)
	listed, kept := later.remaining(), map[string]bool{}
	for id := range earlier.remaining() {
		_, kept[table.IDToFilename(id)] = listed[id]
	}
	for _, name := range names {
		if !kept[name] {
			err = errors.Join(err, os.Remove(filepath.Join(to, name)))
		}
	}
	return err
}

// SyncCopy makes a copy durable, with its name.
func SyncCopy(dir string) error {
	names, err := vfs.OS{}.List(dir)
	for i := 0; err == nil && i < len(names); i++ {
		err = syncFile(filepath.Join(dir, names[i]))
	}
	return cmp.Or(err, vfs.OS{}.SyncDir(dir), vfs.OS{}.SyncDir(filepath.Dir(dir)))
}

package store

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno/db/internal/references"
	"juno/vfs"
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
		if err := CopyFile(filepath.Join(from, n.Name()), filepath.Join(to, n.Name())); err != nil {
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
	for range copiesMax {
		if paths, err := filesOf(vfs.OS{}, dir, MemTableSuffix); err != nil || len(paths) == 0 {
			return []string{tables}, err
		}
		if done, err := copyWithMemTables(dir, all); err != nil || done {
			return []string{tables, all}, err
		}
		if err := os.RemoveAll(all); err != nil {
			return nil, err
		}
	}
	return nil, fmt.Errorf("db: copy %s: it is written faster than it can be copied", dir)
}

// copyWithMemTables copies a store with its memtable files. It reports false if the list of tables
// has changed or a memtable file has disappeared meanwhile. Otherwise the copy is what a killed
// process would have left.
func copyWithMemTables(from, to string) (bool, error) {
	if err := copyListedTables(from, to); err != nil {
		return false, err
	}
	paths, err := filesOf(vfs.OS{}, from, MemTableSuffix)
	for i := 0; err == nil && i < len(paths); i++ {
		err = CopyFile(paths[i], filepath.Join(to, filepath.Base(paths[i])))
	}
	if errors.Is(err, os.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	list, err := os.ReadFile(filepath.Join(to, ManifestName))
	if err != nil {
		return false, err
	}
	if same, err := sameList(from, list); !same || err != nil {
		return false, err
	}
	return true, copyReferences(from, to)
}

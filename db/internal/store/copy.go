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

// The files of badger's that hold what is durable: tables that never change, and the list of those
// that count.
const (
	tableSuffix  = ".sst"
	ManifestName = "MANIFEST"
)

// copiesMax bounds how often CopyTables begins again. A busy ledger writes a table every second or
// so, and copying takes less than that unless the state is very large.
const copiesMax = 5

// Copy copies the tables and the references of a store that may be open elsewhere to a new
// directory.
func Copy(from, to string) error {
	if err := copyListedTables(from, to); err != nil {
		return err
	}
	return copyReferences(from, to)
}

// copyReferences comes last, so that the files reach to every sync point that was copied.
func copyReferences(from, to string) error {
	if err := references.Copy(from, to); err != nil {
		return fmt.Errorf("db: copy %s: %w", from, errors.Join(err, os.RemoveAll(to)))
	}
	return nil
}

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
			// Damage that is found later would be copied again, and never lead to a rebuild.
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

// copyTables copies the list before the tables: those that it names are complete, and one that has
// been merged into others since is missed afterwards.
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

// sameList reports whether the list of tables is still the one that was copied.
func sameList(from string, list []byte) (bool, error) {
	now, err := os.ReadFile(filepath.Join(from, ManifestName))
	return bytes.Equal(now, list), err
}

// CopyFile copies a file; where the file system can share the blocks it does.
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

// CopyViews copies a store as its readers see it, which is its tables alone. If it has memtable
// files, because it is open or its process was killed, a second copy has those too, as its writer
// sees it.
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

// copyWithMemTables reports false if the list of tables changed meanwhile. Otherwise the copy is
// what a killed process would have left.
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

package db

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"juno/db/internal/columns"
	"juno/vfs"
)

// The files of badger's that hold what is durable: tables that never change, and the list of those
// that count.
const (
	tableSuffix  = ".sst"
	manifestName = "MANIFEST"
)

// copiesMax bounds how often CopyTables begins again. A busy ledger writes a table every second or
// so, and copying takes less than that unless the state is very large.
const copiesMax = 5

// CopyTables copies a store that may be open elsewhere to a directory that is not there yet, and
// writes nothing to the first. What is only in the memory of the process that has it open is left
// out: the copy is the state as it was some seconds ago, and Open and Replay bring it forward. A
// store that is not there, or changes faster than it can be copied, gives an error; then the state
// has to be computed.
func CopyTables(from, to string) error {
	if err := copyStore(from, to); err != nil {
		return err
	}
	// Column blocks that are missing or cut short are made again from the log.
	names, _ := vfs.OS{}.List(from)
	for _, name := range columns.Files(names) {
		if copyFile(filepath.Join(from, name), filepath.Join(to, name)) != nil {
			_ = os.Remove(filepath.Join(to, name))
		}
	}
	return nil
}

// copyStore copies the tables of a store that may be open elsewhere to a new directory.
func copyStore(from, to string) error {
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

// copyTables copies the list first: the tables that it names are complete, and one that has been
// merged into others since is missed afterwards.
func copyTables(from, to string) (list []byte, err error) {
	if err := checkFiles(from); err != nil {
		return nil, err
	}
	if list, err = os.ReadFile(filepath.Join(from, manifestName)); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(to, manifestName), list, 0o600); err != nil {
		return nil, err
	}
	err = copyFile(filepath.Join(from, auditName), filepath.Join(to, auditName))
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
		if err := copyFile(filepath.Join(from, n.Name()), filepath.Join(to, n.Name())); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// sameList reports whether the list of tables is still the one that was copied.
func sameList(from string, list []byte) (bool, error) {
	now, err := os.ReadFile(filepath.Join(from, manifestName))
	return bytes.Equal(now, list), err
}

// copyFile copies a file; where the file system can share the blocks it does.
func copyFile(from, to string) error {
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

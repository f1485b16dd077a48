package bookroot

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"juno"
	"juno/internal/sys/vfs"
)

// namesFolder is a folder in the root. It has a file for each ledger that has a name. The file is
// named by the ledger's hash, and contains the name of the book.
const namesFolder = ".served"

// Names gives each ledger of a root one permanent name. A copy such as north.old, or a link, has
// the tokens and the keys of north. Serving it would fork the ledger, even while north is away for
// a restore.
type Names struct {
	root string

	mu       sync.Mutex
	unstored map[juno.ClusterID]string // the names that Claim could not write to namesFolder
}

// NewNames returns the names of a root.
func NewNames(root string) *Names {
	return &Names{root: root, unstored: map[juno.ClusterID]string{}}
}

// Claim gives a name to a ledger, unless the ledger has another name. If the name cannot be stored,
// Claim calls warn, and the name holds until the process ends.
func (n *Names) Claim(id juno.ClusterID, name string, warn func(string)) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	earlier := n.unstored[id]
	if stored, err := os.ReadFile(namePath(n.root, id)); err == nil {
		earlier = string(stored)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if earlier == name {
		return nil
	}
	if earlier != "" {
		return otherNameError(n.root, id, earlier, filepath.Join(n.root, name))
	}
	if err := storeName(n.root, id, name); err != nil {
		n.unstored[id] = name
		warn("after a restart, a copy of this book could be served in its place: " + err.Error())
	}
	return nil
}

// CopyNames copies the stored names from one root to another. It adds the names of the given books
// that have no problem, even if they were never served. A backup begins with it, so that a restore
// can tell which books the backup lacks.
func CopyNames(from string, books []Book, to string) error {
	names, err := readNames(from)
	if err != nil {
		return err
	}
	for _, b := range books {
		if b.Problem == nil {
			names[b.Genesis.ID()] = b.Name
		}
	}
	for id, name := range names {
		if err := storeName(to, id, name); err != nil {
			return err
		}
	}
	return nil
}

// Served returns the file that binds each name of a root to a ledger.
func Served(root string) (map[string]string, error) {
	names, err := readNames(root)
	files := map[string]string{}
	for id, name := range names {
		files[name] = namePath(root, id)
	}
	return files, err
}

// readNames returns the stored name of each ledger.
func readNames(root string) (map[juno.ClusterID]string, error) {
	files, err := os.ReadDir(filepath.Join(root, namesFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	names := map[juno.ClusterID]string{}
	for _, file := range files {
		hash, err := juno.ParseHash(file.Name())
		if err != nil { // a crash can leave a temporary file
			continue
		}
		name, err := os.ReadFile(filepath.Join(root, namesFolder, file.Name()))
		if err != nil {
			return nil, err
		}
		if len(name) > 0 {
			names[juno.ClusterID(hash)] = string(name)
		}
	}
	return names, nil
}

// Mark creates the folder of the stored names. That makes an empty directory a root, so that what
// the superuser creates in it belongs to its owner (package owner).
func Mark(root string) error { return vfs.MkdirAllSync(vfs.OS{}, filepath.Join(root, namesFolder)) }

func storeName(root string, id juno.ClusterID, name string) error {
	if err := Mark(root); err != nil {
		return err
	}
	return vfs.WriteFile(vfs.OS{}, namePath(root, id), []byte(name))
}

func namePath(root string, id juno.ClusterID) string {
	return filepath.Join(root, namesFolder, id.String())
}

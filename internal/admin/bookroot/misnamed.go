package bookroot

import (
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
)

// split returns the directory above a path, and the path's own name. It does not follow links,
// because a book may be a link to another volume.
func split(path string) (root, name string) {
	path = filepath.Clean(path)
	if name = filepath.Base(path); name == "." || name == ".." {
		if absolute, err := filepath.Abs(path); err == nil {
			path = absolute
		}
	}
	return filepath.Dir(path), filepath.Base(path)
}

// IsServed reports whether a directory looks like a book that a gateway serves: it has a ledger and
// a token file, and the directory above has stored its name for that ledger. IsServed does not
// check the tokens, or whether a gateway is running.
func IsServed(path string) bool {
	root, name := split(path)
	b, _ := read(root, name)
	if b.Genesis == nil || b.Closed {
		return false
	}
	names, _ := readNames(root) // a gateway opens no book whose name it cannot read
	return names[b.Genesis.ID()] == name
}

// CheckPlace fails if a ledger's directory is in a root, and contradicts the names stored there.
// For example, south's backup was restored as tenants/north. Any directory outside a root passes.
func CheckPlace(dir *datadir.Directory) error {
	root, name := split(dir.Path)
	return CheckName(root, Book{Name: name, Path: filepath.Join(root, name), Genesis: dir.Genesis})
}

// CheckName fails if a root has stored another name for a book's ledger, or has stored the book's
// name only for unrelated ledgers. The book may be outside the root, as in a backup.
func CheckName(root string, b Book) error {
	names, err := readNames(root)
	if err != nil {
		return err
	}
	id := b.Genesis.ID()
	if name, stored := names[id]; stored && name != b.Name {
		return otherNameError(root, id, name, b.Path)
	}
	// A recovered ledger has a new hash, and may keep the name of its predecessor.
	for g := b.Genesis; g != nil; g = g.Predecessor() {
		if names[g.ID()] == b.Name {
			return nil
		}
	}
	for other, name := range names {
		if name == b.Name {
			return fmt.Errorf("%s has ledger %s, but the book %s had ledger %s: restore the "+
				"backup of that ledger instead; if the name is meant for a new ledger, delete %s",
				b.Path, id.Short(), name, other.Short(), namePath(root, other))
		}
	}
	return nil
}

// otherNameError explains that the directory at path has a ledger for which root has stored another
// name. The remedy depends on whether the directory is a second copy or has the wrong name.
func otherNameError(root string, id juno.ClusterID, name, path string) error {
	right := filepath.Join(filepath.Dir(path), name)
	if dir, err := datadir.Open(right); err == nil && dir.Genesis.ID() == id {
		return fmt.Errorf("the book %s has the same ledger, and a second directory would fork "+
			"it: move %s out of %s. If it came from the wrong backup, restore the right one in "+
			"its place", name, path, filepath.Dir(path))
	}
	rename := "rename it to " + right
	if _, err := os.Lstat(right); err == nil {
		rename = fmt.Sprintf("move %s aside, and %s", right, rename)
	}
	return fmt.Errorf("%s has the ledger of the book %s: if the directory has the wrong name, %s. "+
		"If it is an old copy, move it out of %s. Only if that book is meant to have the new name "+
		"%s, delete %s", path, name, rename, filepath.Dir(path), filepath.Base(path),
		namePath(root, id))
}

//go:build unix

package owner

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// marks are the file names by which a data directory is recognized: one for a ledger, one for a
// ledger that is being created, one for a witness, and two for a root of books.
var marks = []string{"genesis", "UNFINISHED", "heads", ".served", ".master-key"}

// depthMax is how far below a data directory files are created.
const depthMax = 4

// Inherit gives a file or directory that root owns the owner and group of its parent directory. The
// package comment says where it does nothing.
func Inherit(path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	path = filepath.Clean(path)
	return inherit(filepath.Dir(path), []string{filepath.Base(path)})
}

// InheritAll is Inherit for everything in a directory, without what is in its subdirectories.
func InheritAll(dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	return inherit(dir, nil)
}

// InheritInArchive is Inherit for a path that the caller knows to be part of an archive.
func InheritInArchive(path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	return giveAll(filepath.Dir(path), []string{filepath.Base(path)})
}

// inherit changes the owner of the named files in a directory, or of all its files if names is nil.
func inherit(dir string, names []string) error {
	if info, err := os.Stat(dir); err != nil || stat(info).Uid == 0 {
		return err
	}
	inArchive := isLedgerFolder(dir) || slices.ContainsFunc(names, isLedgerFolder) ||
		isNamesFolder(dir)
	if !inArchive && !inDataDirectory(dir) {
		return nil
	}
	return giveAll(dir, names)
}

// giveAll is inherit for any directory.
func giveAll(dir string, names []string) error {
	// The owner can rename things meanwhile, so everything is relative to one open directory.
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	parent, err := root.Stat(".")
	if err != nil {
		return err
	}
	if names == nil {
		entries, err := fs.ReadDir(root.FS(), ".")
		if err != nil {
			return err
		}
		for _, e := range entries {
			names = append(names, e.Name())
		}
	}
	for _, name := range names {
		if err := give(root, name, stat(parent)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("give %s to the owner of %s: %w", name, dir, err)
		}
	}
	return nil
}

// give changes the owner of one file. It never follows a symbolic or hard link, which could lead to
// any of root's files.
func give(root *os.Root, name string, to *syscall.Stat_t) error {
	named, err := root.Lstat(name)
	if err != nil || stat(named).Uid != 0 {
		return err
	}
	if !named.IsDir() && (!named.Mode().IsRegular() || stat(named).Nlink != 1) {
		return nil
	}
	f, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	if opened, err := f.Stat(); err != nil || !os.SameFile(named, opened) {
		return err
	}
	err = f.Chown(int(to.Uid), int(to.Gid))
	if errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.EINVAL) {
		return nil // root in a container may lack the capability, or the user
	}
	return err
}

// isLedgerFolder reports whether a path ends in the hash of a ledger, as an archive's folders do.
func isLedgerFolder(path string) bool {
	const hashDigits = 64
	name := filepath.Base(path)
	return len(name) == hashDigits && strings.Trim(name, "0123456789abcdef") == ""
}

// isNamesFolder reports whether dir is the folder in which an archive names its books.
func isNamesFolder(dir string) bool {
	if filepath.Base(dir) != "books" {
		return false
	}
	beside, _ := os.ReadDir(filepath.Dir(dir)) // what cannot be read is no archive
	return slices.ContainsFunc(beside, func(e fs.DirEntry) bool { return isLedgerFolder(e.Name()) })
}

// inDataDirectory reports whether dir or a near ancestor has one of the files in marks.
func inDataDirectory(dir string) bool {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return false
	}
	for range depthMax {
		for _, mark := range marks {
			if _, err := os.Lstat(filepath.Join(dir, mark)); err == nil {
				return true
			}
		}
		dir = filepath.Dir(dir)
	}
	return false
}

func stat(info fs.FileInfo) *syscall.Stat_t { return info.Sys().(*syscall.Stat_t) }

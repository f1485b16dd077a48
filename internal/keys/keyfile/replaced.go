package keyfile

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// replacedSuffix ends the name of a key that another one has replaced. Such a key is kept because
// it is valid again in a ledger that is recovered or restored from before the change.
const replacedSuffix = ".old"

// ReplacedPath returns where a key is kept once another one has taken its place at path.
func ReplacedPath(path string, key juno.PublicKey) string {
	return path + "." + key.ID().String() + replacedSuffix
}

// original is the inverse of ReplacedPath. Any other path is returned unchanged.
func original(path string) string {
	rest, ok := strings.CutSuffix(path, replacedSuffix)
	ext := filepath.Ext(rest)
	if _, err := juno.ParseKeyID(strings.TrimPrefix(ext, ".")); !ok || err != nil {
		return path
	}
	return strings.TrimSuffix(rest, ext)
}

// Keep copies the key at path to its [ReplacedPath] before the key successor takes its place.
// It does nothing if path holds successor already, or if the file is missing or damaged.
func Keep(fsys vfs.FS, path string, successor juno.PublicKey) error {
	f, err := Load(fsys, path)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, ErrDamaged):
		return nil
	case err == nil && f.Public != successor:
		err = f.Save(fsys, ReplacedPath(path, f.Public))
	}
	if err != nil {
		return fmt.Errorf("keep the replaced key: %w", err)
	}
	return nil
}

// Replaced returns the readable keys that were at path before the present one.
func Replaced(fsys vfs.FS, path string) (all []*File) {
	folder, base := filepath.Dir(path), filepath.Base(path)
	names, _ := fsys.List(folder) // reading the present key reports a missing folder
	for _, name := range names {
		if name == base || original(name) != base {
			continue
		}
		if f, err := Load(fsys, filepath.Join(folder, name)); err == nil {
			all = append(all, f)
		}
	}
	return all
}

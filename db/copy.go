package db

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/store"
	"juno/internal/sys/vfs"
)

// CopyTables copies a store, which may be open in another process, to a directory that does not
// exist yet. It writes nothing to the source. The copy lacks what that process has only in memory,
// so it may be an earlier state, and Open and Replay bring it up to date.
//
// CopyTables returns an error if the store does not exist, or changes faster than it can be copied.
// The caller must then rebuild the state from the log.
func CopyTables(from, to string) error {
	if err := store.Copy(from, to); err != nil {
		return err
	}
	// Errors are ignored here, because missing or truncated column blocks are rebuilt from the log.
	names, _ := vfs.OS{}.List(from)
	for _, name := range columns.Files(names) {
		if store.CopyFile(filepath.Join(from, name), filepath.Join(to, name)) != nil {
			_ = os.Remove(filepath.Join(to, name))
		}
	}
	return nil
}

// CopyState is like CopyTables, but makes a durable copy that has the newest sync point, as a
// killed process would have left it. A shortened log may not continue an earlier one.
func CopyState(from, to string) error {
	if err := store.CopyWhole(from, to); err != nil {
		return err
	}
	names, err := vfs.OS{}.List(from)
	if err != nil {
		return err
	}
	for _, name := range columns.Files(names) {
		err := store.CopyFile(filepath.Join(from, name), filepath.Join(to, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return store.SyncCopy(to)
}

// CheckState opens a store that CopyState has made, checks all of it, and returns the first entry
// after which its state can be read. It executes no entry, and reads no certificates of o.Log. It
// fails like Open and Check.
func CheckState(ctx context.Context, o Options) (first juno.Index, err error) {
	o.CacheBytes, o.noColumns = compareCacheBytes, true
	l, err := Open(o)
	if err != nil {
		return 0, err
	}
	defer func() { err = cmp.Or(err, l.Close()) }()
	first, _ = l.Held()
	return first, l.Check(ctx)
}

// Package objects stores files by name where other programs and other organisations can read them:
// in a directory, or in an S3 bucket. Archives and datasets use it.
//
//	store, err := objects.Open("s3://books/2026", vfs.OS{})
//	out, err := store.Create(ctx, "transfers/000000000001.parquet")
//	… out.Write …
//	err = out.Commit()
//
// A [Store] is one such directory or bucket prefix. This file has the interfaces, and directory.go
// and bucket.go have the two implementations. A [Folder] is for files whose names several machines
// compete for. exists.go decides whether a bucket lacks a file, and probe.go whether it is fit for
// such a competition.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Guarantees
//
// Writes are atomic: a reader sees the old file or the new one, never a part. When Commit has
// succeeded, the file is durable. A [Reader] shows one version of its file, so that a hash and the
// contents that are read later are from the same bytes.
//
// # What it does not do
//
// In a bucket, Create does not exclude another process that writes the same name; the last one
// wins. CreateNew excludes it only if the server implements conditional writes. A directory lets
// one process create files at a time, and the others get a vfs.LockedError; Remove takes no lock.
// Within that process, the caller must not have two unfinished Writers for the same name, because
// they would use the same temporary name.
package objects

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"juno/internal/sys/vfs"
)

// Store has files under names such as "transfers/000000000001.parquet". Names use slashes on every
// system.
type Store interface {
	// Create begins a file. When it is committed, it replaces any file with that name.
	Create(ctx context.Context, name string) (Writer, error)
	// CreateNew is like Create, but Commit fails with fs.ErrExist if the name exists.
	CreateNew(ctx context.Context, name string) (Writer, error)
	// Open opens a file, or returns fs.ErrNotExist. A file that is longer than bytesMax is an
	// error.
	Open(ctx context.Context, name string, bytesMax int64) (Reader, error)
	// Remove removes a file. A missing file is no error.
	Remove(ctx context.Context, name string) error
	// List returns the names of all files, sorted.
	List(ctx context.Context) ([]string, error)
	// String returns the address of the store.
	String() string
}

// Writer takes the bytes of a file. Commit or Abort ends it; Abort does nothing after Commit.
type Writer interface {
	io.Writer
	// Commit makes the file durable under its name.
	Commit() error
	// Abort leaves the name as it was.
	Abort()
}

// Reader reads one version of a file.
type Reader interface {
	io.ReaderAt
	io.Closer
	// Size returns how many bytes there are.
	Size() (int64, error)
}

// ReadFile returns the contents of a file. Its errors are like Store.Open's.
func ReadFile(ctx context.Context, s Store, name string, bytesMax int64) ([]byte, error) {
	r, err := s.Open(ctx, name, bytesMax)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	size, err := r.Size()
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.NewSectionReader(r, 0, size))
}

// WriteFile creates or replaces a file with the contents data.
func WriteFile(ctx context.Context, s Store, name string, data []byte) error {
	w, err := s.Create(ctx, name)
	if err != nil {
		return err
	}
	defer w.Abort()
	if _, err := w.Write(data); err != nil {
		return err
	}
	return w.Commit()
}

// bucketScheme begins the address of a bucket.
const bucketScheme = "s3://"

// Open returns the store at an address: "s3://BUCKET/PREFIX", or the path of a directory in fsys.
// The directory is created when the first file is written.
func Open(address string, fsys vfs.FS) (Store, error) {
	if rest, ok := strings.CutPrefix(address, bucketScheme); ok {
		return openBucket(rest)
	}
	if scheme, _, ok := strings.Cut(address, "://"); ok {
		return nil, fmt.Errorf("address %.80q: %s is not known; want s3://BUCKET/PREFIX or a "+
			"directory", address, scheme)
	}
	return &directory{fsys: fsys, path: address, lock: &dirLock{}}, nil
}

func checkSize(name string, size, bytesMax int64) error {
	if size > bytesMax {
		return sizeError{fmt.Errorf("%s has %d bytes: want at most %d", name, size, bytesMax)}
	}
	return nil
}

// sizeError is the error for a file that is longer than its reader allows.
type sizeError struct{ error }

// TooLong lets a verifier tell a wrong file from one that could not be read.
func (sizeError) TooLong() {}

// checkName refuses names that would lead out of a store.
func checkName(name string) error {
	if !fs.ValidPath(name) || name == "." || strings.Contains(name, "\\") {
		return fmt.Errorf("file %.80q: %w: want a path without .., with slashes", name,
			fs.ErrInvalid)
	}
	return nil
}

// Package objects keeps files by name where other programs and other organisations can read them:
// in a directory, or in a bucket that speaks S3.
//
//	store, err := objects.Open("s3://books/2026", vfs.OS{})
//	out, err := store.Create(ctx, "transfers/000000000001.parquet")
//	… out.Write …
//	err = out.Commit()
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Guarantees
//
// A name has a whole file or none: readers see the file before or the one after, never a part. When
// Commit has returned, the file is durable. What is read is the file as a whole, so that its hash
// and its content are of the same bytes.
//
// # What it does not do
//
// In a bucket two processes that write the same name are not kept apart; the last one wins. A
// directory lets one process write at a time; the others get a vfs.LockedError.
package objects

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"juno/vfs"
)

// Store has files under names such as "transfers/000000000001.parquet", with slashes everywhere.
type Store interface {
	// Create begins a file. It takes the place of one that has the name when it is committed.
	Create(ctx context.Context, name string) (Writer, error)
	// CreateNew is Create for a file that must not be there yet: then Commit fails with
	// fs.ErrExist.
	CreateNew(ctx context.Context, name string) (Writer, error)
	// Open returns a file, or fs.ErrNotExist. One that is longer than bytesMax is an error.
	Open(ctx context.Context, name string, bytesMax int64) (Reader, error)
	// Remove removes a file; nil if there is none.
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

// Reader has the bytes of one file.
type Reader interface {
	io.ReaderAt
	io.Closer
	// Size returns how many bytes there are.
	Size() (int64, error)
}

// ReadFile returns the bytes of a file, as Store.Open gives them.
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

// WriteFile makes a file hold exactly data. It takes the place of one that has the name.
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

// Open returns the store at an address: "s3://BUCKET/PREFIX", or the path of a directory, which is
// made when the first file is. fsys has the directories, and the copies of files that come from a
// bucket.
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

// sizeError is a file that is longer than its reader allows.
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

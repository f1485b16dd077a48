package archivefile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"

	"juno/internal/archive/objects"
)

// Mark creates a marker of which only the name counts, unless it exists. content is printed into it
// as a line of text.
func Mark(ctx context.Context, at objects.Store, name string, content any) error {
	return Put(ctx, at, name, fmt.Appendln(nil, content))
}

// Put creates a small object, unless it exists.
func Put(ctx context.Context, at objects.Store, name string, content []byte) error {
	file, err := at.CreateNew(ctx, name)
	if err != nil {
		return err
	}
	defer file.Abort()
	if _, err := file.Write(content); err != nil {
		return err
	}
	if err := file.Commit(); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// PutOnce is Put for an archive that can have a tail. It takes no lock on a folder, so any number
// of books and processes can call it at once, and only one of them creates the object.
func PutOnce(ctx context.Context, at objects.Store, name string, content []byte) error {
	folder := objects.FolderOf(unwrap(at), path.Dir(name))
	if err := folder.CreateOnce(ctx, path.Base(name), content); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

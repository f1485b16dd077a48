package objects

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/minio/minio-go/v7"

	"juno/internal/archive/storefault"
	"juno/internal/sys/vfs"
)

// Folder is a folder of a Store in which processes on several machines compete for names. It takes
// no lock, and its names have no slashes. It is safe for concurrent use.
type Folder interface {
	// Make creates the folder. No other method does, so that they fail in an empty mount point.
	Make() error
	// CreateOnce stores a file durably, or returns fs.ErrExist. Of several calls for one name, at
	// most one creates the file. After any other error the file may exist, or may still appear.
	CreateOnce(ctx context.Context, name string, data []byte) error
	// Read returns a file that is durable, or fs.ErrNotExist.
	Read(ctx context.Context, name string, bytesMax int64) ([]byte, error)
	// Names returns the sorted names that sort after the name after.
	Names(ctx context.Context, after string) ([]string, error)
	// Remove removes a file. A missing file is no error.
	Remove(ctx context.Context, name string) error
	// String returns the address of the folder.
	String() string
}

var (
	// ErrNoFolder means that the directory of a Folder does not exist. It is no fs.ErrNotExist,
	// because the files may only be out of reach. A bucket has no directories, and never returns
	// it.
	ErrNoFolder = errors.New("the folder does not exist")
	// ErrUnconditional means that a store cannot refuse the second creation of a name.
	ErrUnconditional = errors.New("the store cannot refuse to create a file that exists")
)

// FolderOf returns a folder of a store. It can create files only if the store comes from Open.
func FolderOf(s Store, name string) Folder {
	if d, ok := s.(*directory); ok {
		return linkFolder{prefixFolder{store: s, name: name}, d}
	}
	return prefixFolder{store: s, name: name}
}

// CheckMounted returns ErrNoFolder if the directory of a folder is missing. It sends no request to
// a bucket.
func CheckMounted(folder Folder) error {
	if f, ok := folder.(linkFolder); ok {
		if err := f.explain(fs.ErrNotExist); errors.Is(err, ErrNoFolder) {
			return err
		}
	}
	return nil
}

// prefixFolder is a Folder that exists only as the beginning of names, as in a bucket.
type prefixFolder struct {
	store Store
	name  string
	// timeout is the argument of WithTimeout, or 0.
	timeout time.Duration
}

// String implements Folder.
func (f prefixFolder) String() string { return f.store.String() + "/" + f.name }

// Make implements Folder.
func (prefixFolder) Make() error { return nil }

// CreateOnce implements Folder. Unlike Store.CreateNew, it never falls back to looking first.
func (f prefixFolder) CreateOnce(ctx context.Context, name string, data []byte) error {
	b, ok := f.store.(*bucket)
	if !ok {
		return fmt.Errorf("%s: %w", f, ErrUnconditional)
	}
	tries := 0
	return f.withTimeout(ctx, len(data), func(ctx context.Context) error {
		return b.retry(ctx, func() (again bool, _ error) {
			o := minio.PutObjectOptions{DisableMultipart: true}
			o.SetMatchETagExcept("*")
			err := b.put(ctx, path.Join(f.name, name), bytes.NewReader(data), int64(len(data)), o)
			tries++
			return isConflict(err) && tries < triesMax, explainCondition(err)
		})
	})
}

// explainCondition wraps the error of a conditional upload with ErrUnconditional, if the store does
// not implement the condition.
func explainCondition(err error) error {
	if isNotImplemented(err) {
		return fmt.Errorf("%w: %w", ErrUnconditional, err)
	}
	return err
}

func isNotImplemented(err error) bool {
	r, _ := errors.AsType[minio.ErrorResponse](err)
	return r.StatusCode == http.StatusNotImplemented || r.Code == "NotImplemented"
}

// isConflict reports whether another conditional write of the same object was in progress.
func isConflict(err error) bool {
	r, _ := errors.AsType[minio.ErrorResponse](err)
	return r.StatusCode == http.StatusConflict
}

// Read implements Folder.
func (f prefixFolder) Read(ctx context.Context, name string, bytesMax int64) ([]byte, error) {
	var data []byte
	err := f.withTimeout(ctx, 0, func(ctx context.Context) (err error) {
		data, err = ReadFile(ctx, f.store, path.Join(f.name, name), bytesMax)
		return err
	})
	return data, err
}

// Names implements Folder.
func (f prefixFolder) Names(ctx context.Context, after string) (names []string, err error) {
	prefix := f.name + "/"
	var all []string
	if s, ok := f.store.(interface {
		ListAfter(ctx context.Context, folder, after string) ([]string, error)
	}); ok {
		err = f.withTimeout(ctx, 0, func(ctx context.Context) (err error) {
			all, err = s.ListAfter(ctx, f.name, prefix+after)
			return err
		})
	} else {
		all, err = f.store.List(ctx)
	}
	for _, name := range all {
		if name, inside := strings.CutPrefix(name, prefix); inside && name > after {
			names = append(names, name)
		}
	}
	return names, err
}

// Remove implements Folder.
func (f prefixFolder) Remove(ctx context.Context, name string) error {
	return f.withTimeout(ctx, 0, func(ctx context.Context) error {
		return f.store.Remove(ctx, path.Join(f.name, name))
	})
}

// linkFolder is a Folder in a file system. A lock may not span machines, and a rename replaces a
// file. So it creates a name with a hard link, which fails atomically if the name exists.
type linkFolder struct {
	prefixFolder
	dir *directory
}

func (f linkFolder) path() string { return filepath.Join(f.dir.path, filepath.FromSlash(f.name)) }

// explain tells a missing file from a missing folder.
func (f linkFolder) explain(err error) error {
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if _, errFolder := f.dir.fsys.Stat(f.path()); errFolder != nil {
		return fmt.Errorf("%s: %w", f, ErrNoFolder)
	}
	return err
}

// Make implements Folder.
func (f linkFolder) Make() error {
	if err := vfs.MkdirAllSync(f.dir.fsys, f.path()); err != nil {
		return err
	}
	return f.dir.inherit(f.name)
}

// CreateOnce implements Folder.
func (f linkFolder) CreateOnce(_ context.Context, name string, data []byte) error {
	final, err := f.dir.file("create", path.Join(f.name, name))
	if err != nil {
		return err
	}
	temporary := filepath.Join(f.path(), partPrefix+name+"."+rand.Text()+partSuffix)
	file, err := f.dir.fsys.Create(temporary)
	if err != nil {
		return f.explain(err)
	}
	if _, err = file.Write(data); err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err == nil {
		err = os.Link(temporary, final)
	}
	_ = f.dir.fsys.Remove(temporary) // no listing shows it
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, fs.ErrPermission) {
		// The temporary file could be created, so the file system refuses hard links as such.
		return fmt.Errorf("%w: %w", ErrUnconditional, err)
	} else if err != nil {
		return f.explain(err)
	}
	// The file stays even if the sync fails, because another process may have read it already.
	return f.explain(f.dir.fsys.SyncDir(f.path()))
}

// Read implements Folder. The creator of the file may not have synced its name yet.
func (f linkFolder) Read(ctx context.Context, name string, bytesMax int64) ([]byte, error) {
	// A file is missing only if its folder exists before the read, as well as after it. Otherwise
	// a volume that is mounted in between would seem to lack the claim of another primary.
	missing := f.explain(fs.ErrNotExist)
	data, err := f.prefixFolder.Read(ctx, name, bytesMax)
	if errors.Is(err, fs.ErrNotExist) && errors.Is(missing, ErrNoFolder) {
		return nil, missing
	} else if err != nil {
		return nil, f.explain(err)
	}
	if err := f.dir.fsys.SyncDir(f.path()); err != nil && !isReadOnlyMedium(err) {
		return nil, f.explain(err)
	}
	return data, nil
}

// isReadOnlyMedium reports whether a sync has failed because the file system cannot be written.
func isReadOnlyMedium(err error) bool {
	return errors.Is(err, syscall.EROFS) || errors.Is(err, syscall.EINVAL)
}

// Names implements Folder.
func (f linkFolder) Names(_ context.Context, after string) ([]string, error) {
	if err := storefault.Before(f.dir.path, "list", path.Join(f.name, after)); err != nil {
		return nil, err
	}
	names, err := f.dir.fsys.List(f.path())
	return slices.DeleteFunc(names, func(name string) bool {
		return name <= after || strings.HasPrefix(name, partPrefix)
	}), f.explain(err)
}

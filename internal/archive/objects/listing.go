package objects

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"

	"juno/internal/archive/storefault"
	"juno/internal/sys/vfs"
)

// List implements Store.
func (b *bucket) List(ctx context.Context) ([]string, error) { return b.ListAfter(ctx, "", "") }

// List implements Store.
func (d *directory) List(ctx context.Context) ([]string, error) { return d.ListAfter(ctx, "", "") }

// ListAfter returns the sorted names of the files below a folder that sort after the name after. It
// is not part of Store, so callers look for it with a type assertion.
func (b *bucket) ListAfter(ctx context.Context, folder, after string) ([]string, error) {
	return collect(ctx, b.Scan, folder, after)
}

// ListAfter is like bucket.ListAfter.
func (d *directory) ListAfter(ctx context.Context, folder, after string) ([]string, error) {
	return collect(ctx, d.Scan, folder, after)
}

type scanFunc func(ctx context.Context, folder, after string, visit func(string) bool) error

func collect(ctx context.Context, scan scanFunc, folder, after string) (all []string, err error) {
	if err := checkName(folder); err != nil && folder != "" {
		return nil, err
	}
	err = scan(ctx, folder, after, func(name string) bool {
		all = append(all, name)
		return true
	})
	if err != nil {
		return nil, err
	}
	slices.Sort(all)
	return all, nil
}

// Scan calls visit for the names that ListAfter would return. It requests no further page once
// visit returns false.
func (b *bucket) Scan(ctx context.Context, folder, after string, visit func(string) bool) error {
	// root is the part of an object's key that precedes its name in the store: the prefix and a
	// slash, or nothing.
	root := strings.TrimPrefix(b.prefix+"/", "/")
	o := minio.ListObjectsOptions{Prefix: root, Recursive: true}
	if folder != "" {
		root = strings.TrimSuffix(path.Join(b.prefix, folder), folder)
		o.Prefix = root + folder + "/"
	}
	if after != "" {
		o.StartAfter = root + after
	}
	for object := range b.client.ListObjectsIter(ctx, b.name, o) {
		if object.Err != nil {
			return b.explain(folder, object.Err)
		}
		if !visit(strings.TrimPrefix(object.Key, root)) {
			return nil
		}
	}
	return ctx.Err()
}

// Scan is like bucket.Scan.
func (d *directory) Scan(ctx context.Context, folder, after string, visit func(string) bool) error {
	if err := storefault.Before(d.path, "list", after); err != nil {
		return err
	}
	err := d.walk(ctx, folder, after, visit)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.SkipAll) {
		return ctx.Err()
	}
	return err
}

// walk calls visit for the files below dir whose names sort after the name after, except partial
// files. It returns fs.SkipAll if visit has returned false.
func (d *directory) walk(ctx context.Context, dir, after string, visit func(string) bool) error {
	names, err := d.namesAfter(ctx, dir, after)
	for _, name := range names {
		temporary := strings.HasPrefix(name, partPrefix) && strings.HasSuffix(name, partSuffix)
		name = path.Join(dir, name)
		info, err := d.fsys.Stat(filepath.Join(d.path, filepath.FromSlash(name)))
		if err == nil && info.IsDir {
			err = d.walk(ctx, name, after, visit)
		} else if err == nil && !temporary && name > after && !visit(name) {
			return fs.SkipAll
		}
		if err = cmp.Or(ctx.Err(), err); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return err
}

// namesAfter returns the sorted names in a folder that walk must look at. It leaves out a name if
// that name, and every path below it, sorts before the argument after. A file system lists in no
// order, so it reads all names, but keeps and sorts only these.
func (d *directory) namesAfter(ctx context.Context, dir, after string) (all []string, err error) {
	// first is the argument after, relative to dir. It is empty if after is not below dir.
	first := ""
	if rest, inside := strings.CutPrefix(after, dir+"/"); inside {
		first = rest
	} else if dir == "" {
		first = after
	}
	// earlier reports whether a name, and every path below it, sorts before first. If first begins
	// with the name, the next byte decides: all of "a/…" sorts before "a0", but not before "a/b" or
	// "a-b".
	earlier := func(name string) bool {
		rest, leads := strings.CutPrefix(first, name)
		return name < first && (!leads || rest[0] > '/')
	}
	folder := filepath.Join(d.path, filepath.FromSlash(dir))
	if _, isOS := d.fsys.(vfs.OS); !isOS {
		all, err = d.fsys.List(folder)
		return slices.Sorted(slices.Values(slices.DeleteFunc(all, earlier))), err
	}
	// With the separator, opening a named pipe fails instead of blocking.
	f, err := os.Open(folder + string(filepath.Separator))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	for ctx.Err() == nil {
		const batchNames = 4096
		names, err := f.Readdirnames(batchNames)
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		all = append(all, slices.DeleteFunc(names, earlier)...)
	}
	slices.Sort(all)
	return all, ctx.Err()
}

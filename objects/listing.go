package objects

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
)

// List implements Store.
func (b *bucket) List(ctx context.Context) ([]string, error) { return b.ListAfter(ctx, "", "") }

// List implements Store.
func (d *directory) List(ctx context.Context) ([]string, error) { return d.ListAfter(ctx, "", "") }

// ListAfter returns the sorted names of the files below a folder that sort after a name. It is not
// part of Store: callers test for it.
func (b *bucket) ListAfter(ctx context.Context, folder, after string) ([]string, error) {
	return collect(ctx, b.Scan, folder, after)
}

// ListAfter is that of a bucket.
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

// Scan is ListAfter that requests no further page once visit returns false.
func (b *bucket) Scan(ctx context.Context, folder, after string, visit func(string) bool) error {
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

// Scan is that of a bucket.
func (d *directory) Scan(ctx context.Context, folder, after string, visit func(string) bool) error {
	err := d.walk(ctx, folder, after, visit)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.SkipAll) {
		return ctx.Err()
	}
	return err
}

func (d *directory) walk(ctx context.Context, dir, after string, visit func(string) bool) error {
	names, err := d.fsys.List(filepath.Join(d.path, filepath.FromSlash(dir)))
	slices.Sort(names)
	for _, name := range names {
		temporary := strings.HasPrefix(name, partPrefix) && strings.HasSuffix(name, partSuffix)
		name = path.Join(dir, name)
		if below := name + "/"; below < after && !strings.HasPrefix(after, below) {
			continue // everything below it sorts before after, too
		}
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

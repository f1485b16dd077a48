package objects

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
)

// ListAfter returns the sorted names of the files below a folder that sort after a name. It is not
// part of Store: callers test for it.
func (b *bucket) ListAfter(ctx context.Context, folder, after string) (all []string, err error) {
	if err := checkName(folder); err != nil {
		return nil, err
	}
	prefix := path.Join(b.prefix, folder) + "/"
	root := strings.TrimSuffix(prefix, folder+"/")
	for o := range b.client.ListObjects(ctx, b.name, minio.ListObjectsOptions{
		Prefix: prefix, StartAfter: root + after, Recursive: true,
	}) {
		if o.Err != nil {
			return nil, b.explain(folder, o.Err)
		}
		all = append(all, strings.TrimPrefix(o.Key, root))
	}
	slices.Sort(all)
	return all, ctx.Err()
}

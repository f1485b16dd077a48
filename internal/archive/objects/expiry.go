package objects

import (
	"context"
	"path"

	"github.com/minio/minio-go/v7"
)

// ExpiryRule reports whether a lifecycle rule of a bucket will delete a file of a folder, and
// returns the id of that rule. It reports false if the server does not say so, or does not answer.
func ExpiryRule(ctx context.Context, folder Folder, name string) (id string, expires bool) {
	f, _ := folder.(prefixFolder)
	b, isBucket := f.store.(*bucket)
	if !isBucket {
		return "", false
	}
	key := path.Join(b.prefix, f.name, name)
	var info minio.ObjectInfo
	err := f.withTimeout(ctx, 0, func(ctx context.Context) (err error) {
		info, err = b.client.StatObject(ctx, b.name, key, minio.StatObjectOptions{})
		return err
	})
	return info.ExpirationRuleID, err == nil && !info.Expiration.IsZero()
}

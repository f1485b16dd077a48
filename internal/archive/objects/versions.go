package objects

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/minio/minio-go/v7"
)

// ErrVersionsUnlisted means that a bucket keeps versions, and refuses to list them.
var ErrVersionsUnlisted = errors.New("the bucket has versions, which cannot be listed")

// Altered is a file of a bucket with versions that no longer shows what was first stored under its
// name. Object lock prevents neither a delete marker nor a newer version.
type Altered struct {
	// Name is the file's name in its folder.
	Name string
	// Hidden says that a delete marker hides the file. Otherwise other bytes have replaced it.
	Hidden bool

	bucket, key string
	// newest and first are the ids of the newest version or marker, and of the oldest version.
	newest, first string
}

// String says what has happened to the file, and names the command that undoes it.
func (a Altered) String() string {
	address := bucketScheme + path.Join(a.bucket, a.key)
	object := fmt.Sprintf("--bucket %s --key %s", a.bucket, quoted(a.key))
	if a.Hidden {
		return fmt.Sprintf("a delete marker hides %s; bring the file back with: aws s3api "+
			"delete-object %s --version-id=%s", address, object, quoted(a.newest))
	}
	return fmt.Sprintf("another version has replaced %s; bring the first one back with: aws s3api "+
		"copy-object %s --copy-source %s", address, object,
		quoted(a.bucket+"/"+a.key+"?versionId="+a.first))
}

// quoted returns a text as one word of a shell.
func quoted(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// MayHaveVersions reports whether a folder is in a bucket from Open.
func MayHaveVersions(folder Folder) bool {
	f, _ := folder.(prefixFolder)
	_, isBucket := f.store.(*bucket)
	return isBucket
}

// ListAltered returns the altered files below a folder whose names sort after the name after. It
// finds none in a file system, or in a bucket without versions. It takes one request for every
// 1,000 versions.
func ListAltered(ctx context.Context, folder Folder, after string) (all []Altered, err error) {
	if !MayHaveVersions(folder) {
		return nil, nil
	}
	f := folder.(prefixFolder)
	err = f.withTimeout(ctx, 0, func(ctx context.Context) (err error) {
		all, err = f.listAltered(ctx, after)
		return err
	})
	return all, err
}

func (f prefixFolder) listAltered(ctx context.Context, after string) (all []Altered, _ error) {
	b := f.store.(*bucket)
	// A bucket that has never had versions is not listed. If it does not say, its listing decides.
	switch config, err := b.client.GetBucketVersioning(ctx, b.name); {
	case err == nil && config.Status == "":
		return nil, nil
	case isUnanswered(err):
		return nil, b.explain(f.name, err)
	}
	root := path.Join(b.prefix, f.name) + "/"
	o := minio.ListObjectsOptions{Prefix: root, Recursive: true, WithVersions: true}
	if after != "" {
		o.StartAfter = root + after
	}
	// A listing has the versions of each key together, with the newest one first.
	var newest, first minio.ObjectInfo
	addIfAltered := func() {
		if first.Key > root+after && (newest.IsDeleteMarker || !b.sameBytes(ctx, newest, first)) {
			all = append(all, Altered{
				Name: strings.TrimPrefix(first.Key, root), Hidden: newest.IsDeleteMarker,
				bucket: b.name, key: first.Key, newest: newest.VersionID, first: first.VersionID,
			})
		}
	}
	for version := range b.client.ListObjectsIter(ctx, b.name, o) {
		if version.Err != nil {
			return nil, b.explainUnlisted(ctx, f.name, after, version.Err)
		}
		if version.Key != newest.Key {
			addIfAltered()
			newest, first = version, minio.ObjectInfo{}
		}
		if !version.IsDeleteMarker {
			first = version
		}
	}
	addIfAltered()
	return all, ctx.Err()
}

// sameBytes reports whether two versions are known to have the same contents. Their ETags may
// differ all the same, if they were encrypted or uploaded in parts.
func (b *bucket) sameBytes(ctx context.Context, one, other minio.ObjectInfo) bool {
	if one.Size != other.Size || one.ETag == other.ETag {
		return one.Size == other.Size
	}
	sum := b.hashOf(ctx, one)
	return sum != nil && bytes.Equal(sum, b.hashOf(ctx, other))
}

// hashOf downloads a version, and returns its hash, or nil if it cannot be read.
func (b *bucket) hashOf(ctx context.Context, version minio.ObjectInfo) []byte {
	from, _, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.name, version.Key,
		minio.GetObjectOptions{VersionID: version.VersionID})
	if err != nil {
		return nil
	}
	defer from.Close()
	hash := sha256.New()
	if _, err := io.Copy(hash, from); err != nil {
		return nil
	}
	return hash.Sum(nil)
}

// isUnanswered reports whether a request has failed without an answer of the store itself.
func isUnanswered(err error) bool {
	r := minio.ToErrorResponse(err)
	return errors.As(err, new(*url.Error)) || r.Code == codeForeign ||
		r.StatusCode >= http.StatusInternalServerError && !isNotImplemented(err)
}

// explainUnlisted returns the error for a failed listing of versions, or nil if the bucket has
// none. Some servers do not implement versions, and credentials may lack the right to list them.
// Every reader can tell by the headers of a file whether it has a version. The last file is asked,
// because the first ones may be older than the bucket's versioning.
func (b *bucket) explainUnlisted(ctx context.Context, folder, after string, failure error) error {
	if isUnanswered(failure) {
		return b.explain(folder, failure)
	}
	last := ""
	err := b.Scan(ctx, folder, path.Join(folder, after), func(name string) bool {
		last = name
		return true
	})
	if err != nil || last == "" {
		return err
	}
	info, err := b.client.StatObject(ctx, b.name, path.Join(b.prefix, last),
		minio.StatObjectOptions{})
	if err != nil || info.VersionID == "" || info.VersionID == "null" {
		return b.explain(last, err)
	}
	return fmt.Errorf("%s: %w, so files may be hidden: %w; allow these credentials "+
		"s3:ListBucketVersions", b, ErrVersionsUnlisted, failure)
}

package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"path"
	"time"

	"github.com/cenkalti/backoff/v5"
	"github.com/minio/minio-go/v7"
)

// The minio client retries a request that gets no response or a transient error. This file handles
// the remaining cases: a response that breaks off, and the outcomes of conditional writes.

const (
	// triesMax is how many attempts in a row may fail without progress, as in the client.
	triesMax = 10
	// pauseMin is the first pause between two attempts; pauses grow to ten times as much.
	pauseMin = 100 * time.Millisecond
)

// retry calls do, with exponential backoff, as long as it returns an error and again is true, or
// until ctx ends.
func (b *bucket) retry(ctx context.Context, do func() (again bool, err error)) error {
	schedule := backoff.NewExponentialBackOff()
	schedule.InitialInterval, schedule.MaxInterval = b.pause, 10*b.pause
	_, err := backoff.Retry(ctx, func() (none struct{}, err error) {
		again, err := do()
		if !again {
			err = backoff.Permanent(err)
		}
		return none, err
	}, backoff.WithBackOff(schedule), backoff.WithMaxElapsedTime(0))
	return err
}

// putNew uploads an object unless the name is taken. If the server does not implement
// If-None-Match, it looks first and then writes, which leaves a window for another writer.
func (b *bucket) putNew(ctx context.Context, name string, from io.ReaderAt, size int64) error {
	tries := 0
	return b.retry(ctx, func() (bool, error) {
		o := minio.PutObjectOptions{DisableMultipart: true}
		conditional := !b.unconditional.Load()
		if conditional {
			o.SetMatchETagExcept("*")
		} else if found, err := b.exists(ctx, name); found || err != nil {
			return false, b.explain(name, cmp.Or(err, fs.ErrExist))
		}
		err := b.put(ctx, name, io.NewSectionReader(from, 0, size), size, o)
		if conditional && isNotImplemented(err) {
			b.unconditional.Store(true)
			return true, err
		}
		tries++
		return isConflict(err) && tries < triesMax, err
	})
}

// download is the state of one object's transfer into a spool.
type download struct {
	to       *spool
	bytesMax int64
	// size is the number of bytes received so far, and etag is the version of the object that they
	// belong to.
	size int64
	etag string
}

// download copies an object into a spool, and returns the number of bytes. It stops after
// bytesMax+1 bytes, which shows that the object is too long.
func (b *bucket) download(
	ctx context.Context, name string, to *spool, bytesMax int64,
) (int64, error) {
	d := download{to: to, bytesMax: bytesMax}
	tries, furthest := 0, int64(0)
	err := b.retry(ctx, func() (bool, error) {
		again, err := d.resume(ctx, b, name)
		if tries++; d.size > furthest {
			tries, furthest = 0, d.size
		}
		return again && tries < triesMax, err
	})
	return d.size, b.explain(name, b.checkMissing(ctx, name, err))
}

// resume requests the rest of the object. Bytes of two versions are never joined: it starts over if
// the object was replaced, or if the server ignores the range.
func (d *download) resume(ctx context.Context, b *bucket, name string) (again bool, err error) {
	var o minio.GetObjectOptions
	resuming := d.size > 0 && d.etag != ""
	if resuming {
		if err := errors.Join(o.SetRange(d.size, 0), o.SetMatchETag(d.etag)); err != nil {
			return false, err
		}
	}
	from, info, header, err := minio.Core{Client: b.client}.GetObject(ctx, b.name,
		path.Join(b.prefix, name), o)
	// The statuses 412 and 416 in response to a resumed request mean that the object has changed.
	// They are handled below, and any other error is final.
	if err == nil {
		defer from.Close()
	} else if status := minio.ToErrorResponse(err).StatusCode; !resuming ||
		status != http.StatusPreconditionFailed &&
			status != http.StatusRequestedRangeNotSatisfiable {
		return false, err
	}
	// Start over if the object has changed, or if the response does not continue the bytes received
	// so far. Without an ETag, the next attempt asks for the whole object.
	start := int64(0)
	_, _ = fmt.Sscanf(header.Get("Content-Range"), "bytes %d-", &start) // none: the whole object
	if err != nil || start != 0 && (start != d.size || info.ETag != d.etag) {
		d.etag = ""
		return true, errors.New("the object changed while it was read")
	}
	d.size, d.etag = start, info.ETag
	d.to.size = start
	n, err := io.Copy(d.to, io.LimitReader(from, d.bytesMax-start+1))
	d.size += n
	// A broken connection is worth another attempt, but an error of the spool's file, such as a
	// full disk, is not.
	return err != nil && !errors.As(err, new(*fs.PathError)), err
}

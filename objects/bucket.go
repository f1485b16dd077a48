package objects

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"golang.org/x/time/rate"
)

// partBytes is how much of a file is sent in one request, and held in memory for it. Ten thousand
// parts make a file, so this allows 160 GB.
const partBytes = 16 << 20

// bucket is a store behind the protocol of S3.
type bucket struct {
	client       *minio.Client
	name, prefix string
	pace         *rate.Limiter // of what is sent
	credentials  *awsCredentials
	stalls       *stallDetector
	hasPath      bool          // the endpoint has one
	pause        time.Duration // the first between two attempts
	// unconditional is set once the server has said that it does not implement If-None-Match.
	unconditional atomic.Bool
}

// openBucket reads "BUCKET/PREFIX". Endpoint, region and credentials come from the environment and
// the files that the tools of AWS read.
func openBucket(address string) (*bucket, error) {
	name, prefix, _ := strings.Cut(address, "/")
	if prefix = strings.Trim(prefix, "/"); name == "" || prefix != "" && !fs.ValidPath(prefix) {
		return nil, fmt.Errorf("address %.80q: want s3://BUCKET/PREFIX", bucketScheme+address)
	}
	s, err := loadSettings(context.Background())
	if err != nil {
		return nil, fmt.Errorf("AWS settings: %w", err)
	}
	secure := s.endpoint.Scheme == "https"
	base, err := minio.DefaultTransport(secure)
	if err != nil {
		return nil, err
	}
	if roots := s.roots(); secure && roots != nil {
		base.TLSClientConfig.RootCAs = roots
	}
	b := &bucket{
		name: name, prefix: prefix, pace: rate.NewLimiter(rate.Inf, paceBytes), pause: pauseMin,
		credentials: &awsCredentials{source: s.Credentials}, stalls: &stallDetector{base, idleMax},
	}
	var transport http.RoundTripper = &paced{b.stalls, b.pace}
	// Some providers show their endpoint with the bucket appended; it is not named twice.
	if at := strings.Trim(s.endpoint.Path, "/"); at != "" && at != name {
		transport = &prefixed{transport, s.endpoint, b.credentials}
		b.hasPath = true
	}
	b.client, err = minio.New(s.endpoint.Host, &minio.Options{
		Secure: secure, Transport: transport, Region: s.region,
		Creds: credentials.New(b.credentials),
	})
	if err != nil {
		return nil, err
	}
	return b, nil
}

// String implements Store.
func (b *bucket) String() string { return bucketScheme + path.Join(b.name, b.prefix) }

// explain says which object an error is about.
func (b *bucket) explain(name string, err error) error {
	if err == nil {
		return nil
	}
	if r := minio.ToErrorResponse(err); r.StatusCode == http.StatusNotFound &&
		r.Code != minio.NoSuchBucket {
		err = fs.ErrNotExist
	} else if r.StatusCode == http.StatusPreconditionFailed {
		err = fs.ErrExist
	} else if r.Code == "InvalidObjectState" {
		err = coldError{}
	} else if why := b.credentials.whyAnonymous(); why != nil &&
		(r.StatusCode == http.StatusForbidden || r.StatusCode == http.StatusUnauthorized) {
		err = fmt.Errorf("%w (the request was anonymous: no AWS credentials are configured, and "+
			"the machine has no role: %v)", err, why)
	}
	return fmt.Errorf("%s/%s: %w", b, name, err)
}

// coldError is an object in a storage class such as Glacier, which lists it and does not return it.
type coldError struct{}

// Error implements error.
func (coldError) Error() string {
	return "the file is in a cold storage class: restore it (aws s3api restore-object)"
}

// Cold lets a reader tell such a file from a store that has failed.
func (coldError) Cold() {}

// Create implements Store. The object is there when all its parts have been sent.
func (b *bucket) Create(ctx context.Context, name string) (Writer, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	out, in := io.Pipe()
	w := &objectWriter{PipeWriter: in, done: make(chan error, 1)}
	go func() {
		err := b.put(ctx, name, out, -1, minio.PutObjectOptions{PartSize: partBytes})
		_ = out.CloseWithError(err) // so that Write fails, too
		w.done <- err
	}()
	return w, nil
}

func (b *bucket) put(
	ctx context.Context, name string, from io.Reader, size int64, o minio.PutObjectOptions,
) error {
	o.ContentType = "application/octet-stream"
	o.SendContentMd5 = true // buckets with Object Lock require a checksum
	// Signatures of chunks would depend on the request's signature, which prefixed replaces.
	o.DisableContentSha256 = b.hasPath
	_, err := b.client.PutObject(ctx, b.name, path.Join(b.prefix, name), from, size, o)
	return b.explain(name, err)
}

// CreateNew implements Store. Servers compare names for objects that come in one piece, so the
// bytes are kept until they are all there. One piece has at most 5 GB.
func (b *bucket) CreateNew(ctx context.Context, name string) (Writer, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	w := &newObject{}
	w.put = func() error { return b.putNew(ctx, name, &w.spool, w.size) }
	return w, nil
}

// newObject keeps the bytes of an object until Commit.
type newObject struct {
	spool
	put func() error
}

// Commit implements Writer.
func (w *newObject) Commit() error {
	defer w.Abort()
	return w.put()
}

// Abort implements Writer.
func (w *newObject) Abort() { _ = w.Close() }

// Open implements Store.
func (b *bucket) Open(ctx context.Context, name string, bytesMax int64) (Reader, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	r := &spool{}
	size, err := b.download(ctx, name, r, bytesMax)
	if err == nil {
		err = checkSize(name, size, bytesMax)
	}
	if err != nil {
		return nil, errors.Join(err, r.Close())
	}
	return r, nil
}

// Remove implements Store.
func (b *bucket) Remove(ctx context.Context, name string) error {
	if err := checkName(name); err != nil {
		return err
	}
	return b.explain(name, b.client.RemoveObject(ctx, b.name, path.Join(b.prefix, name),
		minio.RemoveObjectOptions{}))
}

// objectWriter hands the bytes of an object to the request that carries them.
type objectWriter struct {
	*io.PipeWriter
	done  chan error // of the request
	ended bool
}

var errAborted = errors.New("the file was not written to its end")

// Commit implements Writer.
func (w *objectWriter) Commit() error {
	w.ended = true
	_ = w.Close() // it never fails
	return <-w.done
}

// Abort implements Writer. The library removes the parts that were sent.
func (w *objectWriter) Abort() {
	if !w.ended {
		w.ended = true
		_ = w.CloseWithError(errAborted)
		<-w.done
	}
}

package objects

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"golang.org/x/time/rate"
)

// partBytes is how much of a file Create sends in one request, and holds in memory for it. S3
// allows ten thousand parts for a file, so this allows 160 GB.
const partBytes = 16 << 20

// bucket is a Store in a bucket of a server that speaks the S3 protocol.
type bucket struct {
	client *minio.Client
	// endpoint and options are what the client was made from.
	endpoint     *url.URL
	options      minio.Options
	name, prefix string
	// pace limits the bytes that are sent each second; see Limit.
	pace        *rate.Limiter
	credentials *awsCredentials
	stalls      *stallDetector
	// hasPath is true if the endpoint's URL has a path other than the bucket's name. The transport
	// prefixed adds that path to each request.
	hasPath bool
	// pause is the first pause between two attempts in retry.
	pause time.Duration
	// unconditional is set once the server has said that it does not implement If-None-Match.
	unconditional atomic.Bool
}

// openBucket opens the store at the address "BUCKET/PREFIX". The endpoint, region and credentials
// come from the environment variables and files that AWS's own tools read.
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
		credentials: &awsCredentials{source: s.Credentials, profile: profileOf(&s.Config)},
		stalls:      &stallDetector{base, idleMax}, endpoint: s.endpoint,
	}
	var transport http.RoundTripper = &paced{b.stalls, b.pace}
	transport = renewing{sourceChecker{transport}, b.credentials}
	// Some providers show their endpoint with the bucket's name as its path. Such a path is
	// ignored, because the client adds the bucket's name itself.
	if at := strings.Trim(s.endpoint.Path, "/"); at != "" && at != name {
		transport = &prefixed{transport, s.endpoint, b.credentials}
		b.hasPath = true
	}
	b.options = minio.Options{
		Secure: secure, Transport: transport, Region: s.region,
		Creds: credentials.New(b.credentials),
	}
	if b.client, err = minio.New(s.endpoint.Host, &b.options); err != nil {
		return nil, err
	}
	return b, nil
}

// String implements Store.
func (b *bucket) String() string { return bucketScheme + path.Join(b.name, b.prefix) }

// explain adds the object's address to an error. It also translates S3's errors for an existing and
// a cold object, and adds a hint if an anonymous request was refused.
func (b *bucket) explain(name string, err error) error {
	if err == nil {
		return nil
	}
	if r := minio.ToErrorResponse(err); r.StatusCode == http.StatusPreconditionFailed {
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

// coldError is the error for an object in a storage class such as Glacier, which is listed but
// cannot be read.
type coldError struct{}

// Error implements error.
func (coldError) Error() string {
	return "the file is in a cold storage class: restore it (aws s3api restore-object)"
}

// Cold lets a reader tell such a file from a store that has failed.
func (coldError) Cold() {}

// IsCold reports whether a read has failed because its file is in a cold storage class.
func IsCold(err error) bool { return errors.As(err, new(interface{ Cold() })) }

// Create implements Store. It uploads in parts while the caller writes. The object appears when
// Commit has sent the last part.
func (b *bucket) Create(ctx context.Context, name string) (Writer, error) {
	if err := checkName(name); err != nil {
		return nil, err
	}
	out, in := io.Pipe()
	w := &objectWriter{PipeWriter: in, done: make(chan error, 1)}
	go func() {
		err := b.put(ctx, name, out, -1, minio.PutObjectOptions{PartSize: partBytes})
		// If the upload has failed, Write must fail too instead of blocking.
		_ = out.CloseWithError(err)
		w.done <- err
	}()
	return w, nil
}

// put uploads an object of size bytes, or of an unknown size if that is -1.
func (b *bucket) put(
	ctx context.Context, name string, from io.Reader, size int64, o minio.PutObjectOptions,
) error {
	o.ContentType = "application/octet-stream"
	o.SendContentMd5 = true // buckets with Object Lock require a checksum
	// The client would sign each chunk of the body, starting from the request's signature. The
	// transport prefixed replaces that signature, so chunks are not signed if it is in use.
	o.DisableContentSha256 = b.hasPath
	_, err := b.client.PutObject(ctx, b.name, path.Join(b.prefix, name), from, size, o)
	return b.explain(name, err)
}

// CreateNew implements Store. Servers support conditional writes for objects that are uploaded in
// one request, so the bytes are spooled until Commit. Such an object has at most 5 GB.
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

// Open implements Store. It downloads the whole object, so that all reads see the same version.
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
	key := path.Join(b.prefix, name)
	err := b.client.RemoveObject(ctx, b.name, key, minio.RemoveObjectOptions{})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
		return nil
	}
	return b.explain(name, err)
}

// objectWriter pipes the bytes of an object to the goroutine that uploads them.
type objectWriter struct {
	*io.PipeWriter
	// done receives the result of the upload.
	done  chan error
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

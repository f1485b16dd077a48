package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/signer"
)

const (
	// idleMax is how long a request may go without a byte sent or received.
	idleMax = time.Minute
	// pageBytesMax is far above a page of a listing: 1,000 escaped names of 1,024 bytes.
	pageBytesMax = 16 << 20
)

var errStalled = errors.New("the connection has stalled")

// stallDetector is an http.RoundTripper that cancels a request once it has made no progress for the
// duration idle, or for the callTimeout of its context.
type stallDetector struct {
	http.RoundTripper
	idle time.Duration
}

// RoundTrip implements http.RoundTripper.
func (w *stallDetector) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx, cancel := context.WithCancelCause(r.Context())
	idle := w.idle
	p, _ := ctx.Value(timeoutKey{}).(*callTimeout)
	if p != nil {
		idle = p.wait()
	}
	timer := time.AfterFunc(idle, func() {
		stall := fmt.Errorf("%w for %s", errStalled, idle)
		if p != nil && ctx.Err() == nil {
			p.noteStall(stall)
		}
		cancel(stall)
	})
	end := func() { timer.Stop(); cancel(nil) }
	cause := func(err error) error {
		if err != nil && err != io.EOF && errors.Is(context.Cause(ctx), errStalled) {
			return context.Cause(ctx) // HTTP/2 only says that it was cancelled
		}
		return err
	}
	if r = r.Clone(ctx); r.Body != nil && r.Body != http.NoBody {
		sent := r.Body
		r.Body = body{close: sent.Close, read: func(to []byte) (int, error) {
			timer.Stop() // waiting for the rate limit is no stall
			defer timer.Reset(idle)
			return sent.Read(to)
		}}
	}
	response, err := w.RoundTripper.RoundTrip(r)
	if err != nil {
		defer end()
		return nil, cause(err)
	}
	received := response.Body
	response.Body = body{
		close: func() error { defer end(); return received.Close() },
		read: func(to []byte) (int, error) {
			timer.Reset(idle)
			defer timer.Stop()
			n, err := received.Read(to)
			return n, cause(err)
		},
	}
	if r.URL.Query().Has("list-type") {
		// Read a page of a listing here, because the client retries a request that fails in
		// RoundTrip, but not one whose body fails later.
		defer response.Body.Close()
		page, err := io.ReadAll(http.MaxBytesReader(nil, response.Body, pageBytesMax))
		if err != nil {
			return nil, err
		}
		response.Body = io.NopCloser(bytes.NewReader(page))
	}
	return response, nil
}

// renewing is an http.RoundTripper that looks for new credentials when the store refuses a request.
// Stores differ in their codes for an expired key, so every status that may mean one counts.
type renewing struct {
	http.RoundTripper
	credentials *awsCredentials
}

// RoundTrip implements http.RoundTripper.
func (t renewing) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := t.RoundTripper.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	switch response.StatusCode {
	case http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden:
		t.credentials.mu.Lock()
		defer t.credentials.mu.Unlock()
		t.credentials.reload(r.Context())
	}
	return response, nil
}

// body is an io.ReadCloser made of two functions.
type body struct {
	read  func([]byte) (int, error)
	close func() error
}

func (b body) Read(to []byte) (int, error) { return b.read(to) }
func (b body) Close() error                { return b.close() }

// prefixed is an http.RoundTripper for an endpoint whose URL has a path, which the minio client
// does not support. It puts that path before the path of every request. The signature covers the
// path, so it signs the request again.
type prefixed struct {
	http.RoundTripper
	endpoint    *url.URL
	credentials *awsCredentials
}

// RoundTrip implements http.RoundTripper.
func (p *prefixed) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.RawPath = strings.TrimRight(p.endpoint.EscapedPath(), "/") + r.URL.EscapedPath()
	r.URL.Path = strings.TrimRight(p.endpoint.Path, "/") + r.URL.Path
	// The header of a signed request contains "Credential=KEY/DATE/REGION/s3/aws4_request".
	if scope, _, signed := strings.Cut(r.Header.Get("Authorization"), "/s3/aws4_request"); signed {
		c, err := p.credentials.Retrieve()
		if err != nil {
			return nil, err
		}
		region := scope[strings.LastIndexByte(scope, '/')+1:]
		r = signer.SignV4(*r, c.AccessKeyID, c.SecretAccessKey, c.SessionToken, region)
	}
	return p.RoundTripper.RoundTrip(r)
}

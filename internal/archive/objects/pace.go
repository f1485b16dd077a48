package objects

import (
	"context"
	"io"
	"net/http"

	"golang.org/x/time/rate"
)

// paceBytes is the burst size of a bucket's rate limit.
const paceBytes = 64 << 10

// Limit limits the rate at which data is sent to a bucket. It does nothing for a directory.
func Limit(s Store, bytesPerSecond int) {
	if b, ok := s.(*bucket); ok {
		b.pace.SetLimit(rate.Limit(bytesPerSecond))
	}
}

// paced sends the bodies of requests no faster than pace allows.
type paced struct {
	http.RoundTripper
	pace *rate.Limiter
}

// RoundTrip implements http.RoundTripper.
func (p *paced) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Body != nil && r.Body != http.NoBody {
		r = r.Clone(r.Context()) // a RoundTripper must not change the request
		r.Body = &pacedBody{ReadCloser: r.Body, ctx: r.Context(), pace: p.pace}
	}
	return p.RoundTripper.RoundTrip(r)
}

type pacedBody struct {
	io.ReadCloser
	ctx  context.Context
	pace *rate.Limiter
}

// Read implements io.Reader.
func (b *pacedBody) Read(to []byte) (int, error) {
	n, err := b.ReadCloser.Read(to[:min(len(to), paceBytes)])
	if late := b.pace.WaitN(b.ctx, n); late != nil {
		return n, late
	}
	return n, err
}

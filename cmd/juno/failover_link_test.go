package main

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"sync"

	"juno/internal/test/awstest"
)

// link forwards requests to a bucket. While it is cut, it delays them, as a network does.
type link struct {
	proxy *httputil.ReverseProxy

	mu     sync.Mutex
	healed chan struct{} // nil unless the link is cut
}

func newLink(bucket *url.URL) *link {
	proxy := httputil.NewSingleHostReverseProxy(bucket)
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) {
		w.WriteHeader(http.StatusBadGateway) // unlike the default, this logs no killed caller
	}
	return &link{proxy: proxy}
}

func (l *link) cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.healed == nil {
		l.healed = make(chan struct{})
	}
}

func (l *link) heal() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.healed != nil {
		close(l.healed)
		l.healed = nil
	}
}

// ServeHTTP implements http.Handler.
func (l *link) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	l.mu.Lock()
	healed := l.healed
	l.mu.Unlock()
	if healed != nil {
		<-healed
		// A delayed upload arrives even if its sender has given up.
		ctx, cancel := context.WithCancel(context.WithoutCancel(r.Context()))
		defer cancel()
		r = r.WithContext(ctx)
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	l.proxy.ServeHTTP(w, r)
}

// withEndpoint returns the site with processes whose S3 requests go to a handler.
func (s site) withEndpoint(bucket http.Handler) site {
	server := httptest.NewServer(bucket)
	s.t.Cleanup(server.Close)
	s.env = append(append(os.Environ(), awstest.Environment()...), "AWS_ENDPOINT_URL="+server.URL)
	return s
}

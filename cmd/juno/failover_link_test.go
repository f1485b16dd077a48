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
	"time"

	"juno/internal/test/awstest"
)

// link forwards requests to a bucket. While it is cut, it delays them, as a network does. It can
// also fail single requests, as a proxy does.
type link struct {
	proxy *httputil.ReverseProxy

	mu     sync.Mutex
	healed chan struct{} // nil unless the link is cut
	// fault, unless nil, chooses what happens to each request.
	fault func(*http.Request) linkFault
}

// linkFault handles one request. forward passes it on to the bucket.
type linkFault func(w http.ResponseWriter, forward func(http.ResponseWriter))

func passOn(w http.ResponseWriter, forward func(http.ResponseWriter)) { forward(w) }

// noRoute answers as Traefik does while the store's container is stopped.
func noRoute(w http.ResponseWriter, _ func(http.ResponseWriter)) { http.NotFound(w, nil) }

func forbid(w http.ResponseWriter, _ func(http.ResponseWriter)) {
	http.Error(w, "Forbidden", http.StatusForbidden)
}

func loseResponse(_ http.ResponseWriter, forward func(http.ResponseWriter)) {
	forward(httptest.NewRecorder())
	panic(http.ErrAbortHandler)
}

// stall delivers a request only after its sender has repeated it.
func stall(w http.ResponseWriter, forward func(http.ResponseWriter)) {
	<-time.After(3 * time.Second)
	forward(w)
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

// disturb lets a function choose the fault of each request, until heal is called. The calls of that
// function do not overlap.
func (l *link) disturb(fault func(*http.Request) linkFault) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fault = fault
}

func (l *link) heal() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fault = nil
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
	healed, fault := l.healed, linkFault(passOn)
	if l.fault != nil {
		fault = l.fault(r)
	}
	l.mu.Unlock()
	if healed != nil {
		<-healed
	}
	// A delayed upload arrives even if its sender has given up.
	ctx, cancel := context.WithCancel(context.WithoutCancel(r.Context()))
	defer cancel()
	r = r.WithContext(ctx)
	r.Body = io.NopCloser(bytes.NewReader(body))
	fault(w, func(w http.ResponseWriter) { l.proxy.ServeHTTP(w, r) })
}

// withEndpoint returns the site with processes whose S3 requests go to a handler.
func (s site) withEndpoint(bucket http.Handler) site {
	server := httptest.NewServer(bucket)
	s.t.Cleanup(server.Close)
	s.env = append(append(os.Environ(), awstest.Environment()...), "AWS_ENDPOINT_URL="+server.URL)
	return s
}

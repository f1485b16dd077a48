package backend

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"

	"juno/internal/serve/feed"
	"juno/internal/serve/gateway"
)

// Feed returns the view for package feed. For a Remote, Track must have been called. The
// feed reads the gateway's HTTP format, so Feed supplies an HTTP client that calls the
// gateway's handler as a function: there is no server and no connection.
func Feed(b Backend) feed.Source {
	transport := handlerTransport{gateway.New(Gateway(b), gateway.Options{})}
	return feed.Source{URL: "http://localhost", Client: &http.Client{Transport: transport}}
}

// handlerTransport serves HTTP requests by calling a handler in this process.
type handlerTransport struct{ handler http.Handler }

// RoundTrip implements http.RoundTripper. It returns once the handler has set the status. The
// handler then keeps running, and writes the body through a pipe.
func (t handlerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	body, pipe := io.Pipe()
	w := &streamedResponse{pipe: pipe, header: http.Header{}, begun: make(chan struct{})}
	w.response.Body = body
	stop := context.AfterFunc(r.Context(), func() { pipe.CloseWithError(r.Context().Err()) })
	go func() {
		defer stop()
		defer w.end()
		t.handler.ServeHTTP(w, r.WithContext(r.Context())) // a copy: handlers replace its body
	}()
	select {
	case <-w.begun:
		return &w.response, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// streamedResponse hands what a handler writes to the reader of its response.
type streamedResponse struct {
	pipe     *io.PipeWriter
	header   http.Header
	response http.Response
	begun    chan struct{} // closed when response has its status and header
	once     sync.Once
}

// Header implements http.ResponseWriter.
func (w *streamedResponse) Header() http.Header { return w.header }

// WriteHeader implements http.ResponseWriter.
func (w *streamedResponse) WriteHeader(status int) {
	w.once.Do(func() {
		w.response.StatusCode, w.response.Header = status, w.header.Clone()
		w.response.Status = fmt.Sprintf("%d %s", status, http.StatusText(status))
		close(w.begun)
	})
}

// Write implements http.ResponseWriter.
func (w *streamedResponse) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.pipe.Write(b)
}

// Flush implements http.Flusher.
func (w *streamedResponse) Flush() { w.WriteHeader(http.StatusOK) }

// end closes the response. It must be deferred, because a handler that fails after it has begun to
// write aborts the response with a panic.
func (w *streamedResponse) end() {
	var err error
	if p := recover(); p == http.ErrAbortHandler {
		err = io.ErrUnexpectedEOF
	} else if p != nil {
		panic(p)
	}
	w.WriteHeader(http.StatusOK)
	w.pipe.CloseWithError(err)
}

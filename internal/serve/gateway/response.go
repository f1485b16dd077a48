package gateway

import (
	"cmp"
	"context"
	"net/http"
	"sync/atomic"
	"time"
)

// endsWithin is how long the client of an ended request may take to read what is being sent.
const endsWithin = time.Second

// response is the writer that every route of a ledger gets. It counts each write against the budget
// before that write can wait for a reader, so a handler cannot omit this. It keeps the status back
// until the first write is counted, so that a lack of memory can still become an error response.
type response struct {
	http.ResponseWriter
	status  int
	written bool            // the status has been passed on
	sending atomic.Bool     // the body has begun
	hurried atomic.Bool     // see hurry
	request context.Context // nil until the request is admitted
	memory  *requestMemory  // nil if the request has no budget
	// refusal says that there was no memory for a write. Handlers may ignore the error of Write,
	// because it usually means that the caller has gone.
	refusal error
}

// WriteHeader implements http.ResponseWriter.
func (r *response) WriteHeader(status int) {
	if !r.written {
		r.status = status
	}
}

// begin passes the status on, unless that has happened.
func (r *response) begin() {
	if !r.written {
		r.written = true
		r.ResponseWriter.WriteHeader(r.status)
	}
}

// Write implements http.ResponseWriter.
func (r *response) Write(b []byte) (int, error) {
	if r.refusal == nil {
		r.refusal = r.memory.reserveWrite(len(b))
	}
	if r.refusal != nil {
		return 0, r.refusal
	}
	if began := !r.sending.Swap(true); began && r.hurried.Load() {
		r.hurry()
	}
	// A stream with a backlog never waits on its context, so it must notice here that it was ended.
	if r.written && endedBy(r.request) != nil {
		panic(http.ErrAbortHandler)
	}
	r.begin()
	return r.ResponseWriter.Write(b)
}

// FlushError is for http.ResponseController.
func (r *response) FlushError() error {
	r.begin()
	return http.NewResponseController(r.ResponseWriter).Flush()
}

// Unwrap is for http.ResponseController.
func (r *response) Unwrap() http.ResponseWriter { return r.ResponseWriter }

// finish ends the response of a route whose handler has returned err.
func (r *response) finish(request *http.Request, of *route, err error) {
	if err = cmp.Or(r.refusal, err); err == nil {
		r.begin()
		return
	}
	// The status has been sent. Cut the connection, so that the caller cannot mistake a partial
	// response for a complete one.
	if r.written {
		panic(http.ErrAbortHandler)
	}
	// If the request was ended from outside, report that cause. Clearing r.request lets Write send
	// the error instead of aborting.
	if cause := endedBy(r.request); cause != nil {
		err, r.request = cause, nil
	}
	// These headers describe the response that the error replaces.
	for _, name := range []string{"Content-Disposition", "Content-Encoding", "Content-Length"} {
		r.Header().Del(name)
	}
	r.refusal = nil
	of.fail(r, request, err)
	// The error itself was too long for the memory, for example because it quotes a long value.
	if refusal := r.refusal; refusal != nil {
		if r.written {
			panic(http.ErrAbortHandler)
		}
		r.refusal = nil
		refuse(r, problemOf(refusal))
	}
}

// hurry gives the client endsWithin to read the response, from now or from when its body begins.
// Any goroutine may call it.
func (r *response) hurry() {
	r.hurried.Store(true)
	if r.sending.Load() {
		// A writer without deadlines is in memory, and does not wait.
		_ = http.NewResponseController(r).SetWriteDeadline(time.Now().Add(endsWithin))
	}
}

// interruptWhenEnded makes the end of the request reach a Write that waits for a client which has
// stopped reading. The handler calls done before it returns.
func (r *response) interruptWhenEnded() (done func()) {
	ctx, finished := r.request, make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(finished)
		if endedBy(ctx) != nil {
			r.hurry()
		}
	})
	return func() {
		if !stop() {
			<-finished
		}
	}
}

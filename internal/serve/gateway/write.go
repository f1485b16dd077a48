package gateway

import (
	"bytes"
	"io"
	"net/http"
	"time"

	"juno/internal/access/caller"
)

// serveWrite serves a request that submits commands, under admission control. The body is read up
// to bodyBytesMax before admission, so that a slow upload is not admitted while those bytes arrive.
// It is parsed after admission, so that a refusal is cheap.
func (g *Gateway) serveWrite(w http.ResponseWriter, r *http.Request, route *route) error {
	rest, memory := r.Body, memoryOf(r)
	if route.takesBatch() {
		// A server that cannot extend the deadline keeps its own.
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(batchReadWithin))
	}
	defer memory.discardBody(rest)
	// The buffer is sized from Content-Length only up to a few KiB, because that header is the
	// caller's claim.
	var body bytes.Buffer
	body.Grow(int(min(r.ContentLength, weightMax/4)) + bytes.MinRead)
	// A read error is ignored here. The reader repeats it when the route reads on, and the route
	// reports it.
	_, _ = body.ReadFrom(io.LimitReader(rest, bodyBytesMax))
	r.Body = io.NopCloser(io.MultiReader(&body, rest))

	// Admission control weighs a write by the size of its body; see admission.go.
	weight := min(max(body.Len(), weightMin), weightMax)
	if body.Len() == bodyBytesMax {
		weight = 0 // it is still arriving, and largeBatchesMax limits such batches
	}
	writes := g.admissionOf(caller.From(r.Context()).Token)
	if err := writes.enter(r.Context(), weight); err != nil {
		return err
	}
	// Only the writes whose route returns no error count towards the throughput by which admission
	// sets its limit.
	answered := false
	defer func() { writes.leave(weight, answered) }()
	err := memory.beginParsing(route)
	if err == nil {
		err = route.serve(w, r)
	}
	answered = err == nil
	return err
}

// admissionOf returns the admission of a token. Each has its own, because nodes slow down a client
// that is over its budget or quota, and that must not refuse the writes of other clients.
func (g *Gateway) admissionOf(token string) *admission {
	a, known := g.admissions.Load(token)
	if !known {
		a, _ = g.admissions.LoadOrStore(token, &admission{})
	}
	return a.(*admission)
}

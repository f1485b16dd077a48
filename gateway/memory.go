package gateway

import (
	"context"
	"io"
	"net/http"
	"time"

	"juno/internal/access/caller"
	"juno/internal/sys/budget"
)

// These estimates of memory follow measurements of the live heap.
const (
	// bodyCopies is the bytes of memory for each byte of a body that waits in a buffer.
	bodyCopies = 2
	// parsedFactor is the bytes of memory for each byte of a body that is parsed as a whole, such
	// as an INSERT.
	parsedFactor = 100
	// batchFactor is the bytes of memory for each byte of a batch's commands. It is low because the
	// entries are parsed one by one.
	batchFactor = 4
)

// UseBudget makes the requests take their memory from the budget of a book. It must be
// called before the first request.
func (g *Gateway) UseBudget(b *budget.Book) {
	g.budget = b
	if b != nil {
		g.spooled = b.Spooled()
	}
}

// requestMemory is what a request with a body has reserved in the server's budget. As the body of
// the request, it reserves memory for the bytes that arrive, so a slow upload holds little.
type requestMemory struct {
	io.ReadCloser
	ctx      context.Context
	body     budget.Holding
	commands budget.Holding // of a batch
	factor   int            // the memory of a byte of the body
	// read counts the bytes of the body, up to bodyBytesMax.
	read    int
	refusal error // ends the body
}

type memoryKey struct{}

// memoryOf returns the memory of a request. If openMemory has given it none, the result has no
// limits.
func memoryOf(r *http.Request) *requestMemory {
	if m, ok := r.Context().Value(memoryKey{}).(*requestMemory); ok {
		return m
	}
	return new(requestMemory)
}

// openMemory gives a request its requestMemory, until done is called. The request's caller must
// have been identified. A request gets none if there is no budget, if it has no body, or if its
// route needs no token.
func (g *Gateway) openMemory(w http.ResponseWriter, r *http.Request, route *route) (
	_ *http.Request, done func(),
) {
	if g.budget == nil || r.ContentLength == 0 || route.role == RoleNone {
		return r, func() {}
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	who := caller.From(ctx)
	// The budget calls this function to end the request in favour of another one. A write that has
	// begun is left to finish, so that its caller learns the outcome. Otherwise a deadline in the
	// past interrupts any read of the body.
	h := g.budget.Open(who.Token, who.Address, func(why *budget.Refusal) {
		if writing := who.End(why); !writing {
			cancel(why)
			// A writer without deadlines is in memory, and does not wait for its body.
			_ = http.NewResponseController(w).SetReadDeadline(time.Unix(1, 0))
		}
	})
	m := &requestMemory{ReadCloser: r.Body, ctx: ctx, factor: parsedFactor}
	// MayExceed lets a batch exceed the budget while no other request holds much memory.
	m.body.Holder, m.commands.Holder, m.commands.MayExceed = h, h, true
	// A write is only buffered at first. serveWrite reserves the memory for parsing it after
	// admission.
	if route.role == RoleSubmit {
		m.factor = bodyCopies
	}
	r = r.WithContext(context.WithValue(ctx, memoryKey{}, m))
	r.Body = m
	return r, func() {
		h.Close()
		cancel(nil)
	}
}

// Read implements io.Reader. It does not count beyond bodyBytesMax. A longer body is a batch, which
// is parsed as it arrives, and reserves memory for its commands instead.
func (m *requestMemory) Read(b []byte) (n int, err error) {
	if m.refusal == nil {
		n, err = m.ReadCloser.Read(b)
		m.read = min(m.read+n, bodyBytesMax)
		m.refusal = m.body.Grow(m.ctx, m.factor*m.read)
	}
	if m.refusal != nil {
		return 0, m.refusal
	}
	return n, err
}

// beginParsing reserves the memory to parse the body that has been read.
func (m *requestMemory) beginParsing(route *route) error {
	if m.refusal != nil {
		return m.refusal
	}
	if route.takesBatch() {
		return m.body.Grow(m.ctx, batchFactor*m.read)
	}
	return m.body.Grow(m.ctx, parsedFactor*m.read)
}

// discardBody reads the rest of a body without keeping it. Many clients read no response until they
// have sent their whole request.
func (m *requestMemory) discardBody(body io.Reader) {
	m.body.Set(0)
	m.commands.Set(0)
	if m.ReadCloser != nil {
		body = m.ReadCloser
	}
	_, _ = io.Copy(io.Discard, body)
}

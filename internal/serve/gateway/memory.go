package gateway

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/query"
	"juno/internal/query/reading"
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
	// headerValueBytes is a value of a header without its text, and targetCopies is how many copies
	// of the path and its parameters a request has.
	headerValueBytes, targetCopies = 128, 8
	// outputCopies is the memory for each byte of a response that is being encoded. There is more
	// than one because the buffer grows, and a text is escaped in a buffer of its own.
	outputCopies = 3
	// pageCopies is the memory for each byte of a row that becomes part of a page, such as a page
	// of balances. It adds the row's typed values and its JSON object to outputCopies.
	pageCopies = outputCopies + 2
)

// UseBudget makes the requests take their memory from the budget of a book. It must be
// called before the first request.
func (g *Gateway) UseBudget(b *budget.Book) {
	g.budget = b
	if b != nil {
		g.spooled = b.Spooled()
	}
}

// requestMemory is what a request has reserved in the server's budget. As the body of the request,
// it reserves memory for the bytes that arrive, so a slow upload holds little.
type requestMemory struct {
	io.ReadCloser
	ctx      context.Context
	header   budget.Holding
	body     budget.Holding
	commands budget.Holding // of a batch
	response budget.Holding // see budget.ReserveResponse
	submits  bool           // the route needs the role submit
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
// have been identified. A request gets none if there is no budget, or if its route needs no token.
// The responses of such a route are small, and the same for every ledger.
func (g *Gateway) openMemory(w *response, r *http.Request, route *route) (
	_ *http.Request, done func(),
) {
	if g.budget == nil || route.role == RoleNone {
		return r, func() {}
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	who := caller.From(ctx)
	// The budget calls this function to end the request in favour of another one. A write that has
	// begun is left to finish, so that its caller learns the outcome, but its response does not
	// wait long. Otherwise a deadline in the past interrupts any read of the body.
	h := g.budget.Open(who.Token, who.Address, func(why *budget.Refusal) {
		if writing := who.End(why); writing {
			w.hurry()
			return
		}
		cancel(why)
		// A writer without deadlines is in memory, and does not wait for its body.
		_ = http.NewResponseController(w).SetReadDeadline(time.Unix(1, 0))
	})
	m := &requestMemory{ReadCloser: r.Body, factor: parsedFactor, submits: route.role == RoleSubmit}
	m.ctx = budget.WithResponse(context.WithValue(ctx, memoryKey{}, m), &m.response)
	m.header.Holder, m.body.Holder, m.commands.Holder, m.response.Holder = h, h, h, h
	// MayExceed lets a batch or a response exceed the budget while no other request holds much
	// memory.
	m.commands.MayExceed, m.response.MayExceed = true, true
	// A write is only buffered at first. serveWrite reserves the memory for parsing it after
	// admission.
	if m.submits {
		m.factor = bodyCopies
	}
	r = r.WithContext(m.ctx)
	r.Body, w.memory = m, m
	return r, func() {
		h.Close()
		cancel(nil)
	}
}

// reserveHeader reserves the memory of a request's path and headers, unless they are small. They
// are in memory already, but a refusal keeps them from staying there. m may be nil.
func (m *requestMemory) reserveHeader(r *http.Request) error {
	if m == nil {
		return nil
	}
	n := targetCopies * len(r.RequestURI)
	for name, values := range r.Header { // order: a sum
		for _, value := range values {
			n += headerValueBytes + len(name) + len(value)
		}
	}
	if n < budget.ResponseStep {
		return nil
	}
	return m.header.Grow(m.ctx, n)
}

// reserveWrite reserves the memory of n bytes that will wait for their reader. The response to a
// write is counted, but never refused, because its caller must learn the outcome. m may be nil.
func (m *requestMemory) reserveWrite(n int) error {
	switch {
	case m == nil || n < budget.ResponseStep:
		return nil
	case m.submits:
		m.response.Set(n)
		return nil
	}
	return budget.ReserveResponse(m.ctx, n)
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

// reservingRows reserves the memory to encode a row before it returns that row. A short query can
// have very long rows. If there is no memory, the rows end with that error.
type reservingRows struct {
	query.Rows
	ctx     context.Context
	largest int // the longest row in JSON that memory is reserved for
	refusal error
}

func newReservingRows(ctx context.Context, rows juno.Rows) juno.Rows {
	largest := budget.ResponseStep / outputCopies
	return &reservingRows{Rows: query.Wrap(rows), ctx: ctx, largest: largest}
}

// reserveColumns reserves the memory to encode the names of a result's columns. A short query can
// repeat a long name many times.
func reserveColumns(ctx context.Context, rows juno.Rows) error {
	n := 0
	for _, c := range rows.Columns() {
		n += reading.JSONTextBytes(c.Name)
	}
	return budget.ReserveResponse(ctx, outputCopies*n)
}

// Next implements juno.Rows.
func (r *reservingRows) Next() ([]juno.Value, bool) {
	row, more := r.Rows.Next()
	// The cheap bound saves reading the texts of an ordinary row.
	if more && r.refusal == nil && reading.JSONBytesMax(row) > r.largest {
		r.largest = max(r.largest, reading.JSONBytes(row))
		r.refusal = budget.ReserveResponse(r.ctx, outputCopies*r.largest)
	}
	if r.refusal != nil {
		return nil, false
	}
	return row, more
}

// Err implements juno.Rows.
func (r *reservingRows) Err() error { return cmp.Or(r.refusal, r.Rows.Err()) }

// pageRows reserves the memory of each row before it returns that row. It is for a response that
// keeps all its rows until it is encoded. If there is no memory, the rows end with that error.
type pageRows struct {
	query.Rows
	ctx     context.Context
	bytes   *int // of the rows so far, over all queries of the response
	refusal error
}

// Next implements juno.Rows.
func (r *pageRows) Next() ([]juno.Value, bool) {
	row, more := r.Rows.Next()
	if more && r.refusal == nil {
		*r.bytes += reading.JSONBytes(row)
		r.refusal = budget.ReserveResponse(r.ctx, pageCopies**r.bytes)
	}
	return row, more && r.refusal == nil
}

// Err implements juno.Rows.
func (r *pageRows) Err() error { return cmp.Or(r.refusal, r.Rows.Err()) }

package serve

import (
	"context"
	"sync"

	"juno/internal/access/budget"
)

// Package http stores a request's header before any route or token is known, and a header of many
// short lines takes far more memory than its bytes. So the connection itself reserves that memory
// as the bytes arrive. Once the header is complete, the route counts it for the caller's token.
const (
	// headerBytesMax limits the header of a request, with its path and parameters.
	headerBytesMax = 64 << 10
	// headerBytesFree is the size up to which a header is not counted. Ordinary requests are
	// smaller, and so never wait for memory.
	headerBytesFree = 4 << 10
	// headerFactor is the memory for each byte of a header, if all its lines are short.
	headerFactor = 16
)

// headerMemory is what an HTTP connection has reserved for the header that it is receiving. For
// example, 10 KiB of an unfinished header have reserved 96 KiB.
type headerMemory struct {
	mu sync.Mutex
	// awaited is true while the connection has no request under way, so that the bytes that arrive
	// belong to a header.
	awaited bool
	bytes   int
	held    budget.Holding
}

// Read implements net.Conn. It fails if the budget has no memory for a long header.
func (c *connection) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	h := &c.header
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.awaited {
		return n, err
	}
	h.bytes = min(h.bytes+n, headerBytesMax)
	if h.bytes <= headerBytesFree {
		return n, err
	}
	if h.held.Holder == nil {
		h.held.Holder = c.of.own.Open("", c.address, func(*budget.Refusal) { _ = c.Conn.Close() })
	}
	// The budget limits how long this call waits.
	refused := h.held.Grow(context.Background(), headerFactor*(h.bytes-headerBytesFree))
	if refused != nil {
		_ = c.Conn.Close() // the rest of the request cannot be read without these bytes
		return 0, refused
	}
	return n, err
}

// reset releases the memory of the last header, and records whether another one is awaited.
func (h *headerMemory) reset(awaited bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.held.Holder.Close()
	h.awaited, h.bytes, h.held = awaited, 0, budget.Holding{}
}

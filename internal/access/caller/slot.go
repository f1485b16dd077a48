package caller

import (
	"net"

	"juno/internal/access/budget"
)

// Slot is a connection's place in a listener that limits connections, and counts them by book and
// token. A port finds it with SlotOf. Its methods are safe for concurrent use.
type Slot interface {
	// Claim counts the connection for a token that has authenticated. If the port has too many
	// connections, either another one is evicted, or the error is a *budget.Refusal.
	//
	// If this connection is evicted later, the listener calls evict, which must end it soon and
	// must not block. If evict is nil, the listener closes the connection.
	Claim(book *budget.Book, token string, evict func(*budget.Refusal)) error
	// Protect says whether the connection has an open transaction, or a write that waits for its
	// answer. Among the connections of its token from the same address, such a connection is
	// evicted last.
	Protect(on bool)
}

// SlotOf returns the slot of a connection. If the connection is nil, or its listener counts
// nothing, it returns a slot that refuses nothing.
func SlotOf(conn net.Conn) Slot {
	if slot, ok := conn.(Slot); ok {
		return slot
	}
	return uncounted{}
}

type uncounted struct{}

func (uncounted) Claim(*budget.Book, string, func(*budget.Refusal)) error { return nil }

func (uncounted) Protect(bool) {}

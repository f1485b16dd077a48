package caller

import (
	"net"

	"juno/internal/sys/budget"
)

// Slot is a connection that its listener counts for a book and a token. A port finds it with
// SlotOf. Its methods are safe for concurrent use.
type Slot interface {
	// Claim counts the connection for a token that has authenticated. If the port has too many
	// connections, either another one is evicted, or the error is a *budget.Refusal.
	//
	// If this connection is evicted later, the listener calls evict, which must end it soon and
	// must not block. If evict is nil, the listener closes the connection.
	Claim(book *budget.Book, token string, evict func(*budget.Refusal)) error
	// Protect says whether the connection has an open transaction, or a write that waits for its
	// answer. Among the connections of its token, such a connection is evicted last.
	Protect(on bool)
}

// SlotOf returns the slot of a connection, which may be nil. If the connection's listener counts
// nothing, the slot refuses nothing.
func SlotOf(conn net.Conn) Slot {
	if slot, ok := conn.(Slot); ok {
		return slot
	}
	return uncounted{}
}

type uncounted struct{}

func (uncounted) Claim(*budget.Book, string, func(*budget.Refusal)) error { return nil }

func (uncounted) Protect(bool) {}

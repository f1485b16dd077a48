// Package network opens the TCP sockets of nodes, clients and front ends, so that a test can put
// a host into memory and run it in virtual time. The product never does.
//
// The address alone decides which network a socket is on. So no option passes through the public
// packages, and tests with different networks can run in parallel.
package network

import (
	"context"
	"net"
	"sync"
)

// Host replaces the system's network for one IP address. It must be safe for concurrent use.
type Host interface {
	// Listen opens "host:port".
	Listen(address string) (net.Listener, error)
	// Dial connects on behalf of a node, or of a client if from is 0.
	Dial(ctx context.Context, from uint32, address string) (net.Conn, error)
}

var (
	hosts sync.Map // Host, by IP address
	// shared has a function for each value of Shared, which creates that value.
	shared []func()
)

// Replace routes an IP address to a host. Call it outside a synctest bubble; see Shared.
func Replace(ip string, h Host) {
	for _, create := range shared {
		create()
	}
	hosts.Store(ip, h)
}

// Shared is sync.OnceValue for a package variable that contains channels. Replace creates the
// value, because a channel that was made in one synctest bubble cannot be used in another.
func Shared[T any](create func() T) func() T {
	get := sync.OnceValue(create)
	shared = append(shared, func() { get() })
	return get
}

// Listen is like c.Listen, but uses the Host of the address if it has one.
func Listen(ctx context.Context, c net.ListenConfig, kind, address string) (net.Listener, error) {
	if h, replaced := hostOf(address); replaced {
		return h.Listen(address)
	}
	return c.Listen(ctx, kind, address)
}

// Dial connects on behalf of a node, or of a client if from is 0. It uses no TCP keep-alive,
// because the protocol has heartbeats.
func Dial(ctx context.Context, from uint32, address string) (net.Conn, error) {
	if h, replaced := hostOf(address); replaced {
		return h.Dial(ctx, from, address)
	}
	return (&net.Dialer{KeepAlive: -1}).DialContext(ctx, "tcp", address)
}

func hostOf(address string) (Host, bool) {
	ip, _, _ := net.SplitHostPort(address) // the system reports a malformed address
	found, _ := hosts.Load(ip)
	h, replaced := found.(Host)
	return h, replaced
}

package testcluster

import (
	"context"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"juno"
	"juno/internal/sys/network"
)

// Clients stands for all clients where a method of Network takes a node.
const Clients juno.NodeID = 0

// delayMin is the delay of every link, so that virtual time passes while a cluster is busy.
const delayMin = 200 * time.Microsecond

// backlog bounds the connections that a listener has not accepted yet.
const backlog = 1024

var hosts atomic.Uint32

// Network is the network of one test in Run: a loopback address whose ports are in memory. It is
// safe for concurrent use.
type Network struct {
	ip netip.Addr

	mu        sync.Mutex // also guards the connections
	port      uint16     // the last that was given out
	listeners map[string]*listener
	nodes     map[string]juno.NodeID // by address
	delays    map[link]time.Duration
	cuts      map[link]chan struct{} // closed by Heal
}

// link is one direction between two nodes.
type link struct{ from, to juno.NodeID }

func newNetwork() *Network {
	number := hosts.Add(1)
	n := &Network{
		ip:        netip.AddrFrom4([4]byte{127, 77, byte(number >> 8), byte(number)}),
		listeners: map[string]*listener{}, nodes: map[string]juno.NodeID{},
		delays: map[link]time.Duration{}, cuts: map[link]chan struct{}{},
	}
	network.Replace(n.ip.String(), n)
	return n
}

// linkOf panics for an unknown node, since a test would pass without the fault that it asks for.
func (n *Network) linkOf(from, to juno.NodeID) link {
	known := slices.AppendSeq([]juno.NodeID{Clients}, maps.Values(n.nodes))
	if !slices.Contains(known, from) || !slices.Contains(known, to) {
		panic(fmt.Sprintf("the network has no link from %s to %s", from, to))
	}
	return link{from, to}
}

// Delay sets how long the bytes take that one node sends to another from now on.
func (n *Network) Delay(from, to juno.NodeID, d time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.delays[n.linkOf(from, to)] = d
}

// Partition cuts the links between two groups. As with TCP, nothing arrives and neither end is
// told, and a connection that outlasts the partition loses no byte.
func (n *Network) Partition(some, others []juno.NodeID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, a := range some {
		for _, b := range others {
			for _, l := range []link{n.linkOf(a, b), n.linkOf(b, a)} {
				if n.cuts[l] == nil {
					n.cuts[l] = make(chan struct{})
				}
			}
		}
	}
}

// Heal ends all partitions and delays.
func (n *Network) Heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, healed := range n.cuts {
		close(healed)
	}
	clear(n.cuts)
	clear(n.delays)
}

func (n *Network) reserve(count int) netip.AddrPort {
	n.mu.Lock()
	defer n.mu.Unlock()
	first := n.port + 1
	n.port += uint16(count)
	return netip.AddrPortFrom(n.ip, first)
}

func (n *Network) assign(address string, id juno.NodeID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.nodes[address] = id
}

// Listen implements network.Host.
func (n *Network) Listen(address string) (net.Listener, error) {
	at, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.listeners[address] != nil {
		return nil, syscall.EADDRINUSE
	}
	l := &listener{n, net.TCPAddrFromAddrPort(at), make(chan net.Conn, backlog)}
	n.listeners[address] = l
	return l, nil
}

// Dial implements network.Host.
func (n *Network) Dial(ctx context.Context, from uint32, address string) (net.Conn, error) {
	local := net.TCPAddrFromAddrPort(n.reserve(1))
	n.mu.Lock()
	out := link{juno.NodeID(from), n.nodes[address]}
	healed := n.cuts[out]
	n.mu.Unlock()
	if healed != nil {
		select {
		case <-healed:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[address]
	if l == nil || len(l.queue) == backlog {
		return nil, syscall.ECONNREFUSED
	}
	up, down := newPipe(out), newPipe(link{out.to, out.from})
	l.queue <- &conn{n, up, down, l.address, local}
	return &conn{n, down, up, local, l.address}, nil
}

type listener struct {
	n       *Network
	address net.Addr
	queue   chan net.Conn
}

// Addr implements net.Listener.
func (l *listener) Addr() net.Addr { return l.address }

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	if c, open := <-l.queue; open {
		return c, nil
	}
	return nil, net.ErrClosed
}

// Close implements net.Listener.
func (l *listener) Close() error {
	l.n.mu.Lock()
	if l.n.listeners[l.address.String()] == l {
		delete(l.n.listeners, l.address.String())
		close(l.queue)
	}
	l.n.mu.Unlock()
	for c := range l.queue {
		_ = c.Close() // it cannot fail
	}
	return nil
}

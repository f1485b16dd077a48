package sim

import (
	"math/rand/v2"
	"strings"

	"juno"
	"juno/cluster/consensus"
)

// In a plan with a limited bandwidth, each party has one bottleneck for the packets that it
// receives, or with Net.uplinks for those that it sends. As over TCP, a sender has two connections
// to each receiver, one for entries and one for other messages. A connection is a FIFO queue. The
// connections share the bottleneck equally: each in turn sends a part of its first packet, called a
// segment. Requests and some of the adversary's messages bypass the bottleneck.

const (
	// segmentTime is how long a connection has the bottleneck before the next one does.
	segmentTime = 2 * millisecond
	// queueBytesMax bounds the queue of a connection, as in package wire.
	queueBytesMax = 64 << 20
	// bandwidthEvery gives one in that many seeds a limited bandwidth and long commands.
	bandwidthEvery = 6
)

// bottleneck is the slow link of one party.
type bottleneck struct {
	connections map[route]*connection // never iterated
	busy        []*connection         // those ready to send, in the order of their turns
	bytes       int                   // the total that has passed
}

// route names a connection. entries says that it is the one for appends and sync replies.
type route struct {
	from, to juno.NodeID
	entries  bool
}

// connection is a queue before a bottleneck.
type connection struct {
	route
	due     Micros // when the newest packet reaches the queue
	packets []*packet
	bytes   int // the size of packets, including those on their way to the queue
	passed  int // how many bytes of the first packet have passed
}

// fillBandwidth gives a share of the plans a bandwidth and long commands. It has its own random
// numbers, so that the rest of a plan does not depend on it.
func (p *Plan) fillBandwidth() {
	rng := rand.New(rand.NewPCG(p.Seed, 0x6c696e6b))
	if rng.IntN(bandwidthEvery) != 0 {
		return
	}
	// The rate is 128 KiB/s to 8 MiB/s.
	p.Net.bytesPerSecond = 128 << 10 << rng.IntN(7)
	p.textBytesMax = juno.CommandTextBytesMax >> (2 * rng.IntN(4))
	p.Net.uplinks, p.Net.stallPermille = rng.IntN(2) == 0, 10*rng.IntN(2)
	// A trickling leader pretends to have a slow link, so that style belongs to these plans.
	if p.Byzantine > 0 && rng.IntN(4) == 0 {
		p.Styles[0] = styleTrickling
	}
}

// pad lengthens the text of a command with spaces, in a plan with long commands, and until the
// cluster heals. The length is textBytesMax divided by a random power of two.
func (w *World) pad(text string) string {
	if w.plan.textBytesMax == 0 || w.healed {
		return text
	}
	return text + strings.Repeat(" ", max(w.plan.textBytesMax>>w.rng.IntN(12)-len(text), 0))
}

// enqueue sends a packet through the bottleneck of a party, which it reaches after a delay.
func (w *World) enqueue(p *packet, to juno.NodeID, after Micros) {
	b := &w.links.bottlenecks[to]
	if w.plan.Net.uplinks {
		b = &w.links.bottlenecks[p.from]
	}
	r := route{p.from, to, p.kind == consensus.KindAppend || p.kind == consensus.KindSyncReply}
	if b.connections == nil {
		b.connections = make(map[route]*connection)
	}
	if b.connections[r] == nil {
		b.connections[r] = &connection{route: r}
	}
	c := b.connections[r]
	// A full queue drops the packet, but an empty one takes a packet of any size.
	if c.bytes > 0 && c.bytes+len(p.bytes) > queueBytesMax {
		return
	}
	w.inFlight++
	// A packet never overtakes an earlier one on its connection.
	c.due, c.bytes = max(c.due, w.now+after), c.bytes+len(p.bytes)
	w.queue.plan(c.due, func() {
		if c.packets = append(c.packets, p); len(c.packets) == 1 {
			w.activate(b, c)
		}
	})
}

// activate adds a connection to those that share a bottleneck, and starts an idle bottleneck.
func (w *World) activate(b *bottleneck, c *connection) {
	if b.busy = append(b.busy, c); len(b.busy) == 1 {
		w.transmit(b)
	}
}

// transmit passes one segment of the first busy connection, and repeats that for as long as any
// connection is busy. After healing, packets take no time.
func (w *World) transmit(b *bottleneck) {
	c, rate := b.busy[0], Micros(w.plan.Net.bytesPerSecond)
	p := c.packets[0]
	size, takes := len(p.bytes)-c.passed, Micros(0)
	if !w.links.calm {
		size = min(size, int(max(rate*segmentTime/second, 1)))
		takes = Micros(size) * second / rate
	}
	w.queue.plan(w.now+takes, func() {
		b.busy, b.bytes, c.passed = b.busy[1:], b.bytes+size, c.passed+size
		whole := c.passed == len(p.bytes)
		if whole {
			w.inFlight--
			c.packets, c.bytes, c.passed = c.packets[1:], c.bytes-len(p.bytes), 0
		}
		// A connection with more packets goes to the end of the line. If it has lost a segment, it
		// first pauses for a round trip, as TCP does.
		switch net := &w.plan.Net; {
		case len(c.packets) == 0:
		case !w.links.calm && w.chance(net.stallPermille):
			w.queue.plan(w.now+2*net.DelayMax, func() { w.activate(b, c) })
		default:
			b.busy = append(b.busy, c)
		}
		if len(b.busy) > 0 {
			w.transmit(b)
		}
		if whole {
			w.deliver(p, c.to)
		} else if c.entries {
			w.arriving(p.from, c.to)
		}
	})
}

// arriving tells the processes of a party that a part of a message has reached them.
func (w *World) arriving(from, to juno.NodeID) {
	for _, n := range w.parties[to-1].hosts {
		if n.up && !n.frozen {
			n.core.Arriving(from)
		}
	}
}

package wiretest

import (
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
)

// A client opens many connections and never sends a hello. The endpoint closes them, and admits
// other connections meanwhile.
func testSilentClient(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	e, key := w.nodes[1], testKey(clientSeed)
	if err := e.SetClients([]juno.PublicKey{key.Public()}); err != nil {
		t.Fatal(err)
	}
	const many = 3 * wire.NewcomersPerAddressMax
	for range many {
		w.raw(1, key)
	}
	// Wait until at least NewcomersPerAddressMax of the connections have been refused.
	settles(t, "connections not refused", many-wire.NewcomersPerAddressMax, func() int {
		return many - int(e.Inbound().Refused())
	})
	c := w.dial(1, nil)
	c.await(t, "a client that says hello", func() bool {
		return len(c.problems) > 0 && c.problems[len(c.problems)-1] == nil
	})
	settles(t, "newcomers", 0, func() int { return e.Inbound().Newcomers })
}

// A key may have wire.ConnsPerClientMax connections. One more is refused with the code for that
// limit, and closed. Another key can still connect.
func testConnsOfOneKey(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	e := w.nodes[1]
	client, admin := testKey(clientSeed), testKey(clientSeed+1)
	err := errors.Join(e.SetClients([]juno.PublicKey{client.Public()}),
		e.SetAdmins([]juno.PublicKey{admin.Public()}))
	if err != nil {
		t.Fatal(err)
	}
	valid := wire.AppendHello(nil, &wire.Hello{
		Purpose: wire.PurposeClient, Cluster: testCluster, Key: client.Public(), Software: "raw",
	})
	var all []*raw
	for range wire.ConnsPerClientMax {
		r := w.raw(1, client)
		r.say(valid)
		if a := r.answer(); a.Code != wire.CodeOK {
			t.Fatalf("code %d %q, want 0", a.Code, a.Reason)
		}
		all = append(all, r)
	}
	one := w.raw(1, client)
	one.say(valid)
	a := one.answer()
	if a.Code != wire.CodeTooManyConns {
		t.Errorf("code %d %q, want %d", a.Code, a.Reason, wire.CodeTooManyConns)
	}
	t.Log(a.Reason)
	c := w.dial(1, func(c *wire.DialConfig) { c.Key = admin })
	c.await(t, "the administrator", func() bool {
		return len(c.problems) > 0 && c.problems[0] == nil
	})
	settles(t, "newcomers", 0, func() int { return e.Inbound().Newcomers })
	got := e.Inbound()
	if got.Clients != wire.ConnsPerClientMax || got.Admins != 1 || got.Conns != 1 {
		t.Errorf("%+v", got)
	}
	// The key may connect again as soon as one of its connections has ended.
	if err := all[0].Close(); err != nil {
		t.Fatal(err)
	}
	settles(t, "clients", wire.ConnsPerClientMax-1, func() int { return e.Inbound().Clients })
	again := w.raw(1, client)
	again.say(valid)
	if a := again.answer(); a.Code != wire.CodeOK {
		t.Errorf("code %d %q, want 0", a.Code, a.Reason)
	}
}

// A client that sends a frame beyond its limit, or more than its rate, is disconnected; a vote is
// not kept waiting.
func testFloodOfOneKey(t *testing.T, tr Transport) {
	const size = 128 << 10 // small, so that even a busy machine exceeds the rate
	var served atomic.Int64
	w := newWorld(t, tr, 2, func(c *wire.Config) {
		c.RequestBytesMax, c.RequestRateMax = size, 8*size
		c.Serve = func(juno.PublicKey, []byte, func([]byte)) { served.Add(1) }
	})
	w.connected(1, 2)
	e, key := w.nodes[1], testKey(clientSeed)
	if err := e.SetClients([]juno.PublicKey{key.Public()}); err != nil {
		t.Fatal(err)
	}
	c := w.dial(1, func(c *wire.DialConfig) { c.QueueBytesMax = 1 << 30 })
	up := func() bool { return len(c.problems) > 0 && c.problems[len(c.problems)-1] == nil }
	c.await(t, "up", up)
	c.Send(make([]byte, size+1))
	t.Log(c.problem(t, wire.ErrLost))
	c.await(t, "up again", up)
	if n := served.Load(); n != 0 {
		t.Errorf("%d frames beyond the limit were served", n)
	}
	const frames = 64
	frame := make([]byte, size)
	for range frames {
		c.Send(frame)
	}
	start := time.Now()
	w.send(2, 1, wire.LaneVotes, "vote")
	w.await("the vote", func() bool { return len(w.got[1]) == 1 })
	t.Logf("a vote took %s", time.Since(start))
	c.await(t, "cut off again", func() bool {
		cuts := 0
		for _, problem := range c.problems {
			if errors.Is(problem, wire.ErrLost) || errors.Is(problem, wire.ErrTooManyConns) {
				cuts++ // a client that reconnects within a second is refused for its rate
			}
		}
		return cuts > 1
	})
	c.await(t, "up in the end", up)
	// The rate allows a burst of 8 frames, so at least those are served.
	if n := served.Load(); n < 8 || n == frames {
		t.Errorf("%d of %d frames were served, want those of the first second", n, frames)
	}
}

// Heartbeats do not count against a client's rate, but a client that floods the node with them is
// disconnected.
func testFloodOfHeartbeats(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	e, key := w.nodes[1], testKey(clientSeed)
	if err := e.SetClients([]juno.PublicKey{key.Public()}); err != nil {
		t.Fatal(err)
	}
	r := w.raw(1, key)
	r.say(wire.AppendHello(nil, &wire.Hello{
		Purpose: wire.PurposeClient, Cluster: testCluster, Key: key.Public(), Software: "raw",
	}))
	if a := r.answer(); a.Code != wire.CodeOK {
		t.Fatalf("code %d %q, want 0", a.Code, a.Reason)
	}
	for range 1000 {
		if r.Send(nil) != nil {
			break // it was closed already
		}
	}
	settles(t, "clients", 0, func() int { return e.Inbound().Clients })
	if n := e.Inbound().Frames; n != 1 {
		t.Errorf("%d frames were refused, want 1", n)
	}
}

// The endpoint closes connections that send nothing, or only a part of the handshake.
func testHalfHandshakes(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, nil)
	greeting := tr.Greeting
	for i := range 2 * wire.NewcomersPerAddressMax {
		c, err := net.Dial("tcp", w.nodes[1].Address())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if _, err := c.Write([]byte(greeting[:i%len(greeting)])); err != nil {
			t.Log(err) // it was closed already
		}
	}
	settles(t, "newcomers", wire.NewcomersPerAddressMax, func() int {
		return w.nodes[1].Inbound().Newcomers
	})
	settles(t, "newcomers", 0, func() int { return w.nodes[1].Inbound().Newcomers })
}

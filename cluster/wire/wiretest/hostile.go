package wiretest

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
)

// raw is a connection that may break every rule of the protocol.
type raw struct {
	t testing.TB
	Raw
}

// raw connects to a node with a key.
func (w *world) raw(id juno.NodeID, key juno.PrivateKey) *raw {
	w.t.Helper()
	return &raw{w.t, w.tr.Connect(w.t, w.nodes[id].Address(), testKey(int(id)).Public(), key)}
}

func (r *raw) say(frame []byte) {
	r.t.Helper()
	if err := r.Send(frame); err != nil {
		r.t.Fatal(err)
	}
}

func (r *raw) answer() wire.Answer {
	r.t.Helper()
	b, err := r.Receive()
	if err != nil {
		r.t.Fatal(err)
	}
	a, _, err := wire.ParseAnswer(b)
	if err != nil {
		r.t.Fatal(err)
	}
	return a
}

// mallory prepares a test in which the caller plays a misbehaving node 2. It returns a world in
// which only node 1 runs, a raw connection to node 1 under the key of node 2, and a hello that is
// valid on that connection.
func mallory(t *testing.T, tr Transport) (*world, *raw, wire.Hello) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	w.peers = append(w.peers, wire.Peer{ID: 2, Address: "127.0.0.1:1", Key: testKey(2).Public()})
	if err := w.nodes[1].SetPeers(w.peers); err != nil {
		t.Fatal(err)
	}
	return w, w.raw(1, testKey(2)), wire.Hello{
		Purpose: wire.PurposeBulk, Cluster: testCluster, From: 2, To: 1, Key: testKey(2).Public(),
	}
}

// Each kind of wrong hello is refused with the matching code. A valid hello is still accepted
// afterwards, on the same connection.
func testRefusedHellos(t *testing.T, tr Transport) {
	w, m, good := mallory(t, tr)
	type hello = wire.Hello
	for _, test := range []struct {
		name string
		bend func(*hello)
		want wire.AnswerCode
	}{
		{"cluster", func(h *hello) { h.Cluster[5]++ }, wire.CodeCluster},
		{"another is meant", func(h *hello) { h.To = 3 }, wire.CodeNode},
		{"as node 3", func(h *hello) { h.From = 3 }, wire.CodeIdentity},
		{
			"with the key of node 1", func(h *hello) { h.Key = testKey(1).Public() },
			wire.CodeIdentity,
		},
		{
			"as a client", func(h *hello) { h.Purpose, h.From = wire.PurposeClient, 0 },
			wire.CodeIdentity,
		},
	} {
		h := good
		test.bend(&h)
		m.say(wire.AppendHello(nil, &h))
		if a := m.answer(); a.Code != test.want || a.Reason == "" {
			t.Errorf("%s: code %d %q, want %d", test.name, a.Code, a.Reason, test.want)
		}
	}
	other := wire.AppendHello(nil, &good)
	other[0] = 2
	m.say(other)
	if a := m.answer(); a.Code != wire.CodeVersion {
		t.Errorf("version 2: code %d %q, want %d", a.Code, a.Reason, wire.CodeVersion)
	}
	m.say(wire.AppendHello(nil, &good))
	if a := m.answer(); a.Code != wire.CodeOK {
		t.Errorf("a valid hello: code %d %q, want 0", a.Code, a.Reason)
	}
	m.say([]byte("hi"))
	w.await("the frame", func() bool { return len(w.got[1]) == 1 })
	if d := w.arrived(1)[0]; d.from != 2 || string(d.frame) != "hi" {
		t.Errorf("delivered %q from %s, want \"hi\" from node2", d.frame, d.from)
	}
}

// A frame beyond the limit ends its connection and no other.
func testOversizeFrame(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 3, func(c *wire.Config) {
		if c.ID != 2 {
			c.FrameBytesMax = 1000
		}
	})
	w.connected(1, 2, 3)
	if w.nodes[1].Send(2, wire.LaneEntries, make([]byte, 1001)) {
		t.Error("a frame beyond the limit of the sender is accepted")
	}
	w.send(2, 1, wire.LaneEntries, strings.Repeat("x", 1001))
	t.Log(w.problem(2, 1, wire.ErrLost))
	// Forget the status, so that the call of connected below waits for a new report.
	w.mu.Lock()
	delete(w.reported[2], 1)
	w.mu.Unlock()
	w.send(3, 1, wire.LaneEntries, "short")
	w.await("3's frame", func() bool { return len(w.got[1]) > 0 })
	w.connected(1, 2, 3)
	w.send(2, 1, wire.LaneEntries, strings.Repeat("x", 1000))
	w.await("2's frame", func() bool { return len(w.got[1]) == 2 })
	if got := w.arrived(1)[1]; got.from != 2 || len(got.frame) != 1000 {
		t.Errorf("delivered %d bytes from %s, want 1000 from node2", len(got.frame), got.from)
	}
}

// Bytes of another protocol end their connection and no other.
func testGarbageOnTheWire(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 2, nil)
	w.connected(1, 2)
	for _, garbage := range append([]string{
		"GET / HTTP/1.0\r\n\r\n",
		strings.Repeat("\xff", 100),
	}, tr.Garbage...) {
		c, err := net.Dial("tcp", w.nodes[1].Address())
		if err != nil {
			t.Fatal(err)
		}
		if err := c.SetDeadline(time.Now().Add(waitTimeout)); err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(c, garbage); err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(io.Discard, c); errors.Is(err, net.ErrClosed) {
			t.Error(err)
		}
		_ = c.Close()
	}
	w.send(2, 1, wire.LaneVotes, "still here")
	w.await("the frame", func() bool { return len(w.got[1]) == 1 })
}

// A node reports an answer of another version, a malformed answer, an answer from another node and
// a later refusal as the matching errors of package wire.
func testRefusedAnswers(t *testing.T, tr Transport) {
	accepted := wire.Answer{Cluster: testCluster, From: 2, Software: "other"}
	newer := wire.AppendAnswer(nil, &accepted)
	newer[0] = 9
	elsewhere, rejection := accepted, accepted
	elsewhere.From = 7
	rejection.Code, rejection.Reason = wire.CodeIdentity, "not any more"
	for _, test := range []struct {
		name  string
		frame []byte
		late  bool // after an answer with wire.CodeOK
		want  error
	}{
		{"version 9", newer, false, wire.ErrVersion},
		{"nonsense", []byte("what?"), false, wire.ErrVersion},
		{"node 7", wire.AppendAnswer(nil, &elsewhere), false, wire.ErrIdentity},
		{"nonsense later", []byte("what?"), true, wire.ErrVersion},
		{"a second acceptance", wire.AppendAnswer(nil, &accepted), true, wire.ErrVersion},
		{"a rejection", wire.AppendAnswer(nil, &rejection), true, wire.ErrIdentity},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			address, next := tr.Accept(t, testKey(2))
			w := newWorld(t, tr, 1, nil)
			err := w.nodes[1].SetPeers([]wire.Peer{{
				ID: 2, Address: address, Key: testKey(2).Public(),
			}})
			if err != nil {
				t.Fatal(err)
			}
			// The status shows the software of the urgent connection, and is reported once both
			// connections are up.
			var urgent Raw
			for range 2 {
				fake, first := next()
				h, _, err := wire.ParseHello(first)
				if err != nil {
					t.Fatal(err)
				}
				if h.Purpose == wire.PurposeUrgent {
					urgent = fake
				}
				if test.late {
					err = fake.Send(wire.AppendAnswer(nil, &accepted))
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			if test.late {
				w.await("hello accepted", func() bool {
					return w.reported[1][2].Software == "other"
				})
			}
			if err := urgent.Send(test.frame); err != nil {
				t.Fatal(err)
			}
			t.Log(w.problem(1, 2, test.want))
		})
	}
}

// Clients with hundreds of requests in flight delay a vote but do not stop it.
func testFloodOfClients(t *testing.T, tr Transport) {
	var served atomic.Int64
	w := newWorld(t, tr, 2, func(c *wire.Config) {
		c.Serve = func(_ juno.PublicKey, _ []byte, reply func([]byte)) {
			served.Add(1)
			reply([]byte("more"))
		}
	})
	const clients, window = 2, 500
	var keys []juno.PublicKey
	for i := range clients {
		keys = append(keys, testKey(clientSeed+i).Public())
	}
	if err := w.nodes[1].SetClients(keys); err != nil {
		t.Fatal(err)
	}
	w.connected(1, 2)
	request := make([]byte, 4<<10)
	for i := range clients {
		var c atomic.Pointer[wire.Conn]
		flood := w.dial(1, func(cfg *wire.DialConfig) {
			cfg.Key = testKey(clientSeed + i)
			cfg.Receive = func([]byte) { c.Load().Send(request) }
		})
		c.Store(flood.Conn)
		flood.await(t, "up", func() bool {
			return len(flood.problems) > 0 && flood.problems[0] == nil
		})
		for range window {
			flood.Send(request)
		}
	}
	var times []time.Duration
	for i := range 100 {
		start := time.Now()
		w.send(2, 1, wire.LaneVotes, fmt.Sprint(i))
		w.await("the vote", func() bool { return len(w.got[1]) == i+1 })
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	t.Logf("while %d requests were served, a vote took %s, at most %s",
		served.Load(), times[len(times)/2], times[len(times)-1])
}

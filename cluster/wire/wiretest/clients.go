package wiretest

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// clientSeed is the number of the first client's testKey. Nodes use their IDs.
const clientSeed = 1000

// caller is a client with the frames and problems that it received.
type caller struct {
	*wire.Conn
	mu       sync.Mutex
	cond     *sync.Cond
	got      []string
	problems []error // every call of OnChange; nil means that the client has connected
}

// dial begins to connect a client to a node. adapt, if not nil, changes the client's configuration
// first.
func (w *world) dial(id juno.NodeID, adapt func(*wire.DialConfig)) *caller {
	t := w.t
	t.Helper()
	c := &caller{}
	c.cond = sync.NewCond(&c.mu)
	cfg := wire.DialConfig{
		Cluster: testCluster, Address: w.nodes[id].Address(),
		Server: testKey(int(id)).Public(),
		Key:    testKey(clientSeed), Software: "test client",
		Receive: func(frame []byte) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.got = append(c.got, string(frame))
			c.cond.Broadcast()
		},
		OnChange: func(problem error) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.problems = append(c.problems, problem)
			c.cond.Broadcast()
		},
	}
	if adapt != nil {
		adapt(&cfg)
	}
	var err error
	if c.Conn, err = w.tr.Dial(cfg); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func (c *caller) await(t testing.TB, what string, holds func() bool) {
	t.Helper()
	awaitCond(t, c.cond, what, holds)
}

// problem waits for a problem that wraps kind, and returns it.
func (c *caller) problem(t testing.TB, kind error) (problem error) {
	t.Helper()
	c.await(t, kind.Error(), func() bool {
		for _, problem = range c.problems {
			if errors.Is(problem, kind) {
				return true
			}
		}
		return false
	})
	return problem
}

// echo sends every request back twice: at once with the prefix "one ", and from another goroutine
// with the prefix "two ".
func echo(client juno.PublicKey, request []byte, reply func([]byte)) {
	reply(append([]byte("one "), request...))
	go reply(append([]byte("two "), request...))
}

// A client receives all responses, and those that Serve sends at once arrive in the order of the
// requests.
func testClientAsks(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	e := w.nodes[1]
	if err := e.SetClients([]juno.PublicKey{testKey(clientSeed).Public()}); err != nil {
		t.Fatal(err)
	}
	c := w.dial(1, nil)
	const requests = 100
	for i := range requests {
		if !c.Send(fmt.Appendf(nil, "%d", i)) {
			t.Fatalf("request %d: refused, want accepted", i)
		}
	}
	c.await(t, "all responses", func() bool { return len(c.got) == 2*requests })
	next := 0
	for _, got := range c.got {
		if n, ok := strings.CutPrefix(got, "one "); ok {
			if want := fmt.Sprint(next); n != want {
				t.Fatalf("response %q, want %q", n, want)
			}
			next++
		}
	}
	if err := c.Err(); err != nil {
		t.Error(err)
	}
}

// A client that revokes its own key still receives the answer to that request. No other request is
// served under the key.
func testAnEndedKeyGetsItsAnswer(t *testing.T, tr Transport) {
	requests, replies := make(chan string, 4), make(chan func([]byte), 4)
	w := newWorld(t, tr, 1, func(c *wire.Config) {
		c.Serve = func(_ juno.PublicKey, request []byte, reply func([]byte)) {
			requests <- string(request)
			replies <- reply
		}
	})
	e := w.nodes[1]
	if err := e.SetClients([]juno.PublicKey{testKey(clientSeed).Public()}); err != nil {
		t.Fatal(err)
	}
	ended, other := w.dial(1, nil), w.dial(1, nil)
	ended.Send([]byte("end my key"))
	answer := <-replies
	if err := e.SetClients([]juno.PublicKey{testKey(clientSeed + 1).Public()}); err != nil {
		t.Fatal(err)
	}
	later := w.dial(1, func(c *wire.DialConfig) { c.Key = testKey(clientSeed + 1) })
	// Once this request has been served, the executor has also processed the removal of the first
	// key.
	later.Send([]byte("of the new key"))
	<-replies
	other.Send([]byte("of the ended key"))
	answer([]byte("it has ended"))
	ended.await(t, "the answer", func() bool { return len(ended.got) == 1 })
	later.Send([]byte("the last"))
	<-replies
	close(requests)
	for request := range requests {
		if request == "of the ended key" {
			t.Errorf("%q was served", request)
		}
	}
}

// A client reconnects by itself when a node restarts.
func testClientSurvivesNode(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	clients := []juno.PublicKey{testKey(clientSeed).Public()}
	if err := w.nodes[1].SetClients(clients); err != nil {
		t.Fatal(err)
	}
	c := w.dial(1, nil)
	c.await(t, "up", func() bool { return len(c.problems) > 0 && c.problems[0] == nil })
	address := w.nodes[1].Address()
	w.shut(1)
	c.problem(t, wire.ErrLost)
	if err := w.open(1, address).SetClients(clients); err != nil {
		t.Fatal(err)
	}
	c.await(t, "up again", func() bool { return c.problems[len(c.problems)-1] == nil })
	c.Send([]byte("still there"))
	c.await(t, "both responses", func() bool { return len(c.got) == 2 })
}

// A client that closes a connection because the node sent too long a frame reports that reason.
func testClientGetsTooMuch(t *testing.T, tr Transport) {
	address, next := tr.Accept(t, testKey(1))
	w := newWorld(t, tr, 1, nil)
	c := w.dial(1, func(c *wire.DialConfig) { c.Address, c.FrameBytesMax = address, 1000 })
	fake, _ := next()
	accepted := wire.AppendAnswer(nil, &wire.Answer{Cluster: testCluster, From: 1})
	err := errors.Join(fake.Send(accepted), fake.Send(make([]byte, 1001)))
	if err != nil {
		t.Fatal(err)
	}
	got := c.problem(t, wire.ErrLost).Error()
	if !strings.Contains(got, "sent a frame of 1001 bytes; expected at most 1000") {
		t.Errorf("the client says %q", got)
	}
}

// Each mistake in a client's configuration is reported as the matching error of package wire.
func testClientIsRefused(t *testing.T, tr Transport) {
	serve := func(c *wire.Config) { c.Serve = echo }
	w := newWorld(t, tr, 2, serve)
	e := w.nodes[1]
	known := testKey(clientSeed)
	if err := e.SetClients([]juno.PublicKey{known.Public()}); err != nil {
		t.Fatal(err)
	}
	type config = wire.DialConfig
	for _, test := range []struct {
		name  string
		adapt func(*wire.DialConfig)
		want  error
	}{
		{"unknown key", func(c *config) { c.Key = testKey(clientSeed + 1) }, wire.ErrNotAdmitted},
		{"other cluster", func(c *config) { c.Cluster = juno.ClusterID{9} }, wire.ErrCluster},
		{"wrong key", func(c *config) { c.Server = testKey(7).Public() }, wire.ErrWrongKey},
		{"a node is no client", func(c *config) { c.Key = testKey(2) }, wire.ErrIdentity},
		{"no name", func(c *config) { c.Address = "nowhere.invalid:1" }, wire.ErrUnreachable},
		{"no port", func(c *config) { c.Address = "127.0.0.1" }, wire.ErrUnreachable},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := w.dial(1, test.adapt)
			t.Log(c.problem(t, test.want))
			if err := c.Err(); err == nil {
				t.Error("no connection: got no error")
			}
		})
	}
}

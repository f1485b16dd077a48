package wiretest

import (
	"io"
	"math"
	"math/rand/v2"
	"net"
	"runtime"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// cutAfter starts a proxy for one connection to a node, and returns its address. The proxy closes
// the connection after up bytes to the node or down bytes from the node.
func cutAfter(t testing.TB, node string, up, down int64) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		client, err := l.Accept()
		_ = l.Close()
		if err != nil {
			return
		}
		defer client.Close()
		server, err := net.Dial("tcp", node)
		if err != nil {
			return
		}
		defer server.Close()
		ended := make(chan struct{}, 2)
		pass := func(to io.Writer, from io.Reader, most int64) {
			_, _ = io.CopyN(struct{ io.Writer }{to}, from, most) // either end may close
			ended <- struct{}{}
		}
		go pass(server, client, up)
		go pass(client, server, down)
		<-ended
	}()
	return l.Addr().String()
}

// step returns how many more bytes the next attempt lets through. It is random, so that different
// runs cut at different bytes.
func step() int64 { return 1 + rand.Int64N(3) }

// A connection that breaks in the middle of a handshake leaves no descriptor and no goroutine
// behind, at either end.
func testCutHandshakes(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, func(c *wire.Config) { c.Serve = echo })
	e, key := w.nodes[1], testKey(clientSeed)
	if err := e.SetClients([]juno.PublicKey{key.Public()}); err != nil {
		t.Fatal(err)
	}
	// reaches connects a client through cutAfter, and reports whether its hello was accepted.
	reaches := func(up, down int64) bool {
		problems := make(chan error, 9)
		c, err := tr.Dial(wire.DialConfig{
			Cluster: testCluster, Address: cutAfter(t, e.Address(), up, down),
			Server: testKey(1).Public(), Key: key, Receive: func([]byte) {},
			OnChange: func(problem error) { problems <- problem },
		})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		return <-problems == nil
	}
	reaches(math.MaxInt64, math.MaxInt64) // opens descriptors that the runtime keeps
	settles(t, "clients", 0, func() int { return e.Inbound().Clients })
	files, goroutines := OpenFiles(t), runtime.NumGoroutine()
	// Cut later and later, until a client gets through: first in the bytes to the node, and then in
	// the bytes from it.
	cut := int64(0)
	for ; !reaches(cut, math.MaxInt64); cut += step() {
	}
	t.Logf("a client got through when %d bytes did", cut)
	for cut = 0; !reaches(math.MaxInt64, cut); cut += step() {
	}
	t.Logf("and when %d bytes of the node did", cut)
	settles(t, "newcomers", 0, func() int { return e.Inbound().Newcomers })
	settles(t, "open files", files, func() int { return OpenFiles(t) })
	settles(t, "goroutines", goroutines, runtime.NumGoroutine)
}

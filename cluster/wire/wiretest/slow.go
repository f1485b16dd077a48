package wiretest

import (
	"crypto/rand"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"juno/cluster/wire"
)

// slowly starts a proxy to a node, and returns its address. The proxy passes at most rate bytes per
// second from each connection to the node.
func slowly(t testing.TB, node string, rate int) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	const parts = 20 // of a second
	pass := func(client net.Conn) {
		defer client.Close()
		server, err := net.Dial("tcp", node)
		if err != nil {
			return
		}
		defer server.Close()
		go func() {
			defer client.Close()
			_, _ = io.Copy(client, server) // either end may close
		}()
		_ = client.(*net.TCPConn).SetReadBuffer(rate / parts)
		for tick := time.NewTicker(time.Second / parts); ; <-tick.C {
			if _, err := io.CopyN(server, client, int64(rate/parts)); err != nil {
				tick.Stop()
				return
			}
		}
	}
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go pass(conn)
		}
	}()
	return l.Addr().String()
}

// A frame arrives even if its transfer takes longer than wire.HeartbeatTTL.
func testSlowLink(t *testing.T, tr Transport) {
	t.Parallel() // it waits
	const rate = 1 << 20
	w := newWorld(t, tr, 2, nil)
	w.connected(1, 2)
	peers := slices.Clone(w.peers)
	peers[1].Address = slowly(t, peers[1].Address, rate)
	if err := w.nodes[1].SetPeers(peers); err != nil {
		t.Fatal(err)
	}
	w.reaches(1, 2, wire.LaneVotes, "short")
	start := time.Now()
	noise := make([]byte, int(wire.HeartbeatTTL.Seconds()+1)*rate) // which nothing compresses
	_, _ = rand.Read(noise)
	long := string(noise)
	w.send(1, 2, wire.LaneEntries, long)
	w.await("the long frame", func() bool {
		return slices.ContainsFunc(w.got[2], func(d delivery) bool {
			return string(d.frame) == long
		})
	})
	if took := time.Since(start); took < wire.HeartbeatTTL {
		t.Errorf("the frame took %s, want longer than a heartbeat may", took)
	}
}

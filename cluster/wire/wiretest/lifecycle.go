package wiretest

import (
	"context"
	"fmt"
	"net"
	"os"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
	"juno/internal/test/testcluster"
)

// OpenFiles returns the number of open descriptors of this process. It skips the test if the system
// does not list them.
func OpenFiles(t testing.TB) int {
	all, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Skip("no list of open files here:", err)
	}
	return len(all)
}

// settles polls until count returns at most the bound most, and fails the test after waitTimeout.
// Counts fall with a delay: a goroutine that has ended, for example, may still be counted for a
// moment.
func settles(t testing.TB, what string, most int, count func() int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	if err := testcluster.Poll(ctx, func() error {
		if n := count(); n > most {
			return fmt.Errorf("%d %s, want at most %d", n, what, most)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
}

// Close leaves no descriptor and no goroutine behind, whatever was in progress.
func testCloseLeavesNothing(t *testing.T, tr Transport) {
	// life runs a world from its start to its end. It closes node 1 while frames are under way and
	// two of its peers are unreachable.
	life := func(name string) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tr, 3, func(c *wire.Config) { c.Serve = echo })
			w.peers = append(w.peers,
				wire.Peer{ID: 4, Address: "127.0.0.1:1", Key: testKey(4).Public()},
				wire.Peer{ID: 5, Address: "nowhere.invalid:1", Key: testKey(5).Public()})
			for _, e := range w.nodes {
				if err := e.SetPeers(w.peers); err != nil {
					t.Fatal(err)
				}
				err := e.SetClients([]juno.PublicKey{testKey(clientSeed).Public()})
				if err != nil {
					t.Fatal(err)
				}
			}
			c := w.dial(1, nil)
			w.connected(1, 2, 3)
			c.await(t, "up", func() bool { return slices.Contains(c.problems, nil) })
			for range 100 {
				w.send(1, 2, wire.LaneEntries, "under way")
				c.Send([]byte("under way"))
			}
			w.problem(1, 4, wire.ErrUnreachable)
			start := time.Now()
			w.shut(1)
			if took := time.Since(start); took > waitTimeout {
				t.Errorf("close took %s, want at most %s", took, waitTimeout)
			}
			c.problem(t, wire.ErrLost)
		})
	}
	life("first") // opens descriptors that the runtime keeps
	files, goroutines := OpenFiles(t), runtime.NumGoroutine()
	for i := range 5 {
		life(fmt.Sprint("life ", i))
	}
	settles(t, "open files", files, func() int { return OpenFiles(t) })
	settles(t, "goroutines", goroutines, runtime.NumGoroutine)
}

// A program that restarts its node listens on the same address at once.
func testCloseFreesThePort(t *testing.T, tr Transport) {
	address := testcluster.Address(t, 1)
	for restarts := range 100 {
		e, err := tr.Listen(wire.Config{
			Cluster: testCluster, ID: 1, Key: testKey(1), Listen: address,
			Deliver: func(juno.NodeID, []byte) {},
		})
		if err != nil {
			t.Fatalf("after %d restarts: %v", restarts, err)
		}
		if err := e.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// Listen fails for an address that is in use or invalid. It accepts an empty host, an interface and
// a host name.
func testListenErrors(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 1, nil)
	taken := w.nodes[1].Address()
	for _, listen := range []string{
		taken, "127.0.0.1", "127.0.0.1:x", "nowhere.invalid:0", ":99999",
	} {
		e, err := tr.Listen(wire.Config{
			Cluster: testCluster, ID: 2, Key: testKey(2), Listen: listen,
			Deliver: func(juno.NodeID, []byte) {},
		})
		if err == nil {
			t.Errorf("listen on %s: got address %s, want an error", listen, e.Address())
			_ = e.Close()
			continue
		}
		t.Log(err)
	}
	for _, listen := range []string{":0", "lo:0", "localhost:0"} {
		if listen == "lo:0" {
			if _, err := net.InterfaceByName("lo"); err != nil {
				continue
			}
		}
		e, err := tr.Listen(wire.Config{
			Cluster: testCluster, ID: 2, Key: testKey(2), Listen: listen,
			Deliver: func(juno.NodeID, []byte) {},
		})
		if err != nil {
			t.Errorf("listen on %s: %v", listen, err)
			continue
		}
		_ = e.Close()
	}
}

// When a node changes its key, the others accept frames under the new key and none under the old.
func testPeerChangesItsKey(t *testing.T, tr Transport) {
	var replaced atomic.Bool
	w := newWorld(t, tr, 3, func(c *wire.Config) {
		report := c.OnChange
		c.OnChange = func(s wire.PeerStatus) {
			if c.ID != 2 || !replaced.Load() {
				report(s)
			}
		}
	})
	w.connected(1, 2, 3)
	old := w.nodes[2]
	delete(w.nodes, 2)
	defer func() { _ = old.Close() }()
	replaced.Store(true)
	w.mu.Lock()
	delete(w.reported, 2) // from here on, only the new endpoint reports
	w.mu.Unlock()

	w.adapt = func(c *wire.Config) {
		if c.ID == 2 {
			c.Key = testKey(22)
		}
	}
	fresh := w.open(2, "127.0.0.1:0")
	before := w.peers[1]
	w.peers[1] = wire.Peer{ID: 2, Address: fresh.Address(), Key: testKey(22).Public()}
	for id, e := range w.nodes {
		if err := e.SetPeers(w.peers); err != nil {
			t.Fatal(err)
		}
		if id != 2 {
			w.await("connected to the new one", func() bool {
				s := w.reported[id][2]
				return s.Connected && s.Key != before.Key
			})
		}
	}
	w.connected(1, 2, 3)
	refused := w.nodes[1].Inbound().Refused()
	if !old.Send(1, wire.LaneVotes, []byte("as before")) {
		t.Error("send: refused by the lane of the sender, want accepted")
	}
	// Wait for one more refusal. The count is 1 until then, and 0 afterwards.
	settles(t, "frames not refused", 0, func() int {
		return int(refused + 1 - min(refused+1, w.nodes[1].Inbound().Refused()))
	})
	w.reaches(2, 1, wire.LaneVotes, "with the new key")
	if got := string(w.arrived(1)[0].frame); got != "with the new key" {
		t.Errorf("delivered %q, want \"with the new key\"", got)
	}
}

// Frames of a removed peer are refused, and accepted again once it is added again.
func testPeerLeavesAndReturns(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 3, nil)
	w.connected(1, 2, 3)
	if err := w.nodes[1].SetPeers(w.peers[:2]); err != nil {
		t.Fatal(err)
	}
	w.problem(1, 3, wire.ErrClosed)
	if w.nodes[1].Send(3, wire.LaneVotes, []byte("x")) {
		t.Error("send to a node that is not a peer: accepted, want refused")
	}
	refused := w.nodes[1].Inbound().Refused() // the first handshakes preceded SetPeers
	w.send(3, 1, wire.LaneVotes, "not heard")
	// Wait for one more refusal. The count is 1 until then, and 0 afterwards.
	settles(t, "frames not refused", 0, func() int {
		return int(refused + 1 - min(refused+1, w.nodes[1].Inbound().Refused()))
	})
	if got := w.arrived(1); len(got) > 0 {
		t.Errorf("delivered %q of a node that is not a peer", got[0].frame)
	}
	if err := w.nodes[1].SetPeers(w.peers); err != nil {
		t.Fatal(err)
	}
	w.connected(1, 2, 3)
	w.reaches(3, 1, wire.LaneVotes, "heard")
	w.reaches(1, 3, wire.LaneVotes, "heard")
}

// While a peer receives nothing, its votes queue apart from its entries, full lanes refuse frames,
// and other peers are not affected.
func testSlowPeer(t *testing.T, tr Transport) {
	release := make(chan struct{})
	var w *world
	w = newWorld(t, tr, 3, func(c *wire.Config) {
		c.LaneBytesMax = [wire.LaneCount]int{1000, 1000, 8 << 20, 8 << 20}
		if c.ID == 2 {
			c.Deliver = func(from juno.NodeID, frame []byte) {
				<-release
				w.deliver(2, from, frame[:min(20, len(frame))])
			}
		}
	})
	w.connected(1, 2, 3)
	entry := make([]byte, 1<<20)
	bulk := 0
	for w.nodes[1].Send(2, wire.LaneEntries, entry) {
		if bulk++; bulk > 1000 {
			t.Fatal("peer that receives nothing: accepted 1000 MiB for it")
		}
	}
	for i := range 500 {
		w.send(1, 2, wire.LaneVotes, fmt.Sprintf("vote %04d", i))
	}
	w.send(1, 3, wire.LaneEntries, "to another")
	w.await("the frame to another", func() bool { return len(w.got[3]) == 1 })
	s := w.nodes[1].Status()[0]
	if s.ID != 2 || !s.Connected || s.Dropped == 0 {
		t.Errorf("status of a slow peer: got %+v, want connected with dropped frames", s)
	}
	close(release)
	last := "vote 0499"
	w.await("the last vote", func() bool {
		for _, d := range w.got[2] {
			if string(d.frame) == last {
				return true
			}
		}
		return false
	})
	arrived := w.arrived(2) // entries may still follow
	if n := len(arrived); n > 500+bulk {
		t.Errorf("delivered %d frames, want at most %d", n, 500+bulk)
	}
	ahead := 0
	for _, d := range arrived {
		// The entries consist of zeros, and the votes of text.
		if d.frame[0] == 0 {
			ahead++
		}
	}
	t.Logf("%d MiB of entries sent, %d arrived before the last vote", bulk, ahead)
}

// A peer that accepts connections but never answers is unreachable.
func testSilentPeer(t *testing.T, tr Transport) {
	t.Parallel()
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = silent.Close() })
	w := newWorld(t, tr, 1, nil)
	err = w.nodes[1].SetPeers([]wire.Peer{
		{ID: 2, Address: silent.Addr().String(), Key: testKey(2).Public()},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Log(w.problem(1, 2, wire.ErrUnreachable))
}

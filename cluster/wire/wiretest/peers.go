package wiretest

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/cluster/wire"
)

// Four nodes all send to each other. The frames of each sender arrive completely and in order, and
// the status counts them.
func testNodesExchangeFrames(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 4, nil)
	const frames = 300
	for i := range frames {
		for from := range w.nodes {
			for to := range w.nodes {
				if from != to {
					w.send(from, to, wire.LaneEntries, fmt.Sprintf("%s %d", from, i))
				}
			}
		}
	}
	w.await("all frames", func() bool {
		for id := range w.nodes {
			if len(w.got[id]) < 3*frames {
				return false
			}
		}
		return true
	})
	for id := range w.nodes {
		next := make(map[juno.NodeID]int)
		for _, d := range w.arrived(id) {
			want := fmt.Sprintf("%s %d", d.from, next[d.from])
			if got := string(d.frame); got != want {
				t.Fatalf("%s got %q, want %q", id, got, want)
			}
			next[d.from]++
		}
	}
	w.connected(1, 2, 3, 4)
	for _, s := range w.nodes[1].Status() {
		if s.FramesIn != frames || s.FramesOut != frames || s.Problem != nil ||
			s.Software != "test" {
			t.Errorf("status of %s: got %+v, want %d frames both ways and no problem",
				s.ID, s, frames)
		}
	}
}

// Two nodes reconnect by themselves each time that one of them restarts.
func testPeerRestarts(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 2, nil)
	w.connected(1, 2)
	for round := range 3 {
		address := w.nodes[2].Address()
		w.shut(2)
		w.await("1 loses 2", func() bool { return !w.reported[1][2].Connected })
		w.mu.Lock()
		delete(w.reported, 2)
		w.mu.Unlock()
		w.open(2, address)
		w.connected(1, 2)
		text := fmt.Sprintf("round %d", round)
		w.reaches(1, 2, wire.LaneVotes, text)
		w.reaches(2, 1, wire.LaneCommands, text)
	}
}

// Each mistake in the list of peers is reported as a different error.
func testProblemsAreDistinct(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 2, func(c *wire.Config) {
		if c.ID == 3 {
			c.Cluster = juno.ClusterID{5}
		}
	})
	w.connected(1, 2)
	three := w.open(3, "127.0.0.1:0")
	at := func(address string, key int) wire.Peer {
		return wire.Peer{ID: 3, Address: address, Key: testKey(key).Public()}
	}
	for _, test := range []struct {
		name string
		peer wire.Peer
		want error
	}{
		{"nothing listens", at("127.0.0.1:1", 3), wire.ErrUnreachable},
		{"wrong key", at(w.nodes[2].Address(), 3), wire.ErrWrongKey},
		{"other node with its key", at(w.nodes[2].Address(), 2), wire.ErrIdentity},
		{"not in its list", at(three.Address(), 3), nil},
	} {
		peers := append(w.peers[:2:2], test.peer)
		err := w.nodes[1].SetPeers(peers)
		// SetPeers itself returns an error for this list, because two peers would have the same
		// key.
		if test.name == "other node with its key" {
			if err == nil {
				t.Errorf("set peers: %s: got no error", test.name)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		// Node 3 has node 1 among its peers, so the handshake succeeds. It then refuses the hello,
		// because it belongs to another cluster.
		if test.want == nil {
			t.Log(w.problem(1, 3, wire.ErrCluster))
			continue
		}
		t.Log(w.problem(1, 3, test.want))
	}
	// Once node 3 has no peers, its handshake refuses the key of node 1. Node 1 removes the peer
	// and adds it again, to start with new connections.
	if err := three.SetPeers(nil); err != nil {
		t.Fatal(err)
	}
	if err := w.nodes[1].SetPeers(w.peers[:2]); err != nil {
		t.Fatal(err)
	}
	w.problem(1, 3, wire.ErrClosed)
	if err := w.nodes[1].SetPeers(append(w.peers[:2:2], at(three.Address(), 3))); err != nil {
		t.Fatal(err)
	}
	t.Log(w.problem(1, 3, wire.ErrNotAdmitted))
	w.connected(1, 2)
}

// A node whose key was replaced in a peer's list learns that it is not admitted there, so that it
// does not send frames in vain. Its other connections stay up.
func testReplacedKeyIsRejected(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 3, nil)
	w.connected(1, 2, 3)
	peers := slices.Clone(w.peers)
	peers[2].Key = testKey(99).Public()
	if err := w.nodes[1].SetPeers(peers); err != nil {
		t.Fatal(err)
	}
	w.await("node3 is not admitted", func() bool {
		return errors.Is(w.reported[3][1].Problem, wire.ErrNotAdmitted)
	})
	w.mu.Lock()
	defer w.mu.Unlock()
	if p := w.reported[3][2]; !p.Connected || p.Problem != nil {
		t.Errorf("status of node2 at node3: got %+v, want connected", p)
	}
}

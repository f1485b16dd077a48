package wiretest

import (
	"testing"

	"juno/cluster/wire"
)

// testTwoProcesses runs a node a second time, from a copy of its keys, and checks that the other
// node notices. A node that merely restarts, however often, must not be reported.
func testTwoProcesses(t *testing.T, tr Transport) {
	w := newWorld(t, tr, 2, nil)
	w.connected(1, 2)
	for range 2 * wire.RivalsMin {
		before := len(w.arrived(1))
		w.send(2, 1, wire.LaneVotes, "here I am")
		w.await("a frame", func() bool { return len(w.got[1]) > before })
		w.shut(2)
		w.await("a broken connection", func() bool { return !w.reported[1][2].Connected })
		w.open(2, w.peers[1].Address)
		w.connected(1, 2)
	}
	w.await("no word of two processes", func() bool { return w.reported[1][2].Twice.IsZero() })
	first := w.nodes[2]
	defer func() {
		if err := first.Close(); err != nil {
			t.Error(err)
		}
	}()
	second := w.open(2, "127.0.0.1:0")
	// Both processes send a frame after every change, for example when one of them reconnects.
	w.await("a node that runs twice", func() bool {
		first.Send(1, wire.LaneVotes, []byte("here I am"))
		second.Send(1, wire.LaneVotes, []byte("here I am"))
		return !w.reported[1][2].Twice.IsZero()
	})
}

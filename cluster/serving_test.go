package cluster

import (
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// acceptingTransport takes every frame.
type acceptingTransport struct{ Transport }

func (acceptingTransport) Send(juno.NodeID, Lane, []byte) bool { return true }

// A node at rest would answer only one sync request in restTicks.
func TestANodeThatServesEntriesDoesNotRest(t *testing.T) {
	h := newHouse(t)
	if err := h.n.Stop(); err != nil {
		t.Fatal(err)
	}
	h.n.transport = acceptingTransport{}
	defer func() { h.n.transport = nil }()
	for _, entries := range [][]juno.Entry{nil, {{Index: 1, Type: juno.EntryNoop}}} {
		h.n.idle = true
		reply := &consensus.SyncReply{Node: 1, Nonce: 1, Entries: entries}
		h.n.send([]consensus.Out{{To: []juno.NodeID{2}, Message: reply}})
		if got, want := h.n.idle, len(entries) == 0; got != want {
			t.Errorf("after a reply with %d entries idle is %v, want %v", len(entries), got, want)
		}
	}
}

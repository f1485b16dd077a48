package consensus_test

import (
	"slices"
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// isAppendTo4 keeps the leader from bringing node 4 up to date.
func isAppendTo4(p packet) bool { return p.to == 4 && p.message.Kind() == consensus.KindAppend }

// While a reply is arriving nobody is asked, but a peer that never ends it holds the node for no
// longer than 8 Te.
func TestReplyThatTrickles(t *testing.T) {
	const te = 40
	w := leftBehind(t, te)
	slow := 0
	var asked []int // ticks
	for tick := 0; len(asked) < 2 && tick < 10*te; tick++ {
		if slow != 0 {
			w.node(4).core.Arriving(juno.NodeID(slow))
		}
		for _, n := range w.nodes {
			n.tick()
		}
		w.wire = slices.DeleteFunc(w.wire, func(p packet) bool {
			if _, ok := p.message.(*consensus.SyncRequest); !ok {
				return isAppendTo4(p)
			}
			if p.to == slow {
				t.Errorf("tick %d: the request is repeated while its reply arrives", tick)
			}
			slow, asked = p.to, append(asked, tick)
			return true
		})
		w.settle(func(packet) bool { return true })
	}
	if len(asked) != 2 || asked[1]-asked[0] < 8*te {
		t.Errorf("requests at ticks %v, want a second one after 8 to 10 times %d", asked, te)
	}
}

// A peer may repeat a request while its reply is arriving.
func TestRepetitionIsNotAnsweredInFull(t *testing.T) {
	w := newWorld(4, 0, scenarioLimits(), noMutant)
	for _, n := range w.nodes {
		if err := n.start(); err != nil {
			t.Fatal(err)
		}
	}
	all := func(packet) bool { return true }
	w.settle(all)
	w.node(4).crash()
	w.node(1).pool.add(juno.Entry{Type: juno.EntryCommand, Payload: make([]byte, 5000)})
	w.node(1).tick()
	w.settle(all)
	if err := w.node(4).start(); err != nil {
		t.Fatal(err)
	}
	var request *packet
	for request == nil {
		for _, n := range w.nodes {
			n.tick()
		}
		w.wire = slices.DeleteFunc(w.wire, func(p packet) bool {
			if _, ok := p.message.(*consensus.SyncRequest); ok {
				request = &p
				return true
			}
			return isAppendTo4(p)
		})
		w.settle(all)
	}
	var replies []packet
	for _, want := range []int{1, 0, 0} {
		w.node(request.to).tick()
		w.wire = nil
		if err := w.receive(*request); err != nil {
			t.Fatal(err)
		}
		replies = append(replies, w.wire[0])
		if got := len(w.wire[0].message.(*consensus.SyncReply).Entries); got != want {
			t.Errorf("reply %d has %d entries, want %d", len(replies), got, want)
		}
	}
	// If the first reply is lost, the second leads to a new request.
	if err := w.receive(replies[1]); err != nil {
		t.Fatal(err)
	}
	for range 20 {
		w.node(4).tick()
		w.wire = slices.DeleteFunc(w.wire, isAppendTo4)
		w.settle(func(p packet) bool { return !isAppendTo4(p) })
	}
	if got := w.node(4).core.Status().Committed.Index; got != 2 {
		t.Errorf("node 4 has committed %d, want 2", got)
	}
}

package consensus_test

import (
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// twoVotes is sound evidence that a voter voted for two chains in a term.
func (w *world) twoVotes(liar int, t juno.Term) *consensus.Evidence {
	var votes []juno.SignedVote
	for _, b := range []byte{1, 2} {
		v := &consensus.Vote{}
		v.Term, v.Node = t, juno.NodeID(liar)
		v.Accepted = &juno.Pos{Index: 1, Hash: juno.Hash{b}}
		v.Committed = juno.Pos{Hash: w.cluster}
		consensus.Sign(v, scribe{w, fakeKey('n', liar)})
		votes = append(votes, v.SignedVote)
	}
	return &consensus.Evidence{What: consensus.EvidenceTwoVotes, Votes: votes}
}

// evidenceLike returns how many records a node has written that convict the same node, in the same
// epoch, of the same.
func (n *node) evidenceLike(e *consensus.Evidence) (count int) {
	node, term := e.Accused()
	for _, r := range n.disk.history {
		if r.Kind != juno.RecordEvidence {
			continue
		}
		old, err := consensus.ParseEvidence(r.Bytes)
		if err != nil {
			panic(err)
		}
		oldNode, oldTerm := old.Accused()
		if oldNode == node && oldTerm.Epoch() == term.Epoch() && old.What == e.What {
			count++
		}
	}
	return count
}

// startLiar starts a cluster whose last voter lies.
func startLiar(t *testing.T, voters int) *world {
	t.Helper()
	w := newWorld(voters, 0, consensus.DefaultLimits(), noMutant)
	for id := 1; id < voters; id++ {
		if err := w.node(id).start(); err != nil {
			t.Fatal(err)
		}
	}
	w.node(voters).byz = true
	w.settle(func(packet) bool { return true })
	return w
}

// TestEvidenceWithoutEnd lets a voter contradict itself in every term that there is. Terms are 32
// bits, and a log that grew by a record for each would fill the disk of every correct node.
func TestEvidenceWithoutEnd(t *testing.T) {
	const lies = 2000
	w := startLiar(t, 4)
	followed := 0
	for i := range juno.Term(lies) {
		w.post(4, 1, w.twoVotes(4, 5+i)) // to one node only: it tells the others
		followed += w.settle(func(packet) bool { return true }) - 1
	}
	for id := 1; id <= 3; id++ {
		if got, want := w.node(id).evidenceLike(w.twoVotes(4, 5)), 1; got != want {
			t.Errorf("node %d keeps %d records of one liar and kind, want %d", id, got, want)
		}
	}
	if most := 3 * 3; followed > most { // each correct node tells its peers once
		t.Errorf("%d lies made correct nodes send %d messages, at most %d", lies, followed, most)
	}
}

// TestEvidenceStorm sends the lies all at once, to all nodes. The Byzantine node then stops
// sending, and the other nodes must stop too.
func TestEvidenceStorm(t *testing.T) {
	for _, voters := range []int{4, 7, 10} {
		w := startLiar(t, voters)
		for i := range juno.Term(600) {
			w.post(voters, 1+int(i)%(voters-1), w.twoVotes(voters, 5+i))
		}
		rounds := 0
		for ; len(w.wire) > 0 && rounds < 5; rounds++ {
			wire := w.wire
			w.wire = nil
			for _, p := range wire {
				_ = w.receive(p)
			}
		}
		if len(w.wire) > 0 {
			t.Errorf("%d voters: %d messages are on their way after %d rounds", voters, len(w.wire),
				rounds)
		}
	}
}

// TestEvidenceRemembered restarts a node again and again: what is on its disk is not written anew.
func TestEvidenceRemembered(t *testing.T) {
	w := startLiar(t, 4)
	for i := range juno.Term(20) {
		w.post(4, 1, w.twoVotes(4, 5+i))
		w.settle(func(packet) bool { return true })
		w.node(1).crash()
		if err := w.node(1).start(); err != nil {
			t.Fatal(err)
		}
	}
	if got, want := w.node(1).evidenceLike(w.twoVotes(4, 5)), 1; got != want {
		t.Errorf("after 20 restarts there are %d records, want %d", got, want)
	}
}

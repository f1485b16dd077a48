package consensus_test

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// leftBehind returns a cluster whose node 4 has missed 40 batches of four entries, and hears the
// votes of the others but no append. A sync reply holds three entries.
func leftBehind(t *testing.T, electionTicks uint64) *world {
	t.Helper()
	limits := scenarioLimits()
	limits.ElectionTicks = electionTicks
	entry := juno.Entry{Payload: []byte("00-0")}
	limits.SyncBytesMax = 3 * juno.EntryBytes(&entry)
	limits.WindowBytesMax = 4 * limits.SyncBytesMax
	w := newWorld(4, 0, limits, noMutant)
	for _, n := range w.nodes {
		if err := n.start(); err != nil {
			t.Fatal(err)
		}
	}
	w.settle(func(packet) bool { return true })
	w.node(4).crash()
	for i := range 40 {
		leader := w.node(1)
		for j := range 4 {
			payload := fmt.Appendf(nil, "%02d-%d", i, j)
			leader.pool.add(juno.Entry{Type: juno.EntryCommand, Payload: payload})
		}
		leader.tick()
		w.settle(func(packet) bool { return true })
	}
	if err := w.node(4).start(); err != nil {
		t.Fatal(err)
	}
	return w
}

// fetchWith runs a cluster until node 4 has caught up, and changes the sync replies on their way.
func fetchWith(t *testing.T, w *world, change func(*consensus.SyncReply)) {
	t.Helper()
	const want = 1 + 40*4
	for range 3000 {
		for _, n := range w.nodes {
			n.tick()
		}
		w.settle(func(p packet) bool {
			kind := p.message.Kind()
			return kind != consensus.KindSyncReply && (kind != consensus.KindAppend || p.to != 4)
		})
		held := w.wire
		w.wire = nil
		for _, p := range held {
			if m, ok := p.message.(*consensus.SyncReply); ok {
				change(m)
				p.bytes = consensus.Encode(m)
				_ = w.receive(p) // a refusal shows as a node that stays behind
			}
		}
		if len(w.faults) > 0 {
			t.Fatal(w.faults)
		}
		if w.node(4).core.Status().Committed.Index >= want {
			return
		}
	}
	t.Fatalf("node 4 has committed %s, want %d", w.node(4).core.Status().Committed, want)
}

// A peer may send a certificate beyond the entries of a reply, also if these reach another one.
func TestCertificatesAheadOfTheEntries(t *testing.T) {
	w := leftBehind(t, 20)
	fetchWith(t, w, func(m *consensus.SyncReply) {
		if n := len(m.Entries); n > 0 {
			if next, ok := w.node(int(m.Node)).disk.Certificate(m.Entries[n-1].Index + 1); ok {
				m.Proof = next
			}
		}
	})
}

// A peer that becomes the source, and then repeats one entry for ever, only delays the node.
func TestSourceThatProvesNothing(t *testing.T) {
	w := leftBehind(t, 20)
	var first *consensus.SyncReply
	repeats := 0
	fetchWith(t, w, func(m *consensus.SyncReply) {
		if first == nil {
			first = m
		}
		if m.Node == first.Node {
			m.Entries = first.Entries[:1]
			m.Proof, _ = w.node(int(m.Node)).disk.Certificate(m.Commit.Index)
			repeats++
		}
	})
	if repeats < 10 {
		t.Errorf("the peer was asked %d times, so it never was the source", repeats)
	}
}

// A peer that refuses every second request is asked again. The repetition must come soon, and
// cost little in case the first request was only slow.
func TestSourceThatRefusesRequests(t *testing.T) {
	w := leftBehind(t, 100)
	ticks, requests := 0, 0
	for ; requests < 20; ticks++ {
		if ticks > 10*45 {
			t.Fatalf("%d requests in %d ticks", requests, ticks)
		}
		for _, n := range w.nodes {
			n.tick()
		}
		w.wire = slices.DeleteFunc(w.wire, func(p packet) bool {
			m, ok := p.message.(*consensus.SyncRequest)
			if !ok {
				return p.to == 4 && p.message.Kind() == consensus.KindAppend
			}
			requests++
			if repeated := requests > 1 && requests%2 == 1; repeated != (m.BytesMax == 1) {
				t.Fatalf("request %d is for %d bytes", requests, m.BytesMax)
			}
			return requests%2 == 0
		})
		w.settle(func(packet) bool { return true })
	}
}

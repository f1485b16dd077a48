package consensus_test

import (
	"slices"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/test/testenv"
)

// largeWorld is four voters, of which node 1 leads and is handed an atomic batch.
type largeWorld struct {
	*world
	t      *testing.T
	copies int // of the batch, that were sent
}

func newLargeWorld(t *testing.T) *largeWorld {
	return newLargeWorldWith(t, consensus.DefaultLimits())
}

func newLargeWorldWith(t *testing.T, limits consensus.Limits) *largeWorld {
	w := &largeWorld{world: newWorld(4, 0, limits, noMutant), t: t}
	for _, n := range w.nodes {
		if err := n.start(); err != nil {
			t.Fatal(err)
		}
		n.rules.careless = true
	}
	w.run(10, everything)
	return w
}

func everything(packet) bool { return true }

// atomicOf makes an atomic batch whose commands have about so many bytes each.
func atomicOf(name string, count, bytes int) []juno.Entry {
	batch := batchOf(name, count)
	head := juno.BatchHead{FirstRequest: 1, Count: count, Atomic: true, Key: juno.KeyID{name[0]}}
	batch[0].Payload = head.Payload()
	for i := range batch[1:] {
		batch[1+i].Payload = append(batch[1+i].Payload, make([]byte, bytes)...)
	}
	return batch
}

// run lets ticks pass, and delivers what passes.
func (w *largeWorld) run(ticks uint64, passes func(packet) bool) {
	for range ticks {
		for _, n := range w.nodes {
			n.tick()
		}
		w.settle(passes)
		for _, p := range w.sent {
			if ae, ok := p.message.(*consensus.Append); ok && ae.Count > 1 {
				w.copies++
			}
		}
		w.sent = nil
	}
}

// slowEntries holds back what travels behind a large batch.
func slowEntries(p packet) bool {
	kind := p.message.Kind()
	return kind != consensus.KindAppend && kind != consensus.KindSyncReply
}

// want checks the term of the nodes that run, and that they have committed at least so much.
func (w *largeWorld) want(term juno.Term, committed juno.Index) {
	w.t.Helper()
	for _, n := range w.nodes {
		if n.down {
			continue
		}
		if s := n.core.Status(); s.Term != term || s.RequestedTerm > term ||
			s.Committed.Index < committed {
			w.t.Errorf("node %d is in term %s, asks for %s, has committed %s; want term %s and %d",
				n.id, s.Term, s.RequestedTerm, s.Committed, term, committed)
		}
	}
	for _, f := range w.faults {
		w.t.Error(f)
	}
}

func TestALargeBatchOnASlowLinkIsSentOnceAndDeposesNobody(t *testing.T) {
	testenv.Slow(t)
	w := newLargeWorld(t)
	for i, name := range []string{"a", "b", "c"} { // together they exceed the budget of a term
		w.node(1).pool.add(atomicOf(name, 120, 100_000)...)
		w.run(5, slowEntries)
		w.node(1).pool.add(juno.Entry{Type: juno.EntryCommand, Payload: []byte("after " + name)})
		w.run(18*w.limits.ElectionTicks, slowEntries)
		w.run(10, everything)
		w.want(0, juno.Index(1+122*(i+1)))
	}
	if w.copies != 3*3 {
		t.Errorf("%d copies of three batches, want one for each peer", w.copies)
	}
}

func TestNoticesExcuseALeaderForABudget(t *testing.T) {
	testenv.Slow(t)
	w := newLargeWorld(t)
	w.node(1).pool.add(atomicOf("a", 20, 100_000)...)
	withheld := func(p packet) bool { return p.from != 1 || slowEntries(p) }
	w.run(47*w.limits.ElectionTicks, withheld)
	w.want(0, 1)
	w.run(3*w.limits.ElectionTicks, withheld)
	w.want(1, 2)
}

func TestALeaderThatDiesAmidALargeBatchIsReplacedSoon(t *testing.T) {
	w := newLargeWorld(t)
	w.node(1).pool.add(atomicOf("a", 20, 100_000)...)
	w.run(10, slowEntries)
	w.node(1).crash()
	w.wire = nil
	w.run(5*w.limits.ElectionTicks, everything)
	w.want(1, 2)
}

// The votes of a node that missed the first append are all at the end of the batch. With them, the
// certificate for the position before the batch would be too long to be read or written.
func TestNoCertificateSpansALongBatch(t *testing.T) {
	testenv.Slow(t)
	w := newLargeWorld(t)
	w.node(1).pool.add(juno.Entry{Type: juno.EntryCommand, Payload: []byte("before")})
	w.node(1).pool.add(atomicOf("a", 70_000, 0)...)
	w.run(3, func(p packet) bool {
		return p.to != 4 || p.message.Kind() != consensus.KindVote
	})
	w.wire = slices.DeleteFunc(w.wire, func(p packet) bool {
		v, ok := p.message.(*consensus.Vote)
		return ok && (p.from == 1) == (v.Accepted.Index > 2)
	})
	w.run(50, everything)
	w.want(0, 70_003)
	for at := juno.Index(1); at <= 3; at++ {
		if c, ok := w.node(4).disk.Certificate(at); ok && len(c.Headers) > 65_536 {
			t.Errorf("the certificate of %s has %d headers", c.Pos, len(c.Headers))
		}
	}
}

func TestALostLargeBatchIsSentAgainWhole(t *testing.T) {
	testenv.Slow(t)
	w := newLargeWorld(t)
	w.node(4).crash()
	w.node(1).pool.add(atomicOf("a", 100, 100_000)...)
	w.run(10, slowEntries)
	w.wire = nil
	w.run(20*w.limits.ElectionTicks, everything)
	w.want(0, 102)
}

// A Byzantine leader can make its last append exceed the window of every follower. If that is
// prepared and not committed, every later term begins beyond the window.
func TestATermBeginsOnABaseBeyondTheWindow(t *testing.T) {
	limits := consensus.DefaultLimits()
	limits.WindowBytesMax = 1000
	w := newLargeWorldWith(t, limits)
	w.node(1).pool.add(atomicOf("a", 20, 1000)...)
	w.run(10, func(p packet) bool {
		v, ok := p.message.(*consensus.Vote)
		return !ok || v.Prepared == nil || v.Prepared.Index == 1
	})
	w.node(1).crash()
	w.wire = nil
	w.run(10*w.limits.ElectionTicks, func(p packet) bool {
		v, ok := p.message.(*consensus.Vote)
		return !ok || v.Term > 0
	})
	w.want(1, 23)
}

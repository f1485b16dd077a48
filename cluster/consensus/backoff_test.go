package consensus_test

import (
	"testing"

	"juno"
	"juno/cluster/consensus"
)

// slowAppends delays each append of many entries, and all that its sender sends after it.
func (w *largeWorld) slowAppends(delay juno.Millis) func(packet) bool {
	due, busy := make(map[consensus.Message]juno.Millis), make(map[int]juno.Millis)
	return func(p packet) bool {
		now := w.node(1).now
		if _, sent := due[p.message]; !sent {
			if ae, ok := p.message.(*consensus.Append); ok && ae.Count > 1 {
				busy[p.from] = now + delay
			}
			due[p.message] = busy[p.from]
		}
		return now >= due[p.message]
	}
}

// Every leader commits its term-start, and then proposes the batch on which the one before failed.
func TestTimeoutsGrowUntilASlowBatchCommits(t *testing.T) {
	w := newLargeWorld(t)
	for _, n := range w.nodes {
		n.pool.add(atomicOf("a", 100, 10)...)
	}
	w.run(30*w.limits.ElectionTicks, w.slowAppends(3000))
	w.want(2, 102)
}

// failOver crashes the leader of a term, and requires the next term after one timeout.
func (w *largeWorld) failOver(term juno.Term) {
	w.t.Helper()
	w.node(int(w.genesis.Leader(term))).crash()
	w.run(w.limits.ElectionTicks*3/2, everything)
	w.want(term+1, 0)
}

func TestAnIdleClusterResetsItsBackoff(t *testing.T) {
	w := newLargeWorld(t)
	w.failOver(0)
	if err := w.node(1).start(); err != nil {
		t.Fatal(err)
	}
	w.run(20*w.limits.ElectionTicks, everything)
	w.failOver(1)
}

func TestARollingRestartLeavesNoBackoff(t *testing.T) {
	w := newLargeWorld(t)
	for _, n := range w.nodes {
		n.core.Resign()
		w.run(10, everything)
	}
	w.failOver(4)
}

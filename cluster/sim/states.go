package sim

import (
	"juno"
	"juno/cluster/statecheck"
)

// Nodes sample the hash of their state once in samplePeriod of the ledger's time, and compare their
// samples every compareTicks (H4). Both intervals are shorter than in a real node, because a run
// lasts only seconds. The comparison draws no random numbers and plans no events, so it does not
// change the run of any seed.
const (
	samplePeriod juno.Millis = 500
	compareTicks uint64      = 20
)

// stateCheck is a process's state of that comparison. It is lost in a crash.
type stateCheck struct {
	// samples holds the recent samples of this node and of the others.
	samples statecheck.Table
	// executedTime is the time of the newest executed entry.
	executedTime juno.Millis
	executed     juno.Index // at the last comparison
	// found says that the node has found its state to be wrong.
	found bool
}

// sampleBefore samples the state before an entry is executed, if the entry begins a new period.
func (n *node) sampleBefore(e *juno.Entry) {
	if statecheck.BeginsPeriod(n.states.executedTime, e, samplePeriod) {
		n.sample()
	}
	n.states.executedTime = e.Time
}

// sample records the hash of a correct node's state. The hash is wrong if the plan has corrupted
// the node.
func (n *node) sample() {
	if n.party.byzantine {
		return
	}
	// The position gets no chain hash. Reading that from the disk would reveal damage earlier than
	// the core finds it.
	s := statecheck.Sample{Pos: juno.Pos{Index: n.executed}, State: n.app.root()}
	if n.corrupt > 0 && n.executed >= n.corrupt {
		s.State[0] ^= 1
	}
	n.states.samples.Add(n.id, s)
}

// compareStates gives a correct node the samples of the nodes that reach it, and checks that only a
// node with a wrong state is found wrong. The adversary's nodes do their worst. They confirm a
// wrong state, and contradict a right one with the hash that a corrupted node would report.
func (n *node) compareStates() {
	w, c := n.w, &n.states
	if n.party.byzantine || n.ticks%compareTicks != 0 || c.found {
		return
	}
	// An idle node samples its last entry, since no further entry may begin a period.
	if c.executed == n.executed {
		n.sample()
	}
	c.executed = n.executed
	for _, from := range w.honest {
		if from.id != n.id && from.up && w.links.cut[from.id][n.id] <= w.now {
			c.samples.Add(from.id, from.states.samples.Report(from.id).Samples...)
		}
	}
	lies := c.samples.Report(n.id).Samples
	for i := range lies {
		if n.corrupt == 0 {
			lies[i].State[0] ^= 1
		}
	}
	for _, p := range w.parties {
		if p.byzantine {
			c.samples.Add(p.id, lies...)
		}
	}
	v := c.samples.Compare(n.id, n.config)
	// The verdict does not count while the node is in an inherited epoch.
	if v == nil || v.Err() == nil || int(n.config.Epoch) < w.founded {
		return
	}
	if n.corrupt == 0 {
		w.oracle.fail("H4", "%s is correct, and is quarantined: %v", n.id, v.Err())
	}
	c.found = true
	w.count(statesFound)
	w.note(n, "differs", "%v", v.Err())
}

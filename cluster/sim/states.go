package sim

import (
	"juno"
	"juno/internal/health/statecheck"
)

// The comparison of states (H4), faster than in a real node because runs last seconds. It draws no
// random numbers and plans no events, so the seeds of the regression tests keep their runs.
const (
	samplePeriod juno.Millis = 500
	compareTicks uint64      = 20
)

// stateCheck is what a process knows of states. A crash takes it.
type stateCheck struct {
	samples      statecheck.Table
	executedTime juno.Millis
	executed     juno.Index // at the last comparison
	found        bool
}

// sampleBefore is called before an entry is executed.
func (n *node) sampleBefore(e *juno.Entry) {
	if statecheck.BeginsPeriod(n.states.executedTime, e, samplePeriod) {
		n.sample()
	}
	n.states.executedTime = e.Time
}

func (n *node) sample() {
	if n.party.byzantine {
		return
	}
	// Reading the chain hash from the disk would reveal damage earlier than the core finds it.
	s := statecheck.Sample{Pos: juno.Pos{Index: n.executed}, State: n.app.root()}
	if n.corrupt > 0 && n.executed >= n.corrupt {
		s.State[0] ^= 1
	}
	n.states.samples.Add(n.id, s)
}

// compareStates gives a correct node the reports that reach it, and checks its verdict. All nodes
// of the adversary confirm a wrong state, and contradict a right one with the hash of a wrong one.
func (n *node) compareStates() {
	w, c := n.w, &n.states
	if n.party.byzantine || n.ticks%compareTicks != 0 || c.found {
		return
	}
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

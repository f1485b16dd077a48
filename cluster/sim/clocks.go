package sim

import "juno"

// This file simulates wrong clocks. They jump by up to an hour, and are corrected at the healing.
// The times that the ledger has taken from them remain.

// leapMax is how far a clock may leap.
const leapMax = 3600 * second

// leapClocks sets the clock of one node, or of all, to another time.
func (w *World) leapClocks() {
	w.count(Leaps)
	leap := between(w.rng, -leapMax, leapMax)
	if w.rng.IntN(2) == 0 {
		n := w.randomNode()
		n.leap = leap
		w.note(n, "leap", "its clock by %s", leap)
		return
	}
	for _, n := range w.nodes {
		n.leap = leap
	}
	w.note(nil, "leap", "all clocks by %s", leap)
}

// setClocks sets all clocks right. In half of the runs the operators restart all nodes for that.
func (w *World) setClocks() {
	if w.plan.Faults.LeapEvery == 0 {
		return
	}
	restart := w.rng.IntN(2) == 0
	for _, n := range w.nodes {
		if n.leap = 0; restart && n.up {
			n.crash(false)
		}
	}
}

// timed checks I15: whoever leads, the time of the ledger is at most Limits.ClockAheadMax ahead of
// the clocks of the correct nodes.
func (o *oracle) timed(e *juno.Entry) {
	if most := o.w.latest + o.w.plan.Limits.ClockAheadMax; e.Time > most {
		o.fail("I15", "entry %d is of %s, and no clock was beyond %s", e.Index, e.Time, o.w.latest)
	}
}

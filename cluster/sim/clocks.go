package sim

import "juno"

// This file simulates wrong clocks. They leap by up to an hour, and are corrected at the healing.
// Entries keep the wrong times that they were given meanwhile.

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

// setClocks undoes the leaps of all clocks. In half of the runs with leaping clocks it also stops
// all nodes, as operators might, and heal then starts them again.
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

// timed checks I15 for a committed entry. Whoever leads, its time is at most Limits.ClockAheadMax
// ahead of the latest time that the clock of any correct node has shown.
func (o *oracle) timed(e *juno.Entry) {
	if most := o.w.latest + o.w.plan.Limits.ClockAheadMax; e.Time > most {
		o.fail("I15", "entry %d is of %s, and no clock was beyond %s", e.Index, e.Time, o.w.latest)
	}
}

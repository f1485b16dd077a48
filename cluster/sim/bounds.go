package sim

import (
	"juno/cluster/consensus"
)

// This file checks I12: the messages that nodes send do not grow without bound.

// rate counts the messages that a node has sent. said is their number since the time since.
type rate struct {
	since Micros
	said  int
}

const (
	// rateSpan is the period after which the count starts again.
	rateSpan = 10 * tickEvery
	// rateMax bounds the messages that a node sends within rateSpan. A higher rate means that nodes
	// provoke each other's messages in a loop (F15). A tenth of it is usual.
	rateMax = 600
	// inFlightMax bounds the messages on their way in the whole cluster.
	inFlightMax = 50_000
)

// rate counts the messages of a Ready, and fails the run if a correct node sends too many, or too
// many are on their way.
func (w *World) rate(n *node, rd *consensus.Ready) {
	w.Stats.Counts[Messages] += len(rd.Now) + len(rd.After)
	if n.party.byzantine {
		return
	}
	r := &n.rate
	if w.now-r.since > rateSpan {
		r.since, r.said = w.now, 0
	}
	if r.said += len(rd.Now) + len(rd.After); r.said > rateMax {
		w.oracle.fail("I12", "%s says %d things in %s", n.id, r.said, w.now-r.since)
	}
	if w.inFlight > inFlightMax {
		w.oracle.fail("I12", "%d messages are on their way", w.inFlight)
	}
}

package cluster

import (
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/command/cost"
	"juno/internal/sys/optional"
)

// Deadlines pass without a caller, so the leader appends noop entries for them: the steps of rule
// N16. Only execution shows whether more is due, so one round of steps is under way at a time.

// deadlines is what a node knows of the steps. The loop owns all but the atomic fields.
type deadlines struct {
	machine optional.DueMachine // nil: nothing is ever due

	awaited atomic.Bool  // the loop wants to know when more is executed
	took    atomic.Int64 // nanoseconds that the steps of the newest round took to execute

	step     juno.Index  // the newest entry of the log that is a step
	stepTime juno.Millis // its time
	round    int         // steps in the newest round; 0 once nothing was due

	// time is that of the newest committed entry, and timeTick when it was committed here.
	time     juno.Millis
	timeTick uint64
	// late says that a deadline had passed when the entry lateAfter was the newest committed one.
	late      bool
	lateAfter juno.Index
}

// beginDeadlines follows the execution of the entries that were committed before the start.
func (n *Node) beginDeadlines() error {
	n.due.machine, _ = n.cfg.Machine.(optional.DueMachine)
	if n.due.machine == nil || n.delivered < n.cfg.Log.First() {
		return nil
	}
	e, err := n.cfg.Log.Entry(n.delivered)
	n.due.time = e.Time
	return err
}

// noteSteps follows the changes of the log that a Ready makes.
func (n *Node) noteSteps(rd *consensus.Ready) {
	d := &n.due
	d.step = min(d.step, rd.Tip.Index)
	for i := range rd.Append {
		if e := &rd.Append[i]; cost.IsStep(e.Type) {
			d.step, d.stepTime = e.Index, e.Time
		}
	}
	for _, c := range rd.Committed {
		for i := range c.Entries {
			d.time, d.timeTick = c.Entries[i].Time, n.ticks
			if cost.IsStep(c.Entries[i].Type) {
				d.late, n.pool.stepsMissed = false, 0
			}
		}
	}
}

// serveDeadlines puts a round of steps into the pool of a leader if one is due, and reports whether
// it did. Any other node notes for how long the leader has not.
func (n *Node) serveDeadlines() bool {
	d := &n.due
	if d.machine == nil {
		return false
	}
	// In this order: the deadline must not be older than the index.
	applied := n.applied.Load().Index
	at, pending := d.machine.Due()
	s := n.status.Load()
	serves := pending && !s.Halted && !s.Superseded
	if !serves || s.Role != consensus.Leader {
		n.pool.steps, d.round = 0, 0
		d.awaited.Store(false)
		n.watchLeader(serves && at <= n.earliestTime(), applied)
		return false
	}
	n.watchLeader(false, applied)
	if n.pool.steps > 0 || applied < d.step {
		return false
	}
	if at > max(n.cfg.Clock(), d.time) {
		d.round = 0
		d.awaited.Store(false)
		return false
	}
	switch {
	case at > d.stepTime: // the last round left nothing behind
		d.round = 1
	case n.storesSteps():
		return false
	default:
		d.round = cost.NextSteps(d.round, time.Duration(d.took.Load()))
	}
	d.took.Store(0)
	d.awaited.Store(true)
	n.pool.steps, n.pool.stepsAdded = d.round, n.ticks
	return true
}

// storesSteps reports whether the writes of the last round wait for the disk in such numbers that
// more would hold up the commands of clients.
func (n *Node) storesSteps() bool {
	m, ok := n.cfg.Machine.(optional.BoundedMachine)
	if !ok {
		return false
	}
	stored, bytes := m.Lag()
	return bytes >= lagBytesMin && stored < n.due.step
}

// earliestTime returns a time that a correct leader has reached. The node's clock alone would not
// do: if it is ahead, it would have the node depose one leader after the other.
func (n *Node) earliestTime() juno.Millis {
	d := &n.due
	passed := juno.Millis(n.ticks-d.timeTick) * juno.Millis(tickEvery.Milliseconds())
	return max(d.time, min(d.time+passed, n.cfg.Clock()))
}

// watchLeader gives a missing step an age, like a request (P3). It begins once the node has
// executed what was committed when the deadline passed, which may have removed it.
func (n *Node) watchLeader(passed bool, applied juno.Index) {
	d := &n.due
	switch {
	case !passed:
		d.late, n.pool.stepsMissed = false, 0
	case !d.late:
		d.late, d.lateAfter = true, n.delivered
	case applied >= d.lateAfter && n.pool.stepsMissed == 0:
		n.pool.stepsMissed = n.ticks
	}
}

// appendSteps adds the waiting steps to what the core is given, if they fit.
func (p *pool) appendSteps(out []juno.Entry, entriesMax int) []juno.Entry {
	for ; p.steps > 0 && len(out) < entriesMax; p.steps-- {
		out = append(out, juno.Entry{Type: juno.EntryNoop})
	}
	return out
}

// sameKind returns how many of the first entries are all noops, or all something else. Noops are
// executed by themselves, so that their cost can be measured.
func sameKind(entries []juno.Entry) int {
	for i := range entries {
		if (entries[i].Type == juno.EntryNoop) != (entries[0].Type == juno.EntryNoop) {
			return i
		}
	}
	return len(entries)
}

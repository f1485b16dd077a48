package cluster

import (
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/command/cost"
)

// A pending entry is a payment that has reserved money and not moved it yet. It can have a
// deadline, at which it expires or is captured (paid). No client sends a command for that, so the
// leader appends noop entries, whose execution handles the deadlines that have passed. Rule N16
// calls such an entry a step, and the steps that are proposed together a round. Under rules version
// 4 a term-start entry is a step too, and this file always counts it as one. One step handles only
// a limited number of deadlines, and only execution shows whether more are due. So only one round
// is in progress at a time.

// deadlines is the node's state for proposing steps, and for noticing that the leader fails to. The
// loop owns all fields but the atomic ones.
type deadlines struct {
	awaited atomic.Bool  // a round is in progress, so the applier must wake the loop
	took    atomic.Int64 // the execution time of the newest round, in nanoseconds

	step     juno.Index  // the newest step appended since the start, capped at the tip
	stepTime juno.Millis // the time of that step
	round    int         // the number of steps in the newest round; 0 once nothing is due

	// time is the time of the newest committed entry, and timeTick is the tick at which this node
	// committed it.
	time     juno.Millis
	timeTick uint64
	// late says that a follower has seen a deadline pass. lateAfter is the newest committed entry
	// at that moment.
	late      bool
	lateAfter juno.Index
}

// beginDeadlines initializes n.due at the start. It must run after catchUp, which sets n.delivered.
func (n *Node) beginDeadlines() error {
	if n.delivered < n.cfg.Log.First() {
		return nil
	}
	e, err := n.cfg.Log.Entry(n.delivered)
	n.due.time = e.Time
	return err
}

// noteSteps updates n.due from the entries that a Ready truncates, appends and commits.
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

// serveDeadlines adds a round of steps to the pool if this node leads and a deadline has passed,
// and reports whether it did. On any other node it tracks for how long the leader has failed to do
// so.
func (n *Node) serveDeadlines() bool {
	d := &n.due
	// Read the index first. The deadline must come from a state that is at least as new as the
	// index, or it could be one that the entries up to the index have already handled.
	applied := n.applied.Load().Index
	// No deadline is earlier than at. pending is false if there is no deadline at all.
	at, pending := n.cfg.Machine.Due()
	s := n.status.Load()
	serves := pending && !s.Halted && !s.Superseded
	if !serves || s.Role != consensus.Leader {
		n.pool.steps, d.round = 0, 0
		d.awaited.Store(false)
		n.watchLeader(serves && at <= n.earliestTime(), applied)
		return false
	}
	// This node leads, so there is no other leader to watch.
	n.watchLeader(false, applied)
	// Wait until the previous round is proposed and executed.
	if n.pool.steps > 0 || applied < d.step {
		return false
	}
	// The deadline has not passed. Entry times never decrease, so the newest committed entry can be
	// ahead of the clock.
	if at > max(n.cfg.Clock(), d.time) {
		d.round = 0
		d.awaited.Store(false)
		return false
	}
	switch {
	case at > d.stepTime: // the previous round handled everything that was due at its time
		d.round = 1
	// Deadlines are still due, but the disk must catch up first.
	case n.storesSteps():
		return false
	default: // a backlog remains, so size the round by the duration of the previous one
		d.round = cost.NextSteps(d.round, time.Duration(d.took.Load()))
	}
	d.took.Store(0)
	d.awaited.Store(true)
	n.pool.steps, n.pool.stepsAdded = d.round, n.ticks
	return true
}

// storesSteps reports whether the writes of the previous round are not stored yet, and so many
// bytes wait for the disk that another round would delay the commands of clients.
func (n *Node) storesSteps() bool {
	stored, bytes := n.cfg.Machine.Lag()
	return bytes >= lagBytesMin && stored < n.due.step
}

// earliestTime returns a time that the clock of a correct leader has reached. It is the time of the
// newest committed entry plus the ticks since then, limited by this node's clock. The clock alone
// would not do: if it is ahead, the node would ask to replace one leader after another.
func (n *Node) earliestTime() juno.Millis {
	d := &n.due
	passed := juno.Millis(n.ticks-d.timeTick) * juno.Millis(tickEvery.Milliseconds())
	return max(d.time, min(d.time+passed, n.cfg.Clock()))
}

// watchLeader measures how long the leader has failed to propose a step, so that this counts like
// the age of a waiting proposal (P3). passed says that a deadline has passed. The age starts only
// when the node has executed all entries that were committed at that moment, because one of them
// may have removed the deadline.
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

// appendSteps appends as many of the waiting steps to out as fit within entriesMax entries.
func (p *pool) appendSteps(out []juno.Entry, entriesMax int) []juno.Entry {
	for ; p.steps > 0 && len(out) < entriesMax; p.steps-- {
		out = append(out, juno.Entry{Type: juno.EntryNoop})
	}
	return out
}

// sameKind returns the length of the longest prefix of entries that has either only noops or no
// noops. Noops are executed separately, so that their execution time can be measured.
func sameKind(entries []juno.Entry) int {
	for i := range entries {
		if (entries[i].Type == juno.EntryNoop) != (entries[0].Type == juno.EntryNoop) {
			return i
		}
	}
	return len(entries)
}

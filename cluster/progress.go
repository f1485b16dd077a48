package cluster

import (
	"fmt"
	"time"

	"juno"
	"juno/cluster/consensus"
)

const (
	// stallAfter is how long a node may lack evidence that writes complete before it reports a
	// stall. It is longer than an election, and than a commit on disks that sync in a second.
	stallAfter = 5 * time.Second
	// batchCommandTime is how long each command of a batch may take in addition: over ten times
	// what a payment takes on a slow core. An atomic batch shows no progress before its end.
	batchCommandTime = time.Millisecond
	// overdueTicks is the age from which a proposal counts as unfinished work. Proposals that are
	// refused without an entry end sooner.
	overdueTicks = 100
	// pauseMax is how long the loop may fail to run before the node counts as paused.
	pauseMax = reachTicks * tickEvery
	// pauseEffect is how long it takes after a pause until the lagTracker has noticed any lag.
	pauseEffect = pauseMax + behindTicks*tickEvery
)

// progress records when the node last saw evidence that writes complete. It does not look for
// causes, since anything that stops writes also stops the evidence. The loop updates it, and
// readers compare it with their own clock, so a loop that hangs shows as a stall too.
type progress struct {
	// committing is the last time at which there was evidence that entries can commit. Each of the
	// following is such evidence:
	//
	//   - An entry was committed, other than the first entry of a term.
	//   - A quorum was voting in the current term, and either no work was unfinished or a client
	//     batch was being executed.
	//   - The leader was within its grace period for sending a slow batch (N13).
	//
	// It is zero until then, except that the only voter begins with its start time.
	committing time.Time
	// executing is when execution last advanced, or had nothing left to do.
	executing time.Time
	// observed is the time of the last observation, and resumed the end of the last pause.
	observed, resumed time.Time

	// committed and applied are the commit index and the executed index at the last observation.
	committed, applied juno.Index
	// overdue caches the result of pool.overdue until the tick searchNext.
	overdue    bool
	searchNext uint64
}

// observation is the input of progress.observe: the state of the loop at one moment.
type observation struct {
	core    *consensus.Status
	applied juno.Index
	overdue bool // see pool.overdue
	quorum  bool // see peers.current
	batch   bool // the machine is executing a client batch that is not late yet
}

// observe updates the times in p that an observation gives evidence for.
func (p *progress) observe(now time.Time, o observation) {
	if !p.observed.IsZero() && now.Sub(p.observed) > pauseMax {
		p.resumed = now
	}
	p.observed = now
	s := o.core
	// An election normally commits the first entry of its term, even if the term commits nothing
	// else. That commit alone is therefore no evidence of progress.
	advanced := s.Committed.Index > p.committed
	// Base is the position after which the entries of the current term begin.
	election := s.Committed.Index == p.committed+1 && s.Committed.Index == s.Base.Index+1
	unfinished := o.overdue || (s.Accepted != nil && s.Accepted.Index > s.Committed.Index)
	// Unfinished work is to be expected while a batch is executed, because the leader holds the
	// client's later proposals back until then.
	expected := !unfinished || o.batch
	if (advanced && !election) || (expected && o.quorum) || s.Excused {
		p.committing = now
	}
	if o.applied != p.applied || o.applied >= s.Committed.Index || o.batch {
		p.executing = now
	}
	p.committed, p.applied = s.Committed.Index, o.applied
}

// paused reports whether the loop is not running, or has only just begun to run again, as after
// SIGSTOP or the suspension of a virtual machine. The loop counts time in ticks, and gets no ticks
// during a pause. So its peers seem to have been heard a moment ago, with their old commit indexes.
func (p *progress) paused(now time.Time) bool {
	return now.Sub(p.observed) > pauseMax || now.Sub(p.resumed) < pauseEffect
}

// stall returns why writes do not complete, or "" if they do.
func (p *progress) stall(now time.Time, diskWait time.Duration) string {
	seconds := func(d time.Duration) int { return int(d.Seconds()) }
	switch {
	case diskWait > stallAfter:
		return fmt.Sprintf("a write to the log has been pending for %d s", seconds(diskWait))
	case p.committing.IsZero():
		return "no quorum has voted since the node started"
	case now.Sub(p.committing) > stallAfter:
		return fmt.Sprintf("no quorum has committed or confirmed the end of the log for %d s",
			seconds(now.Sub(p.committing)))
	case now.Sub(p.executing) > stallAfter:
		return fmt.Sprintf("no committed entry has been executed for %d s",
			seconds(now.Sub(p.executing)))
	}
	return ""
}

// observeProgress updates n.progress from a status that is about to be published, and copies it
// into that status.
func (n *Node) observeProgress(s *Status) {
	now, applied := time.Now(), n.applied.Load().Index
	// This is the first status. Entries that were committed before the start are no evidence, but
	// the only voter needs nobody else to commit.
	if n.progress.executing.IsZero() {
		n.progress = progress{executing: now, committed: s.Committed.Index, applied: applied}
		if len(n.config.Voters) == 1 && s.votes() {
			n.progress.committing = now
		}
	}
	if p := &n.progress; n.ticks >= p.searchNext {
		p.overdue, p.searchNext = n.pool.overdue(), n.ticks+overdueTicks/2
	}
	deadline := n.batchDeadline.Load()
	n.progress.observe(now, observation{
		core: &s.Status, applied: applied, overdue: n.progress.overdue,
		quorum: n.peers.current(s, n.ticks), batch: deadline != nil && now.Before(*deadline),
	})
	s.progress = n.progress
}

// expectBatch sets the time by which the newest client batch must be executed, unless the applier
// has already reached its end.
func (a *applier) expectBatch(now time.Time) {
	if a.batchEnd > a.index {
		a.batchDeadline.Store(new(now.Add(time.Duration(a.batchEnd-a.index) * batchCommandTime)))
	}
}

// overdue reports whether a proposal has waited for overdueTicks.
func (p *pool) overdue() bool {
	age, waits := p.OldestTicks()
	return waits && age >= overdueTicks
}

// votes reports whether the node signs votes.
func (s *Status) votes() bool {
	return s.Role != consensus.Observer && s.Role != consensus.Quarantined && !s.Recalling
}

// standing records the most advanced vote in which a peer has accepted a leader's entries. Older
// votes do not change it, because anyone can send them again.
type standing struct {
	term  juno.Term
	index juno.Index // the higher of the vote's accepted and committed indices
	tick  uint64     // when such a vote last arrived
	known bool
}

// note records a vote that arrived at the given tick, unless it has accepted nothing or is behind
// the recorded one.
func (s *standing) note(v *juno.Vote, tick uint64) {
	if v.Accepted == nil {
		return
	}
	index := max(v.Accepted.Index, v.Committed.Index)
	if v.Term > s.term || (v.Term == s.term && index >= s.index) {
		*s = standing{v.Term, index, tick, true}
	}
}

// current reports whether a quorum has recently voted, in this node's term, for all entries that
// are committed. A node sends a vote only after its log writer has processed it, so such a quorum
// is evidence that the next entry can commit too.
func (p *peers) current(s *Status, now uint64) bool {
	return p.quorum(s, s.votes() && s.Accepted != nil, func(q *peer) bool {
		at := &q.standing
		return at.known && at.term == s.Term && at.index >= s.Committed.Index &&
			now-at.tick <= reachTicks
	})
}

package consensus

import (
	"slices"

	"juno"
)

// The time of an entry decides which deadlines have passed, so a node compares it with its own
// clock before it votes. Entries whose time is too far ahead (N12) or behind (N14) wait. They are
// no evidence against the leader, because the node's own clock may be the wrong one. For the same
// reason, the node accepts them once enough other voters have (N15).

const (
	// tickMillis is the length of a tick.
	tickMillis = 10
	// clockBehindMax is how far the time of an entry may be behind the node's clock. It covers the
	// error of two clocks and the delay of the append.
	clockBehindMax juno.Millis = 10_000
	// offsetTicks is for how long a measured offset is reported, which is one minute. After that
	// the clock may have been corrected.
	offsetTicks = 6000
)

// termClock is the state of the checks of entry times in the current term.
type termClock struct {
	// waiting is the last index of the newest append that waits because of its time. No append
	// waits if it is at or below the commit index.
	waiting juno.Index
	// off is how far the time of that append is ahead of the node's clock. It is negative if the
	// time is behind.
	off juno.Millis
	// overruled is the last position of an append that is exempt from the checks, because enough
	// other voters have accepted it (N15).
	overruled juno.Pos

	// The remaining fields track where the leader's log ends, so that measureOffset can tell a new
	// append from a delayed one.
	//
	// following says that shown was the end of the leader's log at the tick shownAt.
	following bool
	// shown is the highest index that the leader's appends have named, or 0 before the first
	// append.
	shown juno.Index
	// shownAt is the tick at which the newest append arrived. Before the first append, it is 0 or
	// the tick at which leaveFor entered the term.
	shownAt uint64
}

// offset is one measurement of how far the time of a new entry was ahead of the node's clock.
type offset struct {
	millis juno.Millis
	at     uint64 // the tick of the measurement
}

// waitsForTime reports whether an append must wait because its times are too far from the node's
// clock. If so, it records the wait for the status and for the timer P2.
func (c *Core) waitsForTime(ae *Append) bool {
	t, entries := &c.term.clock, c.undecided(ae)
	if len(entries) == 0 || ae.Last == t.overruled {
		return false
	}
	oldest, newest := entries[0].Time-c.now, entries[len(entries)-1].Time-c.now
	switch {
	case c.tooEarly(ae):
		t.off = newest
	case c.tooLate(entries):
		t.off = oldest
	default:
		return false
	}
	if t.waiting <= c.commit.Index && !c.stalled() {
		c.timers.commit = c.ticks // the timer P2 starts, since there is something to commit
	}
	t.waiting = ae.Last.Index
	return true
}

// undecided returns the entries of an append that the node has neither committed nor accepted.
func (c *Core) undecided(ae *Append) []juno.Entry {
	known := max(c.commit.Index, ae.Prev.Index)
	if c.hasAccepted() {
		known = max(known, c.accepted.Pos.Index)
	}
	return ae.Entries[min(known, ae.Last.Index)-ae.Prev.Index:]
}

// tooEarly reports whether the time of an append is too far ahead of the node's clock (N12).
// Entries that are no newer than the entry before them are exempt, because a leader cannot go back
// in time even if all clocks have been set back.
func (c *Core) tooEarly(ae *Append) bool {
	n := len(ae.Entries)
	if ae.Entries[n-1].Time-c.now <= c.limits.ClockAheadMax {
		return false
	}
	if before, known := c.timeAt(ae.Prev); !known || ae.Entries[n-1].Time <= before {
		return false // if it is unknown, the append waits for its predecessor anyway
	}
	return true
}

// tooLate reports whether the time of entries is too far behind the node's clock (N14). Their
// transit time is allowed in addition, because a batch has the time at which its leader began to
// validate it.
func (c *Core) tooLate(entries []juno.Entry) bool {
	excess := c.now - entries[0].Time - clockBehindMax
	return excess > 0 && excess > juno.Millis(c.transitTicks(entriesBytes(entries)))*tickMillis
}

// timeAt returns the time of the entry at a position, if the log or a fragment holds it.
func (c *Core) timeAt(p juno.Pos) (t juno.Millis, known bool) {
	if c.log.has(p) {
		e, _ := c.log.entry(p.Index)
		return e.Time, true
	}
	if f := c.fragmentTo(p); f != nil {
		return f.entries[p.Index-f.start.Index-1].Time, true
	}
	return 0, false
}

// overrule exempts the append ae from the time checks if enough voters have accepted it (N15).
// waiting holds all buffered appends, since a vote for a later one may cover ae too.
//
// Half of the voters are enough for a time that is behind: unless half are Byzantine or have wrong
// clocks, one of them has checked it against a right clock. A time that is ahead needs more than
// half, because the ledger's time can never go back.
func (c *Core) overrule(ae *Append, waiting []buffered) {
	if c.term.clock.waiting <= c.commit.Index || ae.Count == 0 {
		return
	}
	// c.votes has one element for each voter.
	needed := (len(c.votes) + 1) / 2
	if c.tooEarly(ae) {
		needed = len(c.votes)/2 + 1
	}
	ends := continuations(ae.Last, waiting)
	accepts := func(v juno.SignedVote) bool {
		return v.Accepted != nil && slices.Contains(ends, *v.Accepted)
	}
	for i := range c.votes {
		if slices.ContainsFunc(c.votes[i].inTerm(c.hard.Term).votes, accepts) {
			needed--
		}
	}
	if needed <= 0 {
		c.term.clock.overruled = ae.Last
	}
}

// continuations returns the position from and the last positions of all waiting appends whose
// chains hold it. A vote for any of these also accepts from.
func continuations(from juno.Pos, waiting []buffered) []juno.Pos {
	ends := []juno.Pos{from}
	for i := 0; i < len(ends); i++ {
		for _, w := range waiting {
			if w.holds(ends[i]) && !slices.Contains(ends, w.append.Last) {
				ends = append(ends, w.append.Last)
			}
		}
	}
	return ends
}

// holds reports whether the append begins at a position, or leads through it.
func (w buffered) holds(p juno.Pos) bool {
	prev := w.append.Prev
	within := p.Index > prev.Index && p.Index <= w.append.Last.Index
	return p == prev || (within && w.hashes[p.Index-prev.Index-1] == p.Hash)
}

// timeDisputed reports whether entries wait for their time, and fewer than f+1 other voters have
// committed them (P2). If the others have, this node has merely received the entries late or has a
// wrong clock, which is no fault of the leader.
func (c *Core) timeDisputed() bool {
	waiting := c.term.clock.waiting
	if waiting <= c.commit.Index {
		return false
	}
	// committed is the commit index that f+1 other voters have reached.
	_, committed := c.othersReach()
	return waiting > committed
}

// measureOffset records the difference between the time of an append and the node's clock, for the
// status. It measures only an append that is known to be fresh: the leader's log ended right before
// it a moment ago, and it is not a slow batch. Any other append may have been delayed.
func (c *Core) measureOffset(ae *Append) {
	t := &c.term.clock
	end := max(t.shown, c.term.base.Index)
	endIsRecent := t.following && c.ticks-t.shownAt <= c.termTimeout()
	followsEnd := ae.Count > 0 && ae.Prev.Index == end
	if endIsRecent && followsEnd && !c.inGrace() && !c.isLarge(ae.Entries) {
		c.offset = offset{ae.Entries[ae.Count-1].Time - c.now, c.ticks}
	}
	// Only a heartbeat shows where the leader's log ends. An append with entries may be a
	// retransmission.
	t.following = endIsRecent || ae.Count == 0
	t.shown, t.shownAt = max(end, ae.Last.Index), c.ticks
}

// clockStatus returns Status.ClockAhead and Status.ClockOffset.
func (c *Core) clockStatus() (ahead, off juno.Millis) {
	if t := &c.term.clock; t.waiting > c.commit.Index {
		ahead = max(0, t.off)
	}
	if c.ticks-c.offset.at <= offsetTicks {
		off = c.offset.millis
	}
	return ahead, off
}

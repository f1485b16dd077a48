package consensus

import (
	"slices"

	"juno"
)

// The time of an entry decides deadlines, so a node compares it with its own clock before it votes:
// entries that are too far ahead (N12) or behind (N14) wait. They are no evidence, because the
// node's own clock may be the wrong one, and for the same reason other voters can outvote it.

const (
	// tickMillis is the length of a tick.
	tickMillis = 10
	// clockBehindMax is how far the time of an entry may be behind the node's clock. It covers the
	// error of two clocks and the delay of the append.
	clockBehindMax juno.Millis = 10_000
	// offsetTicks is how long a measured offset is reported: the clock may have been corrected.
	offsetTicks = 6000
)

// termClock is what a node knows of the times in the present term.
type termClock struct {
	// waiting is the last entry of the newest append that waits for its time, and off how far that
	// time is ahead of the node's clock. It is negative for one that is behind.
	waiting juno.Index
	off     juno.Millis
	// overruled ends an append that enough other voters have accepted.
	overruled juno.Pos

	// shown is the end of the leader's log at the tick shownAt, if following is set; 0 stands for
	// the base.
	following bool
	shown     juno.Index
	shownAt   uint64
}

// offset is how far the time of a new entry was ahead of the node's clock at a tick.
type offset struct {
	millis juno.Millis
	at     uint64
}

// waitsForTime reports whether an append must wait because of its times.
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
		c.timers.commit = c.ticks // from now on there is something to commit (P2)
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

// tooEarly reports entries whose time is far ahead of the node's clock (N12). But entries that are
// not newer than the one before them never wait: the leader cannot go back in time, even if all
// clocks did.
func (c *Core) tooEarly(ae *Append) bool {
	n := len(ae.Entries)
	if ae.Entries[n-1].Time-c.now <= c.limits.ClockAheadMax {
		return false
	}
	if before, known := c.timeAt(ae.Prev); !known || ae.Entries[n-1].Time <= before {
		return false // if it is not known, the entries wait for the one before them
	}
	return true
}

// tooLate reports entries whose time is far behind the node's clock (N14). A batch has the time at
// which its leader began to validate it, and may then have been in transit.
func (c *Core) tooLate(entries []juno.Entry) bool {
	excess := c.now - entries[0].Time - clockBehindMax
	return excess > 0 && excess > juno.Millis(c.transitTicks(entriesBytes(entries)))*tickMillis
}

// timeAt returns the time of the entry at a position, if its chain is here.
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

// overrule lets a waiting append pass if enough voters have accepted it (N15). Half of them include
// one that is correct and has a right clock. A time that is ahead needs more than half, because the
// ledger can never go back from it.
func (c *Core) overrule(ae *Append, waiting []buffered) {
	if c.term.clock.waiting <= c.commit.Index || ae.Count == 0 {
		return
	}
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

// continuations returns a position and the ends of the waiting appends whose chains hold it: one
// vote may cover several appends.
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
	return p == prev || p.Index > prev.Index && p.Index <= w.append.Last.Index &&
		w.hashes[p.Index-prev.Index-1] == p.Hash
}

// timeDisputed reports whether entries wait for their time and the others have not committed them
// either (P2). Entries that a lagging node receives late are no fault of the leader.
func (c *Core) timeDisputed() bool {
	waiting := c.term.clock.waiting
	if waiting <= c.commit.Index {
		return false
	}
	_, committed := c.othersReach()
	return waiting > committed
}

// measureOffset compares the time of an append with the clock, if the leader's log ended right
// before it a moment ago. Other entries may have waited anywhere.
func (c *Core) measureOffset(ae *Append) {
	t := &c.term.clock
	end := max(t.shown, c.term.base.Index)
	if t.following && ae.Count > 0 && ae.Prev.Index == end &&
		c.ticks-t.shownAt <= c.termTimeout() && !c.excused() && !c.isLarge(ae.Entries) {
		c.offset = offset{ae.Entries[ae.Count-1].Time - c.now, c.ticks}
	}
	// A heartbeat names the end of the log; other appends may be old ones that are sent again.
	t.following = t.following && c.ticks-t.shownAt <= c.termTimeout() || ae.Count == 0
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

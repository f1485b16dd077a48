package client

import (
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/sys/transit"
)

// These constants decide when commands are sent again. A unit first goes to the leader alone, if
// that is reachable. If its outcome is late, it goes to all voters, which is called hedging.
const (
	// latencyFirst is the latency estimate before the first outcome.
	latencyFirst = time.Second
	// hedgeMin is the least time before a unit is sent to all voters for being late, because a busy
	// cluster answers in bursts. A shorter time would not help if the leader has died: its
	// followers take a second to conclude that.
	hedgeMin = 400 * time.Millisecond
	// hedgeMax is the longest such time, unless due postpones the hedge. A leader that is slower
	// should be deposed.
	hedgeMax = 2 * time.Second
	// latencyMax caps a single sample of the latency estimate.
	latencyMax = 10 * time.Second
	// queuedMax is how long a unit waits for a leader that is still answering earlier units.
	queuedMax = 5 * time.Second
	// askedMax is about how many late commands are sent to all voters at a time, the oldest first.
	// If the leader drops commands, those few are enough for its followers to depose it. If it is
	// merely slow, thousands of copies at every node would keep the cluster from ever catching up.
	//
	// The limit doubles, up to askedShiftMax times, for every hedgeMax that a command has waited,
	// because a leader may serve only the commands that its followers know of.
	askedMax      = 256
	askedShiftMax = 6
	// askedRounds is after how many rounds a unit stops counting against askedMax. A round is one
	// sending to all voters; see unit.rounds. A command that never gets an outcome must not block
	// the others.
	askedRounds = 3
	// retryTick is how often the units in flight are checked.
	retryTick = 20 * time.Millisecond
	// busyPause, doubled up to busyShiftMax times, is how long a busy node is left alone.
	busyPause    = 10 * time.Millisecond
	busyShiftMax = 6
	// noLeaderPause is how long an election is given before the next try.
	noLeaderPause = 50 * time.Millisecond
)

// unit is one signed submission in flight: a single command, or a batch with consecutive request
// numbers. The client's mu guards the fields that change.
type unit struct {
	item     rpc.Submission
	key      juno.KeyID     // the key that signed it
	first    juno.RequestID // the request number of its first command
	count    int            // the number of its commands
	hashes   []juno.Hash    // the juno.Ask hash of each command
	left     int            // commands without an outcome
	sent     time.Time      // when it was launched, or sent to a new leader
	next     time.Time      // when it is due to be sent again
	leader   juno.NodeID    // the node that it was sent to alone, or 0
	attempts int            // 0 while it is for the leader alone
	rounds   int            // how often it went to all voters, at least one hedge apart
	asked    time.Time      // when the last of those rounds began
	busy     int            // the number of busy verdicts, at most busyShiftMax
	bytes    int            // at least the encoded size of item; 0 for submitSigned
	// inTransit is set while the newest copy is assumed to be still on its way. The timeout then
	// includes the transfer time; see package transit.
	inTransit   bool
	copies      copies
	atomic      bool
	large       *large    // nil unless it is sent in parts
	lastOutcome time.Time // when a large unit last got an outcome; zero before the first
}

// transitTime returns how much longer than usual the outcome of a unit may take. bytes is how much
// must reach the leader and its followers, up to the unit's end. copies is how often the unit has
// been sent before, and each copy doubles the time. The result is 0 if the unit is not in transit.
func (u *unit) transitTime(bytes, copies int) time.Duration {
	if !u.inTransit {
		return 0
	}
	return transit.Time(bytes, copies)
}

// endTransit notes that what was sent to a node may be lost. The caller holds mu.
func (c *Client) endTransit(l *link) {
	for _, u := range c.units {
		if u.leader == l.node.ID || u.attempts > 0 {
			u.inTransit = false
		}
	}
}

// hedge returns how long a unit waits for the leader before it is sent to all voters. The caller
// holds mu.
func (c *Client) hedge() time.Duration { return min(max(2*c.latency, hedgeMin), hedgeMax) }

// again returns the pause after a unit was sent to all voters for the attempt-th time. The pause
// doubles with each attempt, up to hedgeMax. The voters know the command then, and see to it
// themselves that the leader takes it. So the pause is at least twice the latency, however long
// that is: a busy cluster has to verify every further copy. The caller holds mu.
func (c *Client) again(attempt int) time.Duration {
	return max(min(c.hedge()<<min(attempt, 6), hedgeMax), 2*c.latency)
}

// inQueue reports whether a unit that only the leader has is probably still in the leader's queue:
// the leader keeps answering in the order of sending, and has not reached the units that were sent
// well after this one. Sending the unit to all voters would only make a busy cluster busier. The
// caller holds mu.
func (c *Client) inQueue(u *unit, now time.Time) bool {
	return now.Before(c.awaited) && c.reached.Sub(u.sent) < c.hedge() &&
		now.Sub(u.sent) < queuedMax
}

// askedMost returns askedMax, raised for the time that this unit has waited.
func (u *unit) askedMost(now time.Time) int {
	return askedMax << min(now.Sub(u.sent)/hedgeMax, askedShiftMax)
}

func (c *Client) wakeRetry() { ring(c.wake) }

// ring wakes the goroutine that waits on bell, without blocking. One pending signal is enough.
func ring(bell chan struct{}) {
	select {
	case bell <- struct{}{}:
	default:
	}
}

// retry sends again what has waited for too long. It sleeps while nothing is under way.
func (c *Client) retry() {
	tick := time.NewTicker(retryTick)
	defer tick.Stop()
	for {
		c.mu.Lock()
		idle := len(c.units) == 0
		c.mu.Unlock()
		if idle {
			tick.Stop()
			select {
			case <-c.wake:
			case <-c.stop.Done():
				return
			}
			tick.Reset(retryTick)
		}
		select {
		case <-tick.C:
		case <-c.wake:
		case <-c.stop.Done():
			return
		}
		c.sendDue(time.Now())
	}
}

// sendDue sends the units whose time has come.
func (c *Client) sendDue(now time.Time) {
	c.mu.Lock()
	refused := false
	for _, u := range c.units {
		refused = c.endRefused(u) || refused
	}
	if refused {
		c.trim()
		c.announce()
	}
	leader := c.leaderLink()
	one, all := c.due(now, leader)
	toOne, toAll := address(one, now, leader), address(all, now, c.voters()...)
	c.mu.Unlock()
	c.sendUnits(toOne, one)
	c.sendUnits(toAll, all)
}

// due returns the units that are to be sent now: one has those for the leader alone, and all those
// for all voters. It handles large units itself. The caller holds mu.
func (c *Client) due(now time.Time, leader *link) (one, all []*unit) {
	// asked counts the commands that were recently sent to all voters; see askedMax.
	asked := 0
	for _, u := range c.units {
		if u.rounds > 0 && u.rounds <= askedRounds {
			asked += u.left
		}
	}
	// queued counts the bytes in flight up to the end of u, which must all travel before its
	// outcome.
	queued := 0
	for _, u := range c.units {
		if u.left == 0 || u.copies.refusal != nil {
			continue
		}
		queued += u.bytes
		switch {
		case u.large != nil && u.lastOutcome.IsZero():
			c.sendLarge(u, now, leader)
		case u.large != nil:
			c.askRest(u, now)
		// The leader has become unreachable, so do not wait for it.
		case u.attempts == 0 && u.leader != 0 && leader.unreachable(now) &&
			asked < u.askedMost(now):
			asked += u.left
			c.noteAskedAll(u, now)
			all = append(all, u)
		case u.next.After(now): // not due yet
		case u.attempts == 0 && u.busy > 0 && now.Sub(u.sent) < c.hedge():
			one = append(one, u) // the leader was merely busy
			u.next = now.Add(busyPause << u.busy)
		case u.rounds == 0 && leader != nil && u.leader != leader.node.ID:
			one = append(one, u) // the leader has changed
			u.leader, u.attempts = leader.node.ID, 0
			u.sent, u.next, u.inTransit = now, now.Add(c.hedge()), true
		case now.Sub(u.next) < u.transitTime(queued, u.rounds): // it may still be in transit
		// Postpone the hedge while the unit is probably in the leader's queue, or while too many
		// commands have been sent to all voters already.
		case u.attempts == 0 && c.inQueue(u, now), u.rounds == 0 && asked >= u.askedMost(now):
			u.next, u.inTransit = now.Add(retryTick), false
		// Otherwise the outcome is late, or a response or a new epoch has made the unit due, so
		// send it to all voters.
		default:
			if u.rounds == 0 {
				asked += u.left
			}
			c.noteAskedAll(u, now)
			all = append(all, u)
		}
	}
	return one, all
}

// noteAskedAll notes that a unit is sent to all voters. The caller holds mu.
func (c *Client) noteAskedAll(u *unit, now time.Time) {
	if u.rounds == 0 || now.Sub(u.asked) >= c.hedge() {
		u.rounds++ // early retries, as for a busy node, do not count as rounds
		u.asked = now
	}
	u.attempts++
	u.next, u.inTransit = now.Add(c.again(u.attempts)), true
}

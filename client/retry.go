package client

import (
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/sys/transit"
)

// Times of sending again.
const (
	// latencyFirst is what is taken for the usual time before there was any.
	latencyFirst = time.Second
	// hedgeMin is the least time until all voters are asked: a busy cluster answers in bursts. Less
	// would not help where the leader has died, which its followers take a second to believe.
	hedgeMin = 400 * time.Millisecond
	// hedgeMax is the most; a leader that is slower is to be deposed.
	hedgeMax = 2 * time.Second
	// latencyMax bounds what one answer counts for in the usual time.
	latencyMax = 10 * time.Second
	// queuedMax is how long a leader that goes on answering what was sent before is waited for.
	queuedMax = 5 * time.Second
	// askedMax is how many commands all voters are asked for at a time, the oldest first. If the
	// leader drops commands those few are enough for its followers to depose it; if it is only
	// slow, thousands of copies at every node would keep the cluster from ever catching up. It
	// doubles for every hedgeMax that a command has waited: a leader may serve just what its
	// followers know of.
	askedMax      = 256
	askedShiftMax = 6
	// askedRounds is how often a command is sent to all before it makes room for others all the
	// same: what never gets an outcome must not be in the way of what would.
	askedRounds = 3
	// retryTick is how often what is under way is looked at.
	retryTick = 20 * time.Millisecond
	// busyPause, doubled up to busyShiftMax times, is how long a busy node is left alone.
	busyPause    = 10 * time.Millisecond
	busyShiftMax = 6
	// noLeaderPause is how long an election is given before the next try.
	noLeaderPause = 50 * time.Millisecond
)

// unit is what one signature covers, under way.
type unit struct {
	item      rpc.Submission
	key       juno.KeyID // that has signed it
	first     juno.RequestID
	count     int
	hashes    []juno.Hash // of what is asked for, one for each command
	left      int         // commands without an outcome
	sent      time.Time
	next      time.Time   // to be sent again
	leader    juno.NodeID // who it was sent to alone
	attempts  int         // 0: for the leader; then for all voters
	rounds    int         // how often it was sent to all voters, patiently
	asked     time.Time   // when the last of those rounds began
	busy      int
	bytes     int  // of its submission
	inTransit bool // nothing says that its newest copy is lost or refused; see package transit
	copies    copies
	atomic    bool
	large     *large    // nil unless it is sent in parts
	believed  time.Time // when the newest result of a large one came
}

// transitTime returns how much longer than usual the answer to a unit may take, which ends so many
// bytes on the way to the leader and on to the followers.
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

// hedge is how long the leader is waited for. The caller holds mu.
func (c *Client) hedge() time.Duration { return min(max(2*c.latency, hedgeMin), hedgeMax) }

// again is how long all voters are left alone that were asked, for the attempt-th time. They know
// the command, and see to it themselves that it is taken; so there is time for what answers take,
// however long that is: a busy cluster checks every copy. The caller holds mu.
func (c *Client) again(attempt int) time.Duration {
	return max(min(c.hedge()<<min(attempt, 6), hedgeMax), 2*c.latency)
}

// inQueue reports whether a unit that only the leader has is still on its way there: the leader
// answers, in the order of sending, and has not come to what was sent after this one. Then to ask
// everybody would only make a busy cluster busier, which checks every copy. The caller holds mu.
func (c *Client) inQueue(u *unit, now time.Time) bool {
	return now.Before(c.awaited) && c.reached.Sub(u.sent) < c.hedge() &&
		now.Sub(u.sent) < queuedMax
}

// askedMost returns of how many commands, this one included, all voters are asked at a time.
func (u *unit) askedMost(now time.Time) int {
	return askedMax << min(now.Sub(u.sent)/hedgeMax, askedShiftMax)
}

func (c *Client) wakeRetry() { ring(c.wake) }

// ring tells a goroutine that there is something to do; once is enough until it looks.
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

// due returns the units that are to be sent to the leader, and those to all voters. The caller
// holds mu.
func (c *Client) due(now time.Time, leader *link) (one, all []*unit) {
	asked := 0
	for _, u := range c.units {
		if u.rounds > 0 && u.rounds <= askedRounds {
			asked += u.left
		}
	}
	queued := 0
	for _, u := range c.units {
		if u.left == 0 || u.copies.refusal != nil {
			continue
		}
		queued += u.bytes
		switch {
		case u.large != nil && u.believed.IsZero():
			c.sendLarge(u, now, leader)
		case u.large != nil:
			c.askRest(u, now)
		case u.attempts == 0 && u.leader != 0 && leader.unreachable(now) &&
			asked < u.askedMost(now):
			asked += u.left
			c.noteAskedAll(u, now)
			all = append(all, u)
		case u.next.After(now):
		case u.attempts == 0 && u.busy > 0 && now.Sub(u.sent) < c.hedge():
			one = append(one, u) // it was only busy
			u.next = now.Add(busyPause << u.busy)
		case u.rounds == 0 && leader != nil && u.leader != leader.node.ID:
			one = append(one, u) // whoever had it does not lead any more
			u.leader, u.attempts = leader.node.ID, 0
			u.sent, u.next, u.inTransit = now, now.Add(c.hedge()), true
		case now.Sub(u.next) < u.transitTime(queued, u.rounds):
		case u.attempts == 0 && c.inQueue(u, now), u.rounds == 0 && asked >= u.askedMost(now):
			u.next, u.inTransit = now.Add(retryTick), false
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
		u.rounds++ // a node that is busy, or says so, does not bring the next one forward
		u.asked = now
	}
	u.attempts++
	u.next, u.inTransit = now.Add(c.again(u.attempts)), true
}

package client

import (
	"errors"
	"slices"
	"time"

	"juno"
	"juno/cluster/rpc"
)

// An atomic batch may take megabytes and seconds. With the timeouts of retry.go, it would be sent
// to all voters again and again while the first copy is still in transit. So each node gets one
// copy at a time, in parts, and is then left alone for as long as a batch of that size may take.
// Once f+1 voters have signed one result, the batch is in the log, and the client only asks for the
// other results.

const (
	// The time that a cluster is given to commit and execute a large batch, besides the usual one.
	largeTimePerMiB, largeTimePerCommand = 500 * time.Millisecond, 100 * time.Microsecond
	// largeCopies estimates how long the leader needs to pass a batch on to its peers, as a
	// multiple of the time that the client took to send it.
	largeCopies = 3
	// largeShiftMax is how often the pause between two copies for a node doubles.
	largeShiftMax = 3
	// largeSendingMax is how long the leader may take to receive a batch, as a multiple of the
	// batch's timeout.
	largeSendingMax = 8
)

// large is the state of a unit that is sent in parts.
type large struct {
	request  []byte               // the encoded frame; nil once the unit is trimmed
	copies   map[*link]*largeCopy // the transfer to each node
	furthest int                  // the most bytes that any node has acknowledged
	toAll    time.Time            // when to stop waiting for the leader alone
	rest     int                  // all commands before this offset have an outcome
	// askAt is the value that unit.left will have once the last rpc.Ask is answered; see askRest.
	askAt int
}

// largeCopy is the state of the transfers of a large unit to one node.
type largeCopy struct {
	sending bool      // a transfer is in progress
	arrived int       // the number of completed transfers
	next    time.Time // the earliest time of the next transfer
}

// prepareLarge makes a unit large if it is an atomic batch with more commands or bytes than an
// ordinary one. It encodes the request once, for all transfers, and drops the unit's item.
func (c *Client) prepareLarge(u *unit) {
	if !u.atomic || u.count <= batchCommands && u.bytes <= submitBytesMax {
		return
	}
	request := c.frame(&rpc.Submit{Items: []rpc.Submission{u.item}}, 0)
	u.large, u.item = &large{request: request, copies: make(map[*link]*largeCopy)}, rpc.Submission{}
}

// outcomeTimeout is how long the outcomes of a large unit may take. The caller holds mu.
func (c *Client) outcomeTimeout(u *unit) time.Duration {
	return c.batchTimeout(len(u.large.request), u.count)
}

// batchTimeout is how long the outcomes of a batch of the given size may take. The caller holds
// mu.
func (c *Client) batchTimeout(bytes, commands int) time.Duration {
	return c.hedge() + time.Duration(bytes)*largeTimePerMiB>>20 +
		time.Duration(commands)*largeTimePerCommand
}

// sendLarge begins the transfers of a large unit that are due. The caller holds mu.
func (c *Client) sendLarge(u *unit, now time.Time, leader *link) {
	b := u.large
	// The unit is new, or the leader has changed while it is for the leader alone. Give this leader
	// time to receive it.
	if u.attempts == 0 && leader != nil && u.leader != leader.node.ID {
		u.leader, b.toAll = leader.node.ID, now.Add(largeSendingMax*c.outcomeTimeout(u))
	}
	// Send to all voters if the leader has had its time, or has been down for hedgeMax. Until then
	// a new leader can take over and get the only copy.
	if now.Sub(b.toAll) > u.transitTime(u.bytes, 0) ||
		leader != nil && leader.unreachable(now) && now.Sub(leader.down) > hedgeMax {
		u.attempts = max(1, u.attempts)
	}
	for _, l := range c.voters() {
		if b.copies[l] == nil {
			b.copies[l] = &largeCopy{}
		}
		// A node gets a copy if none is on its way to it, its pause is over, and it is the leader
		// or the unit is for all voters.
		switch k := b.copies[l]; {
		case l.problem != nil:
			k.next = now // the node may have lost it
		// Send nothing while the last copy may still be in transit.
		case k.arrived > 0 && now.Sub(k.next) < u.transitTime(u.bytes, k.arrived-1):
		case !k.sending && !now.Before(k.next) && (l == leader || u.attempts > 0) && !c.closed:
			k.sending, u.inTransit = true, true
			u.copies.sentTo(l)
			request := b.request
			c.wait.Go(func() { c.transfer(u, l, k, request) })
		}
	}
}

// transfer sends a large unit to a node once, and sets the earliest time of the next transfer to
// that node. It stops early if the unit ends or gets its first outcome.
func (c *Client) transfer(u *unit, l *link, k *largeCopy, request []byte) {
	b, began := u.large, time.Now()
	err := c.sendParts(l, request, func(arrived int) bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		// The batch is making progress, so extend the timeout of the waiting calls. onward is the
		// time that the leader may need to pass it on to its followers.
		if arrived > b.furthest {
			b.furthest = arrived
			onward := max(largeCopies*time.Since(began), u.transitTime(u.bytes, 0))
			c.expect(time.Now().Add(c.outcomeTimeout(u) + onward))
		}
		return u.left > 0 && u.lastOutcome.IsZero()
	})
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	k.sending, k.next = false, now.Add(max(partsPause, now.Sub(began)))
	if errors.Is(err, juno.ErrBusy) { // the node has not got all parts
		u.copies.answered(l)
	}
	if err != nil {
		u.inTransit = false
		return
	}
	timeout := c.outcomeTimeout(u) + largeCopies*now.Sub(began)
	// The leader has the whole batch. The other voters get it if no outcome comes in time.
	if k.arrived == 0 && u.leader == l.node.ID {
		b.toAll = now.Add(timeout)
	}
	k.arrived++
	k.next = now.Add(timeout << min(k.arrived, largeShiftMax))
}

// expect extends the timeout of Submit and SubmitAt calls without a deadline to until plus their
// usual timeout, because a large batch delays every other command. The caller holds mu.
func (c *Client) expect(until time.Time) {
	if until.After(c.expected) {
		c.expected = until
	}
}

// askRest asks all voters for the missing results of a large unit that is in the log. That is
// necessary because a node drops answers when its connection is congested. The caller holds mu.
func (c *Client) askRest(u *unit, now time.Time) {
	b := u.large
	// Unless the last Ask has been answered, wait until outcomes have stopped coming and that Ask
	// has had its time.
	if u.left > b.askAt && (now.Sub(u.lastOutcome) < hedgeMax || now.Before(u.next)) {
		return
	}
	var open []juno.RequestID
	for i := b.rest; i < u.count && len(open) < rpc.AskRequestsMax; i++ {
		if k := c.commands[u.first+juno.RequestID(i)]; k != nil && k.unit == u && !k.settled {
			open = append(open, k.request)
		} else if len(open) == 0 {
			b.rest = i + 1
		}
	}
	b.askAt, u.next = u.left-len(open), now.Add(hedgeMax)
	frame := c.frame(&rpc.Ask{Requests: open}, 0)
	for _, l := range c.voters() {
		l.conn.Send(frame)
	}
}

// awaitRest waits a little longer for the results of an atomic batch if some have already arrived.
// The batch's fate is decided then, so the caller should not be told that it is unknown.
func (c *Client) awaitRest(w *waiting) {
	c.mu.Lock()
	begun := w.left < len(w.outcomes)
	c.mu.Unlock()
	if !begun {
		return
	}
	select {
	case <-w.done:
	case <-time.After(hedgeMax):
	}
}

// unify gives the first error among the outcomes of an atomic batch to all commands that have no
// error.
func unify(outcomes []juno.Outcome) {
	i := slices.IndexFunc(outcomes, func(o juno.Outcome) bool { return o.Err != nil })
	if i < 0 {
		return
	}
	for j, o := range outcomes {
		if o.Err == nil {
			outcomes[j] = juno.Outcome{Request: o.Request, Err: outcomes[i].Err}
		}
	}
}

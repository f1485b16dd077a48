package client

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"

	"juno"
	"juno/cluster/rpc"
)

// These constants limit the bytes and the units of one frame of commands. A single unit may exceed
// the bytes.
const (
	submitBytesMax = 256 << 10
	submitItemsMax = 1024
)

// launch registers the commands of units, and queues the units for sending. Their outcomes go to
// w.outcomes, beginning at position at. If other units with some of the same numbers are in flight,
// launch first waits for their outcomes, or until ctx ends.
func (c *Client) launch(ctx context.Context, w *waiting, at int, units []*unit) {
	var gaveUp error
	c.mu.Lock()
	for gaveUp == nil && c.collides(units) {
		c.mu.Unlock()
		gaveUp = c.awaitCollision(ctx, units)
		c.mu.Lock()
	}
	now := time.Now()
	wasIdle := len(c.units) == 0
	for _, u := range units {
		u.sent, u.next, u.inTransit = now, now.Add(c.hedge()), true
		var unsent error
		if gaveUp != nil {
			unsent = gaveUp
		} else if c.closed {
			unsent = errClosed
			// Otherwise the key may have been rotated during the signing.
		} else if c.following.Load() && u.key != c.KeyID() {
			unsent = juno.ErrKeyNotValid
		}
		for i := range u.count {
			k := &command{
				request: u.first + juno.RequestID(i), asked: u.hashes[i], unit: u,
				wanted: []target{{w, at + i}}, floor: c.head.Index,
			}
			if unsent != nil {
				k.unit = nil
				c.settle(k, juno.Outcome{Request: k.request, Err: unsent})
				continue
			}
			// An equal unit may be in flight, or Ask may wait for the number. The new command
			// replaces the old one, and the callers that waited for that get the new one's outcome.
			if old := c.commands[k.request]; old != nil && !old.settled {
				k.wanted = append(k.wanted, old.wanted...)
				if old.unit != nil {
					old.unit.left--
					// Copies of the old unit may still be at the nodes, and u does not count them.
					u.copies.escaped = true
				}
			}
			c.commands[k.request] = k
			u.left++
		}
		at += u.count
		c.units = append(c.units, u)
		c.underWay.add(u)
		// A large unit is not queued. The goroutine retry starts the transfers that send it in
		// parts.
		if u.large == nil && unsent == nil {
			c.queue = append(c.queue, u)
		}
	}
	c.mu.Unlock()
	if wasIdle {
		c.wakeRetry()
	}
	ring(c.queued)
}

// collides reports whether a number of the units is in flight in a unit with other numbers or
// commands. Such units cannot share an outcome, and a verdict does not say which of them it is
// about. The caller holds mu.
func (c *Client) collides(units []*unit) bool {
	for _, u := range units {
		var equal *unit
		for i := range u.count {
			k := c.commands[u.first+juno.RequestID(i)]
			if k == nil || k.settled || k.unit == nil || k.unit == equal {
				continue
			}
			if k.unit.first != u.first || !slices.Equal(k.unit.hashes, u.hashes) {
				return true
			}
			equal = k.unit
		}
	}
	return false
}

// awaitCollision waits until the units no longer collide. Its error is juno.ErrUnknown, because the
// unit in flight may have some of the same commands.
func (c *Client) awaitCollision(ctx context.Context, units []*unit) error {
	err := c.await(ctx, func() bool { return !c.collides(units) })
	if err == nil {
		// The remaining verdicts on the other unit can arrive during this round trip, so that they
		// are not counted for the new units.
		c.askNumbers(ctx)
		err = ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("another call was using the request number: %w (%w)", juno.ErrUnknown,
			err)
	}
	return nil
}

// sendQueued is the goroutine that sends the units that launch has queued. Callers that got their
// outcomes together send their next commands at about the same time. Putting those into one frame
// is cheaper at every stage than a frame for each.
func (c *Client) sendQueued() {
	for {
		select {
		case <-c.queued:
		case <-c.stop.Done():
			return
		}
		c.collect()
		c.mu.Lock()
		units := c.queue
		c.queue = nil
		leader, to, now := c.leaderLink(), c.voters(), time.Now()
		if leader.unreachable(now) { // its followers forward the commands
			for _, u := range units {
				c.noteAskedAll(u, now)
			}
		} else {
			for _, u := range units {
				u.leader = leader.node.ID
			}
			to = []*link{leader}
		}
		if c.closed {
			to = nil
		}
		to = address(units, now, to...)
		c.mu.Unlock()
		c.sendUnits(to, units)
	}
}

// collect yields the CPU for as long as that makes the queue grow, up to submitItemsMax units, so
// that callers that are about to launch a unit can join the next frame.
func (c *Client) collect() {
	for before := -1; ; {
		c.mu.Lock()
		n := len(c.queue)
		c.mu.Unlock()
		if n == before || n >= submitItemsMax {
			return
		}
		before = n
		runtime.Gosched()
	}
}

// leaderLink returns the link to the leader, or nil. The caller holds mu.
func (c *Client) leaderLink() *link {
	if c.members == nil || c.closed {
		return nil
	}
	return c.links[c.leader()]
}

// sendUnits sends units to each of the nodes, in their order, and in as few frames as it takes.
func (c *Client) sendUnits(to []*link, units []*unit) {
	for len(units) > 0 {
		n, size := 0, 0
		s := &rpc.Submit{}
		for n < len(units) && n < submitItemsMax {
			size += units[n].bytes
			if n > 0 && size > submitBytesMax {
				break
			}
			s.Items = append(s.Items, units[n].item)
			n++
		}
		units = units[n:]
		frame := c.frame(s, 0)
		for _, l := range to {
			// A frame that cannot be sent is retried like one that gets lost.
			l.conn.Send(frame)
		}
	}
}

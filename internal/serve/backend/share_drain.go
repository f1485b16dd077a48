package backend

import (
	"fmt"
	"sync/atomic"
	"time"

	"juno/cluster/rpc"
)

const (
	// DrainWithin is how long a stopping server waits for the outcomes of the writes that it
	// has accepted. It allows for a few changes of leader, and is well within the 90 s that the
	// systemd units allow for a stop.
	DrainWithin = 20 * time.Second
	// answerSentWithin is how long an outcome may take to be signed and written to the socket.
	answerSentWithin = 200 * time.Millisecond
)

var errNodeStopping = fmt.Errorf("not sent: the node is stopping: %w", rpc.ErrNoLeader)

// socketDrain counts the submissions of a socket that have no outcome yet, so that a stopping
// node can wait for them.
type socketDrain struct {
	begun    atomic.Bool               // wait was called, so submissions are refused
	underWay atomic.Int64              // submissions without an outcome
	answered atomic.Pointer[time.Time] // when the last outcome was ready
}

// enter reports whether a submission is accepted. If so, the caller must call leave after its
// outcome.
func (d *socketDrain) enter() bool {
	// Count before checking begun, so that wait cannot miss an accepted submission.
	d.underWay.Add(1)
	if d.begun.Load() {
		d.underWay.Add(-1)
		return false
	}
	return true
}

func (d *socketDrain) leave() {
	d.answered.Store(new(time.Now()))
	d.underWay.Add(-1)
}

// wait refuses further submissions, and waits until the accepted ones have outcomes, for at
// most DrainWithin. It then allows the last outcome answerSentWithin to reach its client.
func (d *socketDrain) wait() {
	d.begun.Store(true)
	for began := time.Now(); d.underWay.Load() > 0 && time.Since(began) < DrainWithin; {
		<-time.After(holderPause)
	}
	if last := d.answered.Load(); last != nil {
		<-time.After(answerSentWithin - time.Since(*last))
	}
}

package backend

import (
	"fmt"
	"sync/atomic"
	"time"

	"juno/cluster/rpc"
)

const (
	// DrainWithin is how long a stopping server waits for the outcomes of the writes that it has
	// accepted: a few changes of leader, and well within the 90 s of the systemd units.
	DrainWithin = 20 * time.Second
	// answerSentWithin is how long an outcome may take to be signed and written to the socket.
	answerSentWithin = 200 * time.Millisecond
)

var errNodeStopping = fmt.Errorf("not sent: the node is stopping: %w", rpc.ErrNoLeader)

// socketDrain counts the submissions of a socket that have no outcome yet.
type socketDrain struct {
	begun    atomic.Bool
	underWay atomic.Int64
	answered atomic.Pointer[time.Time]
}

// enter reports whether a submission is accepted. If so, leave follows its outcome.
func (d *socketDrain) enter() bool {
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

// wait refuses further submissions, and returns when the accepted ones are answered, or after
// DrainWithin.
func (d *socketDrain) wait() {
	d.begun.Store(true)
	for began := time.Now(); d.underWay.Load() > 0 && time.Since(began) < DrainWithin; {
		<-time.After(holderPause)
	}
	if last := d.answered.Load(); last != nil {
		<-time.After(answerSentWithin - time.Since(*last))
	}
}

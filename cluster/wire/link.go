package wire

import (
	"fmt"
	"sync/atomic"
	"time"

	"juno"
)

// Outbound is the transport's part of an outbound connection, which it reconnects when it breaks.
// Only the executor calls its methods, except for Schedule.
type Outbound interface {
	// Start begins the first attempt.
	Start()
	// RetryNow skips the backoff and connects at once. It is called when the peer has just
	// connected to this node, and so is up. Waiting would be costly: until the connection exists,
	// the peer receives no frame from this node, and has to fetch the entries that it misses.
	RetryNow()
	// Schedule asks the transport to send the frames in the link's Outbox. Any goroutine may call
	// it.
	Schedule()
	// Close ends the connection for good, because of err, and calls Link.Close.
	Close(err error)
}

// Link is the state of an outbound connection that does not depend on the transport. The executor
// owns all fields except for the outbox, the counters, and the fields that do not change after
// Outbound.Start.
type Link struct {
	Address string
	Server  HandshakeKey       // the key that the remote end must prove
	Hello   Hello              // the first frame of every attempt
	OnFrame func(frame []byte) // receives the frames; nil for a peer, which sends only answers
	Outbox  Outbox             // the frames to send
	PeerUp  bool               // the peer has connected to this node during the attempt
	Pause   time.Duration      // the newest pause between two attempts
	UpSince time.Time          // when the newest connection came up

	name      string      // for messages: "node3 at 127.0.0.1:7003"
	node      juno.NodeID // the node that must answer; 0 for any
	onChange  func()      // called after up or problem has changed
	out       Outbound
	framesOut atomic.Uint64
	bytesOut  atomic.Uint64
	up        bool   // the remote end has accepted the hello
	problem   error  // why the link is down; nil while it is up
	software  string // name of the remote program; empty before its first answer
}

// Name returns the name of the remote end for use in error messages.
func (l *Link) Name() string { return l.name }

// Up reports whether the remote end has accepted the hello.
func (l *Link) Up() bool { return l.up }

// connecting sets the initial problem, which says that the first attempt has not ended.
func (l *Link) connecting() { l.problem = fmt.Errorf("%s: %w", l.name, ErrConnecting) }

// Accept handles the first frame of the remote end, the answer to the hello. Without an error the
// link is up, and the transport calls Established as soon as it can send.
func (l *Link) Accept(frame []byte) error {
	a, version, err := ParseAnswer(frame)
	if version != 0 && version != ProtocolVersion {
		return fmt.Errorf("%w: the remote end speaks version %d; expected %d; "+
			"run the same release on both", ErrVersion, version, ProtocolVersion)
	}
	if err != nil {
		return fmt.Errorf("%w: parse the answer to the hello: %w", ErrVersion, err)
	}
	l.software = a.Software
	if err := l.check(&a); err != nil {
		return err
	}
	l.UpSince, l.PeerUp, l.problem, l.up = time.Now(), false, nil, true
	return nil
}

// Established lets the transport send the queued frames, and reports the change of state.
func (l *Link) Established() {
	if l.Outbox.SetConnected() {
		l.out.Schedule()
	}
	l.onChange()
}

// Rejected returns the error with which to end the connection when a peer sends a frame after its
// first answer. The only valid such frame is a second answer, which revokes the session.
func (l *Link) Rejected(frame []byte) error {
	a, _, err := ParseAnswer(frame)
	if err != nil || a.Code == CodeOK {
		return fmt.Errorf("%w: the remote end sent a frame; expected none after its answer",
			ErrVersion)
	}
	return l.check(&a)
}

// check returns an error if the answer refuses the hello, or comes from another node or cluster
// than the expected one.
func (l *Link) check(a *Answer) error {
	kinds := [CodeCount]error{
		CodeVersion: ErrVersion, CodeCluster: ErrCluster, CodeNode: ErrIdentity,
		CodeIdentity: ErrIdentity, CodeTooManyConns: ErrTooManyConns,
	}
	switch {
	case a.Code != CodeOK:
		return fmt.Errorf("%w: the node refused the hello: %s", kinds[a.Code], a.Reason)
	case a.Cluster != l.Hello.Cluster:
		return fmt.Errorf("%w: the node belongs to cluster %s; expected %s",
			ErrCluster, a.Cluster.Short(), l.Hello.Cluster.Short())
	case l.node != 0 && a.From != l.node:
		return fmt.Errorf("%w: %s answered; expected %s", ErrIdentity, a.From, l.node)
	}
	return nil
}

// Sent counts a frame that was handed to the connection.
func (l *Link) Sent(frame []byte) {
	l.framesOut.Add(1)
	l.bytesOut.Add(uint64(len(frame)))
}

// Down records that an attempt has failed or a connection has broken, and returns the pause before
// the next attempt. It drops the frames that were queued for a broken connection.
func (l *Link) Down() time.Duration {
	// Reset the backoff only after a connection that has lasted. Two processes with the same key
	// replace each other's connections at once, and must not do so at full speed.
	if l.up && time.Since(l.UpSince) >= BackoffMax {
		l.Pause = 0
	}
	l.up = false
	l.Outbox.SetDisconnected()
	// The peer has connected to this node meanwhile, so it is up: retry after the shortest pause.
	if l.PeerUp {
		l.PeerUp, l.Pause = false, 0
	}
	l.Pause = min(max(2*l.Pause, BackoffMin), BackoffMax)
	return l.Pause
}

// Problem records why there is no connection, and reports the change if the reason is a new one.
func (l *Link) Problem(err error) {
	problem := fmt.Errorf("%s: %w", l.name, err)
	changed := l.problem == nil || l.problem.Error() != problem.Error()
	l.problem = problem
	if changed {
		l.onChange()
	}
}

// Close notes that the connection has ended for good.
func (l *Link) Close(err error) {
	l.up = false
	l.Outbox.SetDisconnected()
	l.problem = fmt.Errorf("%s: %w", l.name, err)
	l.onChange()
}

// send queues a frame. Any goroutine may call it.
func (l *Link) send(lane Lane, frame []byte) bool {
	accepted, mustSchedule := l.Outbox.Push(lane, frame)
	if mustSchedule {
		l.out.Schedule()
	}
	return accepted
}

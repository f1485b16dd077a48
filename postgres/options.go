package postgres

import (
	"crypto/tls"
	"net"
	"time"
)

// Options are how a server serves. The zero value serves programs on this machine: whoever connects
// may read.
type Options struct {
	// Version is that of the program.
	Version string
	// Logins are those who may connect, by the names of their users; nil: everybody may read.
	Logins map[string]Login
	// Sign, if not nil, signs what those write who may: they all speak for this client.
	Sign Signer
	// Transactions is the setting juno.transactions that sessions begin with: "atomic" (default),
	// "strict" or "immediate". With any other value every connection is refused.
	Transactions string
	// TLS, if not nil, encrypts the connections of those who ask for it.
	TLS *tls.Config
	// RequireTLS refuses clients that do not encrypt their connection.
	RequireTLS bool
	// Idle, if not nil, is told when a connection waits for its client, and when it no longer does.
	Idle func(conn net.Conn, idle bool)
	// Traffic, if not nil, counts what clients do.
	Traffic *Traffic
	// Warn is told what the operator should know. Default: nobody is.
	Warn func(text string)
	// StartWithin is how long a client may take to say who it is. Default: 10 seconds.
	StartWithin time.Duration
	// StuckAfter is how long a client may take nothing of an answer. Default: 30 seconds.
	StuckAfter time.Duration

	pause time.Duration // see answer.pause; tests have shorter ones
}

const (
	startWithinDefault = 10 * time.Second
	stuckAfterDefault  = 30 * time.Second
	// pauseDefault is longer than a driver takes to fetch the next rows.
	pauseDefault = 100 * time.Millisecond
)

func (o Options) withDefaults() Options {
	if o.Warn == nil {
		o.Warn = func(string) {}
	}
	if o.Traffic == nil {
		o.Traffic = &Traffic{}
	}
	if o.StartWithin <= 0 {
		o.StartWithin = startWithinDefault
	}
	if o.StuckAfter <= 0 {
		o.StuckAfter = stuckAfterDefault
	}
	if o.pause <= 0 {
		o.pause = pauseDefault
	}
	return o
}

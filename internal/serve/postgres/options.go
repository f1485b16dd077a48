package postgres

import (
	"context"
	"crypto/tls"
	"net"
	"time"

	"juno"
)

// Options configure a server. The zero value lets whoever connects read, so it suits only programs
// on this machine.
type Options struct {
	// Version is the program's version.
	Version string
	// Logins maps the name of each user who may connect to its login. If it is nil, no password is
	// required.
	Logins map[string]Login
	// Sign, if not nil, signs the writes of all users who may write. They all act as this client.
	Sign Signer
	// CheckKey, if not nil, returns why the key of Sign cannot be used now. It signs nothing,
	// because a person may have to confirm each signature.
	CheckKey func(ctx context.Context) error
	// QueryOrdered, if not nil, records a query in the log and runs it at that entry. It gives
	// ReadOrdered to a ledger that is no Cluster.
	QueryOrdered func(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Transactions is the setting juno.transactions that sessions begin with: "strict" (default)
	// or "immediate". With any other value every connection is refused.
	Transactions string
	// TLS, if not nil, encrypts the connections of clients that request encryption.
	TLS *tls.Config
	// RequireTLS refuses clients that do not encrypt their connection.
	RequireTLS bool
	// Idle, if not nil, is called with true when a connection begins to wait for its client's next
	// message, and with false when that wait ends.
	Idle func(conn net.Conn, idle bool)
	// BeforeMessage, if not nil, is called before a session answers a message. It may end the
	// session with Server.Suspend.
	BeforeMessage func()
	// Traffic, if not nil, counts what clients do.
	Traffic *Traffic
	// Warn, if not nil, receives warnings for the operator.
	Warn func(text string)
	// StartWithin is how long a client may take to log in. Default: 10 seconds.
	StartWithin time.Duration
	// StuckAfter is how long a client may stall in the middle of a message, or without reading a
	// response. Default: 30 seconds.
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

package scratch

import (
	"context"
	"time"

	"juno/embedded"
	"juno/internal/node/templedger"
)

// Ledger is an embedded ledger in a temporary directory. It has the methods of [embedded.Ledger],
// such as Client and Query, and is safe for concurrent use.
type Ledger struct {
	*embedded.Ledger

	control *templedger.Control
}

// Start creates a ledger whose clock shows the present time, with a client for each name. The first
// client is the ledger's operator. Without names, it uses the one name "operator".
func Start(clients ...string) (*Ledger, error) {
	open := func(c *templedger.Control) (*embedded.Ledger, error) {
		return embedded.Open(c.Path, embedded.Options{Clock: c.Clock, Lookup: c.Lookup})
	}
	ledger, control, err := templedger.Start(clients, open)
	if err != nil {
		return nil, err
	}
	return &Ledger{ledger, control}, nil
}

// Now returns the time of the ledger's clock.
func (l *Ledger) Now() time.Time { return time.UnixMilli(int64(l.control.Clock())).UTC() }

// Advance moves the clock forward, and waits until the pending entries that are due by then have
// ended. It logs a command without effect, from which queries and dry runs take the time.
func (l *Ledger) Advance(ctx context.Context, d time.Duration) error {
	return l.control.Advance(ctx, d)
}

// Close stops the ledger and deletes it.
func (l *Ledger) Close() error { return l.control.Close() }

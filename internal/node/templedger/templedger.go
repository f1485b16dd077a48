// Package templedger keeps the temporary directory and the manual clock of a scratch ledger. Its
// caller opens the ledger: package embedded/scratch as an embedded.Ledger for applications, and
// juno gateway --scratch as a node.Ledger, which the ports need.
//
// The package cannot open an existing directory, so it never sets the clock of a real ledger.
package templedger

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"juno"
	"juno/client/api"
	"juno/datadir"
)

// clockClient signs the entries that record the time, so that they use no request number or quota
// of the test's clients.
const clockClient = "scratch-clock"

// Ledger is an open ledger whose clients have the type C. It is safe for concurrent use.
type Ledger[C api.Methods] interface {
	running
	// Client returns the client with a name, whose key is in the directory.
	Client(name string) (C, error)
}

// running is the part of a Ledger that does not depend on the type of its clients.
type running interface {
	Head() juno.Head
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	AwaitExecuted(ctx context.Context, index juno.Index) error
	Close() error
}

// Control advances the clock of a scratch ledger, and deletes the ledger. It is safe for concurrent
// use.
type Control struct {
	// Path is the ledger's directory.
	Path   string
	ledger running
	client func(name string) (api.Methods, error)
	now    atomic.Int64 // in milliseconds
}

// Start creates a ledger whose clock shows the present time, with a client for each name. The first
// client is the ledger's operator. Without names, it uses the one name "operator". open must open
// the directory Path with the options Clock and Lookup of its argument.
func Start[L Ledger[C], C api.Methods](
	clients []string, open func(*Control) (L, error),
) (ledger L, _ *Control, _ error) {
	if len(clients) == 0 {
		clients = []string{"operator"}
	}
	path, err := os.MkdirTemp("", "juno-scratch-")
	if err != nil {
		return ledger, nil, err
	}
	c := &Control{Path: path}
	c.now.Store(time.Now().UnixMilli())
	_, err = datadir.Create(path, datadir.Options{
		Clients: append(slices.Clip(clients), clockClient), Created: c.Clock(),
	})
	if err == nil {
		ledger, err = open(c)
	}
	if err != nil {
		return ledger, nil, errors.Join(err, os.RemoveAll(path))
	}
	c.ledger = ledger
	c.client = func(name string) (api.Methods, error) { return ledger.Client(name) }
	return ledger, c, nil
}

// Clock returns the time of the ledger's clock.
func (c *Control) Clock() juno.Millis { return juno.Millis(c.now.Load()) }

// Lookup finds no environment variable, because the environment may have the settings of a real
// ledger, such as its archive.
func (*Control) Lookup(string) (string, bool) { return "", false }

// Advance moves the clock forward, and waits until the pending entries that are due by then have
// ended. It logs a command without effect, from which queries and dry runs take the time.
func (c *Control) Advance(ctx context.Context, d time.Duration) error {
	if d < time.Millisecond {
		return fmt.Errorf("advance the clock by %s: want at least a millisecond", d)
	}
	clock, err := c.client(clockClient)
	if err != nil {
		return err
	}
	now := juno.Millis(c.now.Add(d.Milliseconds()))
	if _, err := clock.Apply(ctx, api.Text(`(list "the clock was advanced")`)); err != nil {
		return err
	}
	// The ledger ends due entries in log entries of its own, so check again after each new one.
	for {
		head := c.ledger.Head().Index
		due, err := c.hasDue(ctx, now)
		if err != nil || !due {
			return err
		}
		if err := c.ledger.AwaitExecuted(ctx, head+1); err != nil {
			return err
		}
	}
}

func (c *Control) hasDue(ctx context.Context, now juno.Millis) (bool, error) {
	rows, err := c.ledger.Query(ctx, juno.Query{
		Text: "SELECT 1 FROM pending_entries WHERE state = 'pending' AND expires_at <= ? LIMIT 1",
		Args: juno.Args(juno.TextValue(now.String())),
	})
	if err != nil {
		return false, err
	}
	defer rows.Close()
	_, found := rows.Next()
	return found, rows.Err()
}

// Close stops the ledger and deletes it.
func (c *Control) Close() error { return errors.Join(c.ledger.Close(), os.RemoveAll(c.Path)) }

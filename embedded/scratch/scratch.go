package scratch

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
	"juno/internal/node"
)

// clockClient signs the entries that record the time, so that they use no request number or quota
// of the test's clients.
const clockClient = "scratch-clock"

// Ledger is an embedded ledger in a temporary directory. It is safe for concurrent use.
type Ledger struct {
	*node.Ledger
	now atomic.Int64 // in milliseconds
}

// Start creates a ledger whose clock shows the present time, with a client for each name. The first
// client is the ledger's operator. Without names, it uses the one name "operator".
func Start(clients ...string) (*Ledger, error) {
	if len(clients) == 0 {
		clients = []string{"operator"}
	}
	path, err := os.MkdirTemp("", "juno-scratch-")
	if err != nil {
		return nil, err
	}
	l := &Ledger{}
	l.now.Store(time.Now().UnixMilli())
	clock := func() juno.Millis { return juno.Millis(l.now.Load()) }
	_, err = datadir.Create(path, datadir.Options{
		Clients: append(slices.Clip(clients), clockClient), Created: clock(),
	})
	if err == nil {
		// The environment may have the settings of a real ledger, such as its archive.
		noSettings := func(string) (string, bool) { return "", false }
		l.Ledger, err = node.Open(path, node.Options{Clock: clock, Lookup: noSettings})
	}
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(path))
	}
	return l, nil
}

// Now returns the time of the ledger's clock.
func (l *Ledger) Now() time.Time { return time.UnixMilli(l.now.Load()).UTC() }

// Advance moves the clock forward, and waits until the pending entries that are due by then have
// ended. It logs a command without effect, from which queries and dry runs take the time.
func (l *Ledger) Advance(ctx context.Context, d time.Duration) error {
	if d < time.Millisecond {
		return fmt.Errorf("advance the clock by %s: want at least a millisecond", d)
	}
	clock, err := l.Client(clockClient)
	if err != nil {
		return err
	}
	now := juno.Millis(l.now.Add(d.Milliseconds()))
	if _, err := clock.Apply(ctx, api.Text(`(list "the clock was advanced")`)); err != nil {
		return err
	}
	// The ledger ends due entries in log entries of its own, so check again after each new one.
	for {
		head := l.Head().Index
		due, err := l.hasDue(ctx, now)
		if err != nil || !due {
			return err
		}
		if err := l.AwaitExecuted(ctx, head+1); err != nil {
			return err
		}
	}
}

func (l *Ledger) hasDue(ctx context.Context, now juno.Millis) (bool, error) {
	rows, err := l.Query(ctx, juno.Query{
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
func (l *Ledger) Close() error {
	return errors.Join(l.Ledger.Close(), os.RemoveAll(l.Directory().Path))
}

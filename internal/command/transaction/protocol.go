package transaction

import (
	"context"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/sql/reach"
)

// protocol is how a transaction tries, reads and commits its writes under one rules version. Those
// of released versions are frozen: the ledger may have nodes of that release.
type protocol interface {
	// try asks what the next items of a buffer would do after an entry, 0 for the newest.
	try(ctx context.Context, b *buffer, at juno.Index) (report, error)
	// see notes that the application is shown so many items as they apply after an entry.
	see(ctx context.Context, b *buffer, at juno.Index, items int) error
	// learn finds the keys of items that have had no trial.
	learn(ctx context.Context, items []*item) error
	// attach returns a query with the buffered writes.
	attach(ctx context.Context, q juno.Query, of *reach.Query) (juno.Query, error)
	// guards reports whether a key that is written at REPEATABLE READ must be as in the snapshot.
	guards(k statekey.Key) bool
	// widen adds what the protocol needs in order to check a dependence.
	widen(d *dependence, b *buffer)
	// preconditions checks the keys of a dependence at an entry, and returns the preconditions
	// under which they stay as they are there. It sets dependence.whole if it cannot name one.
	preconditions(ctx context.Context, d *dependence, at juno.Index) ([]journal.Expectation, error)
	// sender returns the function that sends items under preconditions.
	sender(ctx context.Context, b *buffer, items []*item) (sendFunc, error)
}

type sendFunc func(expect []journal.Expectation) (verdict, error)

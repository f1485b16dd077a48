package transaction

import (
	"context"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/sql/reach"
)

// protocol is how a transaction tries, reads and commits its writes under one rules version. The
// protocols of released versions are frozen, because the ledger may have nodes of that release.
type protocol interface {
	// try asks what the next items of a buffer would do after an entry, 0 for the newest.
	try(ctx context.Context, b *buffer, at juno.Index) (report, error)
	// see records that the application is about to be shown the effects of b.items[:items], as they
	// apply after the entry at.
	see(ctx context.Context, b *buffer, at juno.Index, items int) error
	// learn finds the keys of items that have had no trial.
	learn(ctx context.Context, items []*item) error
	// attach returns q with the buffered writes attached, so that it reads their effects. of is the
	// parsed form of q.
	attach(ctx context.Context, q juno.Query, of *reach.Query) (juno.Query, error)
	// guards reports whether a key that is written at REPEATABLE READ must be as in the snapshot.
	guards(k statekey.Key) bool
	// widen adds to a dependence whatever else this protocol needs in order to check it.
	widen(d *dependence, b *buffer)
	// preconditions checks the keys of a dependence at an entry, and returns preconditions that
	// they stay as they are there. It sets dependence.whole if no precondition can name one of the
	// keys.
	preconditions(ctx context.Context, d *dependence, at juno.Index) ([]journal.Expectation, error)
	// sender returns the function that sends items under preconditions.
	sender(ctx context.Context, b *buffer, items []*item) (sendFunc, error)
}

// sendFunc sends the items of a commit under some preconditions. It is called once for each
// attempt.
type sendFunc func(expect []journal.Expectation) (verdict, error)

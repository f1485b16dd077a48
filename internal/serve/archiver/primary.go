package archiver

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/objects"
)

// This file has the work of the rounds for a primary that commits its entries in the archive's
// tail.

// beginTail begins the tail, if the node is the only voter and has none. Parts must have the whole
// log first. The node refuses writes meanwhile, so only a deadline can make a second round
// necessary.
func (a *Archiver) beginTail(ctx context.Context) error {
	for node := a.ledger.Internal(); node.LacksTail(); {
		err := a.RoundWhenUnlocked(ctx)
		if err == nil {
			err = node.BeginTail(ctx, a.shown)
		}
		if err = cmp.Or(err, ctx.Err(), a.ledger.Err()); objects.IsOutage(err) {
			return err
		} else if err != nil {
			// The cause is not wrapped: this is a failure, whatever the cause would mean elsewhere.
			return fmt.Errorf("%s cannot begin to commit its entries in %s: %s", a.to.dir.Path,
				a.store, err.Error())
		}
	}
	return nil
}

// trimTail deletes the objects of the tail that parts cover. A store may forbid that, which only
// costs space.
func (a *Archiver) trimTail(ctx context.Context) {
	err := a.ledger.Internal().TrimTail(ctx, func() (juno.Index, error) {
		_, to, err := archive.Held(ctx, a.o)
		return to.Index, err
	})
	if err != nil && ctx.Err() == nil && !a.untrimmed {
		a.untrimmed = true
		a.output.Warn("the old objects of the archive's tail stay: " + juno.Clean(err.Error()))
	}
}

// finishPrimary is finish for a node whose tail has every acknowledged entry. The final round only
// spares the next reader some requests, so its failure is a warning.
func (a *Archiver) finishPrimary(ctx context.Context, closeLedger func() error) error {
	if a.isStopped() {
		return closeLedger()
	}
	if err := a.RoundWhenUnlocked(ctx); err != nil {
		a.output.Warn("the final round failed, but the archive has every acknowledged entry: " +
			juno.Clean(err.Error()))
	} else {
		a.output.Note(fmt.Sprintf("%s has ledger %s up to entry %d", a.o.To, a.o.ID, a.shown))
	}
	return closeLedger()
}

// isStopped reports whether a primary cannot commit. It then warns by itself, with better remedies
// than a failed round has.
func (a *Archiver) isStopped() bool {
	node := a.ledger.Internal()
	return node.CommitsInArchive() && node.Verdict().Writes != nil
}

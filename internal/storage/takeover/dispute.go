package takeover

import (
	"context"
	"errors"
	"slices"

	"juno/internal/storage/archivefile"
)

// Dispute describes a proven fork from an archive, and returns nil if there is none. If the
// archive's entries are of a copy that no operator has resumed, it records the fork there. A
// restore after the loss of this directory would otherwise take test payments for real ones.
func (g *Guard) Dispute(ctx context.Context, address string) error {
	c := g.Compare(ctx, address)
	if c.Fork == 0 {
		return nil
	}
	fork := errors.New(c.Describe())
	w, taken := c.writers.Of(c.Fork)
	if !taken || c.fenced() || w.Resumed || slices.Contains(c.own, w) {
		return fork
	}
	store, err := archivefile.Open(address)
	if err == nil {
		name := w.DisputeName(g.Ledger)
		err = archivefile.Mark(ctx, store, name, name)
	}
	return errors.Join(fork, err)
}

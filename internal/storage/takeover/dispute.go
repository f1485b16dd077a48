package takeover

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/objects"
)

func (g *Guard) isOwn(address string) bool {
	return g.Archive != "" && archivefile.Same(location(address), location(g.Archive))
}

// CheckRound fails if a replaced directory would begin its archive again, as in the empty mount
// point, or write in place of a lost takeover. That archive would agree with it and its copies.
func (g *Guard) CheckRound(ctx context.Context, at objects.Store, address string) error {
	if !g.isOwn(address) {
		return nil
	}
	k, damage := g.readKnown(g.Dir)
	suspect := k.Proven > 0 || (g.Alone() && (damage != nil || g.mayBeReplaced(ctx, at)))
	if !suspect {
		return nil
	}
	c := g.Check(ctx)
	if c.lost || (c.Err != nil && c.stopped()) {
		return errors.Join(errors.New(c.Describe()), c.Err)
	}
	if c.MayBeFenced() && c.Claimed == 0 {
		return errors.New(c.describeUnknownFence())
	}
	return nil
}

// NeedsCertificate reports whether a round should sign a certificate for the log's entries up to
// one. It should not if the archive has them already, or if another copy may have taken over,
// because a fenced directory signs nothing.
func (g *Guard) NeedsCertificate(ctx context.Context, address string, last juno.Index) bool {
	c := g.compareAgain(ctx, address)
	return c.Proven < last && !c.differs() && !c.MayBeFenced() && Outdated(g.FS, g.Dir) == ""
}

// compareAgain compares the log with any archive, and relies on no earlier result. Only the result
// for the archive of the settings is remembered.
func (g *Guard) compareAgain(ctx context.Context, address string) *Comparison {
	if g.isOwn(address) {
		return g.Scrub(ctx)
	}
	return g.Compare(ctx, address)
}

// Dispute describes a proven fork or takeover in an archive, and returns nil if there is none. If
// the archive's entries are of a copy that no operator has resumed, it records the fork there. A
// restore after the loss of this directory would otherwise take test payments for real ones.
func (g *Guard) Dispute(ctx context.Context, address string) error {
	c := g.compareAgain(ctx, address)
	if c.Fork == 0 && !c.overtaken() {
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

package takeover

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/objects"
)

// isOwn reports whether an address is the archive whose comparisons the directory remembers.
func (g *Guard) isOwn(address string) bool {
	own := g.address()
	return own != "" && archivefile.Same(location(address), location(own))
}

// isConfigured reports whether the "archive" setting names an address.
func (g *Guard) isConfigured(address string) bool { return g.Archive != "" && g.isOwn(address) }

// CheckRound runs before a round. It fails if a replaced directory would begin its archive again,
// for example in an empty mount point, or would write in place of a takeover that the archive has
// lost. Such an archive would agree with the replaced directory and its copies, and so would no
// longer fence them.
func (g *Guard) CheckRound(ctx context.Context, at objects.Store, address string) error {
	if !g.isOwn(address) {
		return nil
	}
	k, damage := g.readKnown(g.Dir)
	// The comparison is made only if the directory may have been replaced: a fence is stored
	// (Proven > 0), the file that stores fences is damaged, or the archive names an unknown
	// takeover.
	suspect := k.Proven > 0 || (g.Alone() && (damage != nil || g.mayBeReplaced(ctx, at)))
	if !suspect {
		return nil
	}
	c := g.Check(ctx)
	// The archive has lost a takeover, or it cannot be compared and a stored takeover applies.
	if c.lost || (c.Err != nil && c.stopped()) {
		return errors.Join(errors.New(c.Describe()), c.Err)
	}
	if c.MayBeFenced() && c.Claimed == 0 {
		return errors.New(c.describeUnknownFence())
	}
	return nil
}

// NeedsCertificate reports whether a round should sign a certificate for the log's entries up to
// last. It should not if the archive has them already, or if another copy may have taken over,
// because a fenced directory signs nothing.
func (g *Guard) NeedsCertificate(ctx context.Context, address string, last juno.Index) bool {
	c := g.compareAgain(ctx, address)
	return c.Proven < last && !c.differs() && !c.MayBeFenced() && Outdated(g.FS, g.Dir) == ""
}

// compareAgain compares the log with any archive, and reads even a file that has agreed before.
func (g *Guard) compareAgain(ctx context.Context, address string) *Comparison {
	return g.searchAgain(ctx, address).Comparison
}

// searchAgain is compareAgain, but returns the search, so that the caller can read further files.
// Only the result for the directory's own archive is remembered. A directory without the "archive"
// setting remembers a fence from any archive.
func (g *Guard) searchAgain(ctx context.Context, address string) *search {
	s := g.search(ctx, address, thorough)
	if g.isOwn(address) || (g.Archive == "" && s.fenced()) {
		kept := *s.Comparison // other goroutines read it, and the search may go on
		s.Comparison = new(*g.keep(&kept))
	}
	return s
}

// dispute returns an error that describes a proven fork or takeover. If the archive's entries at
// the fork come from a stray writer, it also stores a marker that disputes them. A restore after
// the loss of this directory would otherwise take test payments for real ones.
func (c *Comparison) dispute(ctx context.Context, at objects.Store) error {
	fork := errors.New(c.Describe())
	w, taken := c.writers.Of(c.Fork)
	// Nothing is disputed if the entries come from the ledger's first writer, from a writer that an
	// operator has chosen or from one of the directory's own, or if the directory is fenced.
	if !taken || c.fenced() || w.Resumed || slices.Contains(c.own, w) {
		return fork
	}
	name := w.DisputeName(c.ledger)
	return errors.Join(fork, archivefile.Mark(ctx, at, c.timeline.Locate(name), name))
}

package takeover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
)

// A fence cannot protect an archive from a test copy, because the copy's entries may arrive before
// the primary has archived any that contradict them. They would then replace the primary's in every
// restore, and would fence that primary. This file has the rule that prevents it:
//
// A directory adds to an archive only if that is empty, or names the directory's newest writer. A
// round stores that name in an empty archive, and only a promotion stores it in any other. A
// duplicate, whose node has started without a promotion, adds to no archive at all.

// CheckPromoted fails for a duplicate that may have entries of its own.
func (g *Guard) CheckPromoted() error {
	if !copymark.HasRunUnpromoted(g.FS, g.Dir) {
		return nil
	}
	return fmt.Errorf("%s was copied or moved, and may be a test, so it adds to no archive. For a "+
		"test, use juno restore --sandbox. Only if it replaces its original, %s", g.Dir,
		g.advise("stop both, and "))
}

// checkOwner fails if an archive, whose winner is t, belongs to another directory.
func (g *Guard) checkOwner(
	ctx context.Context, at objects.Store, address string, t *archivefile.Timeline,
) error {
	if err := g.CheckPromoted(); err != nil {
		return g.Explain(ctx, address, err)
	}
	if t.HasTail() && !copymark.IsSet(g.FS, g.Dir) {
		if err := g.checkNoPrimary(ctx, at); err != nil {
			return err
		}
	}
	at = archivefile.Pin(at, t)
	w, unnamed, err := g.unnamedWriter(ctx, at)
	if err != nil || !unnamed {
		return err
	}
	l, err := archivefile.ListAround(ctx, at, g.Ledger, w.First)
	if err != nil || len(l.Parts) == 0 {
		return err
	}
	refusal := fmt.Sprintf("%s has taken over at entry %d without the archive %s, which belongs "+
		"to another directory, so it must not add to it: name a new, empty archive", g.Dir, w.First,
		redact.Location(address))
	if l.Last() < w.First {
		// A promotion does not continue an archive whose end it cannot compare.
		if c := g.CompareEnd(ctx, address); c.Err != nil {
			return fmt.Errorf("%s. No promotion can continue that one: %w", refusal, c.Err)
		}
		return fmt.Errorf("%s. Only if it replaces that directory, as after a move, stop the "+
			"other one for good, and run: juno promote %s --archive %s --accept-loss", refusal,
			g.Dir, redact.Location(address))
	}
	// The archive may only have lost the writer's name, but its entries must prove that.
	switch c := g.compareAgain(ctx, address); {
	case c.differs():
		return errors.New(c.Describe())
	case c.Proven < w.First:
		return fmt.Errorf("%s. That one has %s, which cannot be compared: %s", refusal,
			entries(w.First, l.Last()), c.Unreadable())
	}
	return nil
}

// checkNoPrimary fails if another directory commits in the tail of an archive. Entries that the
// tail lacks would give the archive a second history.
func (g *Guard) checkNoPrimary(ctx context.Context, at objects.Store) error {
	switch last, err := tail.In(at, g.Ledger).Last(ctx); {
	case errors.Is(err, tail.ErrNone):
	case err != nil:
		return err
	case !last.Ends() && !tail.ReadState(g.FS, g.Dir).Owns(last.Session):
		return fmt.Errorf("another directory commits its entries in %s, so %s must not add "+
			"any: name another archive", at, g.Dir)
	}
	return nil
}

// unnamedWriter returns the directory's newest writer, and whether an archive lacks its name. The
// ledger's first writer has no name, and needs none.
func (g *Guard) unnamedWriter(
	ctx context.Context, at objects.Store,
) (_ lineage.Writer, unnamed bool, _ error) {
	writers := lineage.Read(g.FS, g.Dir)
	if len(writers) == 0 {
		return lineage.Writer{}, false, nil
	}
	w := writers[len(writers)-1]
	l, err := archivefile.List(ctx, at, g.Ledger, archivefile.OnlyMarkers)
	return w, err == nil && !slices.Contains(l.Markers, w.ObjectName(g.Ledger)), err
}

// ExplainForeign returns a tail.ErrForked if the directory has taken over without its archive, and
// otherwise nil. Its log is then longer than the tail, although the archive has lost nothing.
func (g *Guard) ExplainForeign() error {
	c, writers := g.Last(), lineage.Read(g.FS, g.Dir)
	if len(writers) == 0 || !c.HasFiles() || WasPrimary(g.FS, g.Dir) {
		return nil
	}
	w := writers[len(writers)-1]
	if w.First <= c.Proven || slices.Contains(c.writers, w) {
		return nil
	}
	return fmt.Errorf("%w: %s has taken over at entry %d without the archive %s, which belongs to "+
		"another directory", tail.ErrForked, g.Dir, w.First, c.archive)
}

// IsExcludedFrom reports whether a primary has every entry of an archive, and its rounds refuse
// that archive only because another directory has written it.
func (g *Guard) IsExcludedFrom(ctx context.Context, address string) bool {
	if copymark.IsSet(g.FS, g.Dir) || copymark.IsDuplicate(g.FS, g.Dir) || address == "" ||
		IsBound(g.FS, g.Dir) && g.isOwn(address) {
		return false
	}
	at, err := archivefile.Open(address)
	if err != nil {
		return false
	}
	_, unnamed, _ := g.unnamedWriter(ctx, at)
	return unnamed && g.Compare(ctx, address).Continues() && g.checkNoPrimary(ctx, at) == nil
}

// Continue lets the rounds of a primary add to an archive for which IsExcludedFrom is true. The
// primary may be running.
func (g *Guard) Continue(ctx context.Context, address string) error {
	c, writers := g.CompareEnd(ctx, address), lineage.Read(g.FS, g.Dir)
	if !c.Continues() || len(writers) == 0 {
		return fmt.Errorf("the archive %s has changed: repeat the command", c.archive)
	}
	return g.nameWriter(ctx, address, c, writers[len(writers)-1])
}

// nameWriter stores the name of a writer in an archive, which c has found to have files.
func (g *Guard) nameWriter(
	ctx context.Context, address string, c *Comparison, w lineage.Writer,
) error {
	at, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, proveWithin)
	defer cancel()
	return archivefile.Mark(ctx, at, c.timeline.Locate(w.ObjectName(g.Ledger)), w)
}

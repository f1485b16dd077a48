package takeover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/outage"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
)

// The sources of a directory are all archives that may have entries which it lacks: its own, the
// one from which it was restored, and each one to which it or its original has sent a round.

// sources returns their addresses, beginning with the directory's own. named is a further one, or
// empty. An archive that was given up is left out, unless it is the directory's own.
func (g *Guard) sources(named string) (all []string) {
	k := g.known()
	if own := g.address(); own != "" {
		all = []string{own}
	}
	others := append([]string{named}, k.Others()...)
	if len(all) == 0 && g.otherArchive(k) != "" {
		others = append(others, k.Original)
	}
	for _, address := range others {
		if address != "" && !slices.ContainsFunc(slices.Concat(all, k.Lost), outage.Is(address)) {
			all = append(all, address)
		}
	}
	return all
}

// HasSources reports whether the directory knows of any archive.
func (g *Guard) HasSources() bool { return len(g.sources("")) > 0 }

// compareSources compares the log with each source. Unless d is exhaustive, it takes the last
// comparison for the directory's own archive.
func (g *Guard) compareSources(ctx context.Context, named string, d depth) (all []*Comparison) {
	for _, address := range g.sources(named) {
		c := g.Last()
		if c == &uncompared || d == exhaustive || !g.isOwn(address) {
			c = g.compare(ctx, address, d)
		}
		all = append(all, c)
	}
	return all
}

// CheckReadable returns an error that names a source which is out of reach.
func (g *Guard) CheckReadable(ctx context.Context) error {
	return g.checkReadable(g.compareSources(ctx, "", quick)...)
}

func (g *Guard) checkReadable(all ...*Comparison) error {
	for _, c := range all {
		if c.HasFiles() || c.GivenUp() {
			continue
		}
		var failure error
		if !c.listed {
			failure = c.Err
		}
		err := outage.Explain(c.location, g.Genesis, failure)
		// Another source may be the same archive at a new address, or only a mirror that lags.
		// Their files look alike, so the operator must decide.
		other := slices.IndexFunc(all, (*Comparison).HasFiles)
		if err != nil && other >= 0 && !c.configured {
			return fmt.Errorf("%w. Only if it was moved to %s, give up its old address: juno "+
				"archive %s --to %s --detach", err, all[other].archive, g.Dir, c.location)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// CheckRemembered compares a primary without the "archive" setting with the archives of its rounds.
// It returns an error if one has lost its files, or shows that the directory was replaced. An
// archive that does not answer only causes a warning, as the archive of the settings does.
func (g *Guard) CheckRemembered(ctx context.Context, warn func(string)) error {
	if g.Archive != "" || !g.Alone() || copymark.IsSet(g.FS, g.Dir) {
		return nil
	}
	for _, address := range g.sources("") {
		if g.isOwn(address) || !slices.ContainsFunc(g.known().Others(), outage.Is(address)) {
			continue
		}
		switch c := g.compare(ctx, address, quick); {
		case c.differs():
			return errors.New(c.Describe())
		case c.HasFiles():
		case c.listed:
			return outage.Explain(c.location, g.Genesis, coverage.ErrEmptied)
		default:
			warn(outage.Explain(c.location, g.Genesis, c.Err).Error())
		}
	}
	return nil
}

// IsWhole reports whether a directory that cannot claim a tail is a moved primary, and has every
// entry of its sources. Its promotion then needs no consent to a loss.
func (g *Guard) IsWhole(ctx context.Context) bool {
	return g.IsMoved() && g.isWhole(ctx, g.compareSources(ctx, "", exhaustive))
}

func (g *Guard) isWhole(ctx context.Context, all []*Comparison) bool {
	if !g.IsMoved() || IsBound(g.FS, g.Dir) ||
		g.Archive == "" && (g.Last().Problem() != "" || len(g.Warnings()) > 0) {
		return false
	}
	return !slices.ContainsFunc(all, func(c *Comparison) bool {
		if c.configured {
			unused := c.listed && c.Claimed == 0 && !c.seen
			return !c.Continues() && !unused || !g.IsOnlyBackup(ctx)
		}
		return c.HasTail() || c.HasFiles() && !c.Continues() || g.checkReadable(c) != nil
	})
}

// canClaim reports whether a primary commits in the tail of a compared archive, and that tail has
// every entry of the log.
func (g *Guard) canClaim(ctx context.Context, c *Comparison) (bool, error) {
	// A running standby is asked for its status too often to read the tail each time.
	if !c.HasTail() || g.Intent.Has(Follow) && c.configured {
		return c.HasTail(), nil
	}
	store, err := archivefile.Open(c.address)
	if err != nil {
		return false, err
	}
	last, err := tail.In(store, g.Ledger).Last(ctx)
	if errors.Is(err, tail.ErrNone) {
		return false, nil
	} else if err != nil {
		return false, outage.Explain(c.location, g.Genesis, err)
	}
	return !last.Ends() && last.End().Index >= c.Tip, nil
}

// NoteArchive runs after a successful round. It adds the round's archive to the sources of the
// directory and of its later copies, unless the settings name it.
func (g *Guard) NoteArchive(address string) {
	_ = g.editKnown(func(k *lineage.Known) { // an archiver needs no write access
		k.Lost = outage.Without(k.Lost, address)
		if g.isConfigured(address) {
			k.Archives = outage.Without(k.Archives, address)
		} else if !copymark.IsSet(g.FS, g.Dir) {
			k.Archives = outage.Remember(k.Archives, address)
		}
	})
}

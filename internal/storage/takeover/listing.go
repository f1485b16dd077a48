package takeover

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/storage/halt"
	"juno/internal/storage/lineage"
	"juno/internal/storage/partname"
	"juno/objects"
	"juno/vfs"
)

// listing is what the names in an archive claim about one ledger.
type listing struct {
	store    objects.Store
	parts    []partname.Part // at least one, the newest first
	recorded lineage.Writers
	disputed lineage.Writers
	halt     halt.State
}

// list lists the writers, and the files that begin with an entry or a later one.
func list(
	ctx context.Context, address string, ledger juno.ClusterID, from juno.Index,
) (*listing, error) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return nil, err
	}
	names, err := partname.List(ctx, store, ledger, from)
	if err != nil {
		return nil, err
	}
	l := &listing{store: store, recorded: lineage.InArchive(ledger, names)}
	l.disputed, l.halt = lineage.Disputed(ledger, names), halt.InNames(ledger, names)
	for _, name := range names {
		if of, p, ok := partname.Parse(name); ok && of == ledger {
			l.parts = append(l.parts, p)
		}
	}
	if len(l.parts) == 0 {
		return nil, fmt.Errorf("it has no file of ledger %s", ledger.Short())
	}
	slices.SortStableFunc(l.parts, func(a, b partname.Part) int { return cmp.Compare(b.To, a.To) })
	return l, nil
}

// otherWriter returns the first writer after an entry that is not among own, or zero.
func (l *listing) otherWriter(own lineage.Writers, after juno.Index) lineage.Writer {
	for _, w := range l.recorded {
		if w.First > after && w.First < l.parts[0].To && !slices.Contains(own, w) {
			return w
		}
	}
	return lineage.Writer{}
}

// CheckAppend fails if the archive has entries after one by another writer, whom none of the named
// sources has. It needs no open log. An archiver records a writer before its entries, so call it
// after reading those.
func (g *Guard) CheckAppend(ctx context.Context, named []string, after juno.Index) error {
	if g.Archive == "" {
		return nil
	}
	l, err := list(ctx, g.Archive, g.Ledger, 0)
	if err != nil {
		return nil // the entries are certified, and to leave them out would fork the ledger
	}
	if w := l.otherWriter(g.writersWith(ctx, named), after); w.First > 0 {
		return fmt.Errorf("another copy has written the archive's entries from %d on, as writer "+
			"%s; to take them, name the archive with juno scrub --from", w.First, w)
	}
	return nil
}

// Inherit records who wrote the entries up to one that were taken from some sources.
func (g *Guard) Inherit(ctx context.Context, sources []string, last juno.Index) error {
	return g.writersWith(ctx, sources).UpTo(last).Write(g.FS, g.Dir)
}

// writersWith returns the writers of the directory, and of other directories or archives.
func (g *Guard) writersWith(ctx context.Context, sources []string) lineage.Writers {
	all := lineage.Read(g.FS, g.Dir)
	for _, source := range sources {
		all = all.With(lineage.Read(vfs.OS{}, source))
		if l, err := list(ctx, source, g.Ledger, 0); err == nil {
			all = all.With(l.recorded)
		}
	}
	return all
}

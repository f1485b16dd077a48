package successor

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/halt"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
	"juno/internal/directory/recovery"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot/relay"
)

// Source is a verified copy of a ledger's history: a node's directory, a backup, an export or an
// archive.
type Source struct {
	salvage.Extent
	// Engine is the "engine" setting of a directory. Exports and archives do not record one.
	Engine string
	// Archive is the archive that has a directory's early entries, or empty; see
	// lineage.HistoryArchive.
	Archive string
	// notes are the notes with which a backup or a restore has marked a directory.
	notes copymark.Notes
	// halt is the newest halt or resume that the source or its Archive records; see also
	// Inspect.
	halt halt.State
	// haltErr is why the source may have recorded a halt that could not be read, or nil.
	haltErr error
	history *salvage.History
	warn    func(string)
}

// OpenSource opens the source at path, and verifies its chain and certificates against the
// genesis g. A source of another ledger gives verify.ErrPin. The sources in others, which may
// include path, supply its damaged entries and the entries before its snapshot. warn receives
// warnings about damage, and about parts that cannot be used.
func OpenSource(
	ctx context.Context, g *juno.Genesis, path string, warn func(string), others ...string,
) (*Source, error) {
	return openSource(ctx, g, path, warn, others, false)
}

// openSource is OpenSource with the argument trustState of salvage.History.Prove.
func openSource(
	ctx context.Context, g *juno.Genesis, path string, warn func(string), others []string,
	trustState bool,
) (*Source, error) {
	first, err := salvage.Open(ctx, path, g.ID(), warn)
	if err != nil {
		return nil, err
	}
	h := &salvage.History{Source: first}
	h.Earlier = slices.DeleteFunc(slices.Clone(others), func(p string) bool { return p == path })
	// Warnings about the others are dropped here. Each of them reports its faults if it is
	// opened as the main source.
	for _, other := range h.Earlier {
		if s, err := salvage.Open(ctx, other, g.ID(), func(string) {}); err == nil {
			h.Others = append(h.Others, s)
		}
	}
	s := &Source{history: h, warn: warn}
	if s.Extent, err = h.Prove(ctx, g, trustState); err != nil {
		return nil, err
	}
	marks, err := salvage.MarksOf(ctx, first)
	if dir := h.Dir; dir != nil {
		settings, _ := dir.Settings(os.LookupEnv) // bad ones name no engine
		s.notes, s.Engine = copymark.Read(vfs.OS{}, dir.Path), settings.Engine
		s.Archive = lineage.HistoryArchive(vfs.OS{}, dir.Path, settings.Archive, g)
		damage := copymark.Check(vfs.OS{}, dir.Path)
		if damage != nil {
			warn(fmt.Sprintf("%v, so a halt or a chosen point in time may be missed", damage))
		}
		s.haltErr = cmp.Or(damage, marks.Consult(ctx, s.Archive, g))
	}
	s.halt = marks.Halt(ctx, s.Members)
	return s, err
}

// ConsultKeys adds the halts in the archive of the directory that supplies the keys and settings.
func (s *Source) ConsultKeys(ctx context.Context, keys *datadir.Directory) {
	settings, _ := keys.Settings(os.LookupEnv) // the new ledger reports bad ones
	address := lineage.HistoryArchive(vfs.OS{}, keys.Path, settings.Archive, keys.Genesis)
	var marks salvage.Marks
	s.haltErr = cmp.Or(s.haltErr, marks.Consult(ctx, address, keys.Genesis))
	s.halt = s.halt.Or(marks.Halt(ctx, s.Members))
}

// Archived returns the last entry of s.Archive, according to the names of its files. It lists all
// of them, because a long file with an early name can have the last entries.
func (s *Source) Archived(ctx context.Context) (juno.Index, error) {
	store, err := archivefile.Open(s.Archive)
	if err != nil {
		return 0, err
	}
	l, err := archivefile.List(ctx, store, s.history.Ledger, 0)
	return l.Last(), err
}

// Best returns the source with the highest head. all must not be empty. It reads that source
// again, to compare its entries with the last committed position of each other source, and to
// check that its head is not inside a batch of commands. A contradiction between the sources
// gives recovery.ErrFork.
func Best(ctx context.Context, all []*Source) (*Source, error) {
	heads := make([]*recovery.Head, len(all))
	for i, s := range all {
		heads[i] = s.Head
	}
	head, err := recovery.Choose(heads)
	if err != nil {
		return nil, err
	}
	var best *Source
	for _, s := range all {
		if s.Head == head {
			best = s
		}
	}
	// wanted gets the best source's hash at each index that another source has committed.
	wanted := map[juno.Index]juno.Hash{}
	for _, s := range all {
		if at := s.Committed.Index; at > best.Start && s.Committed != best.Committed {
			wanted[at] = juno.Hash{}
		}
	}
	var cut error
	err = best.history.ReadOwn(ctx, relay.Trace(func(at juno.Pos, e *juno.Entry) {
		if e == nil {
			return
		}
		if _, ok := wanted[e.Index]; ok {
			wanted[e.Index] = at.Hash
		}
		cut = cmp.Or(cut, best.checkWhole(e))
	}))
	if err := cmp.Or(err, cut); err != nil {
		return nil, err
	}
	for _, s := range all {
		if hash, held := wanted[s.Committed.Index]; held && hash != s.Committed.Hash {
			return nil, fmt.Errorf("%w: %s has committed %s, %s has hash %s there",
				recovery.ErrFork, s.Source, s.Committed, best.Source, hash.Short())
		}
	}
	return best, nil
}

// checkWhole returns an error if e begins a client batch that goes on after the head. No entry of a
// successor could follow there, and the votes for a batch certify every entry inside it.
func (s *Source) checkWhole(e *juno.Entry) error {
	if e.Type != juno.EntryBatchHead || e.Index > s.Pos.Index {
		return nil
	}
	h, err := juno.ParseBatchHead(e.Payload)
	if last := e.Index + juno.Index(h.Count); err == nil && last > s.Pos.Index {
		return fmt.Errorf("source %s: its newest certificate is for entry %d, inside the batch of "+
			"entries %d to %d; no correct node writes that: leave the source out", s.Source,
			s.Pos.Index, e.Index, last)
	}
	return err
}

// directories returns the paths of the directories among the source and those that complete it.
func (s *Source) directories() (paths []string) {
	for _, source := range append([]*salvage.Source{s.history.Source}, s.history.Others...) {
		if source.Dir != nil {
			paths = append(paths, source.Dir.Path)
		}
	}
	return paths
}

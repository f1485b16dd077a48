package coverage

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/directory/recovery"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// PageFiles is how many files one request to a bucket lists.
const PageFiles = 1000

// Address returns the archive that the node itself can read, or "". If the "archive" setting is
// empty, that is the archive which an archiver has recorded, unless it is a bucket: only the
// archiver needs to have a bucket's credentials.
func (t *Tracker) Address() string {
	if recorded := t.Last().Archive; t.Archive == "" && !archivefile.IsBucket(recorded) {
		return recorded
	}
	return t.Archive
}

// Ask lists the archive, and updates the answer for a log that has dropped the entries up to
// dropped. If filesMax is not 0 and the archive has that many files, the last answer stays. Nothing
// is listed if there is no Address, or if the log has dropped nothing, does not depend on the
// archive, and the stored answer is intact.
func (t *Tracker) Ask(ctx context.Context, dropped juno.Index, filesMax int) error {
	address := t.Address()
	unneeded := dropped == 0 && t.LogKept != datadir.KeepUnarchived && !t.Last().forgotten
	if address == "" || unneeded {
		return nil
	}
	store, err := archivefile.Open(address)
	if err != nil {
		return err
	}
	ledger := t.Dir.Genesis.ID()
	if t.Start != nil {
		store = archivefile.Through(store, ledger, t.Start())
	}
	l, err := archivefile.ListWhile(ctx, store, ledger, 0,
		func(l *archivefile.Listing, _ archivefile.Part) bool {
			return filesMax == 0 || len(l.Parts)+1 < filesMax
		})
	if err != nil || l.Cut {
		return err
	}
	if len(l.Parts) == 0 {
		return t.change(func(a *Answer) {
			a.Unavailable = Ranges{}.With(Range{1, dropped})
			// The archive has no files. It must have had all the dropped entries if the log drops
			// nothing unarchived, and the ledger was never recovered. Otherwise only the entries in
			// Had are expected there.
			if t.LogKept != datadir.KeepUnarchived || len(t.Dir.Genesis.Recoveries) > 0 {
				a.Unavailable = a.Unavailable.Within(a.Had)
			}
		})
	}
	return t.Survey(ctx, store, l, dropped)
}

// Survey updates the answer from a complete listing. dropped is the last entry that the log had
// dropped before the listing was made. An empty listing changes nothing, because the archive may
// only be unmounted, which Ask reports.
func (t *Tracker) Survey(
	ctx context.Context, at objects.Store, l *archivefile.Listing, dropped juno.Index,
) error {
	if len(l.Parts) == 0 {
		return nil
	}
	s := &survey{at: at, last: t.Last(), dropped: dropped, bases: map[string]juno.Index{}}
	if address := t.Address(); !archivefile.IsBucket(address) {
		s.folder = address
	}
	own, err := s.entriesOf(ctx, l)
	if err != nil {
		return err
	}
	needed := Ranges{{1, dropped}}
	has, err := s.withPredecessors(ctx, t.Dir.Genesis, own, needed)
	if err != nil {
		return err
	}
	return t.change(func(a *Answer) {
		found := restarts(l)
		if timeline := l.Timeline.Name(); timeline != a.Timeline {
			// The entries after the end of a new timeline were abandoned, and are not lost.
			a.Timeline, a.Had = timeline, a.Had.Within(Ranges{{1, l.Last()}})
		}
		// This is the first survey. An archiver leaves no gap, so the archive must have had every
		// entry from its beginning to its end.
		if len(a.Had) == 0 {
			a.Had, a.Restarts = a.Had.With(Range{s.firstOf(l), l.Last()}), found
		}
		if a.forgotten {
			// It is not known whether an operator has accepted the restarts, so they count as new.
			a.Restarts, a.forgotten = nil, false
		}
		a.Restarted = slices.ContainsFunc(found, func(name string) bool {
			return !slices.Contains(a.Restarts, name)
		})
		a.Had, a.Bases = a.Had.With(has...), s.bases
		// A log that drops entries without waiting for the archive does not depend on it, so an
		// operator may let the archive's oldest files expire. That is not a loss.
		if t.LogKept == datadir.KeepUncertified && len(own) > 0 {
			expired := Range{1, own[0].First - 1}
			a.Had, a.GivenUp = a.Had.Without(Ranges{expired}), a.GivenUp.With(expired)
		}
		a.Unavailable, a.Damaged, a.Modified = nil, s.damaged, s.modified
		a.Gone, a.Missing = a.Had.Without(has), needed.Without(has)
		a.GivenUp = a.GivenUp.Within(a.Missing)
	})
}

// Lacking returns the needed entries that an archive has neither in the files of the ledger g
// nor in the files of its predecessors.
func Lacking(
	ctx context.Context, at objects.Store, g *juno.Genesis, needed Ranges,
) (Ranges, error) {
	l, err := archivefile.List(ctx, at, g.ID(), 0)
	if err != nil {
		return nil, err
	}
	s := &survey{at: at, bases: map[string]juno.Index{}}
	has, err := s.entriesOf(ctx, l)
	if err == nil {
		has, err = s.withPredecessors(ctx, g, has, needed)
	}
	return needed.Without(has), err
}

// survey finds out which entries the files of one listing have.
type survey struct {
	at objects.Store
	// folder is the path of the archive. It is empty for a bucket, whose files count by their
	// names.
	folder  string
	dropped juno.Index
	last    Answer

	// These become the fields of the next Answer.
	bases    map[string]juno.Index
	damaged  []string
	modified int64
}

// entriesOf returns the entries that the listed files have. A damaged file has none, and a file
// with a snapshot has only the entries after that.
func (s *survey) entriesOf(ctx context.Context, l *archivefile.Listing) (Ranges, error) {
	all := make(Ranges, len(l.Parts))
	for i, p := range l.Parts {
		all[i] = Range{p.From, p.To - 1}
		if p.State {
			base, err := s.baseOf(ctx, p)
			if err != nil {
				return nil, err
			}
			all[i].First, s.bases[p.Name] = base+1, base
		}
		if damaged, err := s.isDamaged(ctx, p); err != nil {
			return nil, err
		} else if damaged {
			// This makes the range empty.
			all[i].Last = 0
		}
	}
	return all.With(), nil
}

// baseOf returns the index of the snapshot with which a file begins, which its name does not tell.
// For a cold or damaged file it returns the last entry, so that the file supplies no entries.
func (s *survey) baseOf(ctx context.Context, p archivefile.Part) (juno.Index, error) {
	if base, ok := s.last.Bases[p.Name]; ok {
		return base, nil
	}
	_, base, err := relay.Peek(func(to snapshot.Receiver) error {
		return p.Read(ctx, s.at, to, nil)
	})
	if archivefile.IsCold(err) || errors.Is(err, snapshot.ErrCorrupt) {
		return p.To - 1, nil
	}
	return base, err
}

// firstOf returns the entry with which an archive was begun.
func (s *survey) firstOf(l *archivefile.Listing) juno.Index {
	if p := l.Parts[0]; p.State {
		return s.bases[p.Name] + 1
	}
	return 1
}

// withPredecessors adds the files of a recovered ledger's predecessors, as far as they are needed.
func (s *survey) withPredecessors(
	ctx context.Context, g *juno.Genesis, has, needed Ranges,
) (Ranges, error) {
	for p := g.Predecessor(); p != nil && len(needed.Without(has)) > 0; p = p.Predecessor() {
		l, err := archivefile.List(ctx, archivefile.ContinuedBy(s.at, g, p.ID()), p.ID(), 0)
		if err != nil {
			return nil, err
		}
		all, err := s.entriesOf(ctx, l)
		if err != nil {
			return nil, err
		}
		has = has.With(all.Within(Ranges{{1, recovery.Ends(g, p.ID()).Change.Head.Index}})...)
	}
	return has, nil
}

package salvage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/objects"
	"juno/internal/directory/lineage"
	"juno/internal/directory/recovery"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// ErrUnread means that an archive has failed to list or deliver its files. The files themselves
// may be intact.
var ErrUnread = errors.New("the archive cannot be read")

// unreadError is an ErrUnread with the message of its cause.
type unreadError struct{ error }

// Unwrap serves errors.Is.
func (e unreadError) Unwrap() []error { return []error{e.error, ErrUnread} }

func unread(err error) error {
	if err == nil {
		return nil
	}
	return unreadError{err}
}

// identifyArchive opens an archive, and chooses its ledger as Identify describes. path may also be
// the folder of one ledger inside an archive.
func (s *Source) identifyArchive(
	ctx context.Context, path string, pinned, own juno.ClusterID,
) (err error) {
	if s.Store, err = objects.Open(path, vfs.OS{}); err != nil {
		return err
	}
	all, err := s.candidates(ctx, pinned)
	parent, named, isFolder := splitLedgerFolder(path)
	switch {
	case err != nil:
		return unread(err)
	// The path is the folder of one ledger, so the archive is the directory above it.
	case len(all) == 0 && isFolder && cmp.Or(pinned, named) == named:
		return s.identifyArchive(ctx, parent, named, own)
	case len(all) == 0:
		return fmt.Errorf("%s: %w", s.Name, archive.ErrNone)
	case len(all) == 1:
		s.Ledger = all[0]
		return nil
	}
	// A sandbox that was archived beside its original must not get in the way of a restore.
	var originals []juno.ClusterID
	var names []string
	for _, id := range all {
		g, name := archivefile.Genesis(ctx, s.Store, id), id.String()
		if g == nil || !recovery.IsSandbox(g) {
			originals = append(originals, id)
		}
		if g != nil && g.Predecessor() != nil {
			name += fmt.Sprintf(" (continues %s)", g.Predecessor().ID().Short())
		}
		names = append(names, name)
	}
	s.Ledger = own
	if len(originals) == 1 {
		s.Ledger = originals[0]
	} else if !slices.Contains(all, own) {
		return fmt.Errorf("%s has several ledgers: name one with --ledger: %s", s.Name,
			strings.Join(names, ", "))
	}
	return nil
}

// CheckVersions is archivefile.CheckVersions for an Archive. A failing store gives ErrUnread.
func (s *Source) CheckVersions(ctx context.Context) error {
	err := archivefile.CheckVersions(ctx, s.Store, s.Ledger)
	if archivefile.MayBeAltered(err) {
		return err
	}
	return unread(err)
}

// candidates returns the ledgers of an archive, or only the pinned one if it is there.
func (s *Source) candidates(
	ctx context.Context, pinned juno.ClusterID,
) (all []juno.ClusterID, err error) {
	if pinned == (juno.ClusterID{}) {
		return archivefile.Ledgers(ctx, s.Store)
	}
	// One file is enough to show that the archive has the ledger, so the listing stops there.
	_, err = archivefile.ListWhile(ctx, s.Store, pinned, 0,
		func(*archivefile.Listing, archivefile.Part) bool {
			all = []juno.ClusterID{pinned}
			return false
		})
	return all, err
}

// splitLedgerFolder splits a path or URL before its last element. ok reports whether that
// element is the hash of a ledger, like the name of a ledger's folder in an archive.
func splitLedgerFolder(path string) (parent string, ledger juno.ClusterID, ok bool) {
	parent, name := filepath.Split(strings.TrimRight(archivefile.Absolute(path), "/"))
	ledger, err := juno.ParseHash(name)
	return parent, ledger, err == nil
}

// list lists the archive's parts for a reader that has the entries up to after. It leaves out most
// of the earlier parts, unless the remaining ones do not lead to the end of the archive.
func (s *Source) list(ctx context.Context, after juno.Index) (*archivefile.Listing, error) {
	if after > 0 && s.KnownEnd == 0 {
		// This listing is not kept, because a read with it would examine the old parts too.
		whole, err := archivefile.List(ctx, s.listed(), s.Ledger, 0)
		if err != nil {
			return whole, unread(err)
		}
		s.KnownEnd = whole.Last()
		s.Store = archivefile.Pin(s.Store, whole.Timeline)
	}
	l, err := s.listFrom(ctx, after)
	if err != nil || after == 0 || l.Covers(after+1, max(s.KnownEnd, l.Last())) {
		return l, err
	}
	// A long part that begins earlier may have the missing entries.
	return s.listFrom(ctx, 0)
}

// listFrom lists the archive's parts from the part that has the entry from on, and perhaps some
// earlier ones. A complete listing is kept for later reads.
func (s *Source) listFrom(ctx context.Context, from juno.Index) (*archivefile.Listing, error) {
	l, err := archivefile.ListAround(ctx, s.listed(), s.Ledger, from)
	if err != nil {
		return l, unread(err)
	}
	// A promotion must not change the timeline between two reads of one source.
	s.Store, s.timeline = archivefile.Pin(s.Store, l.Timeline), l.Timeline
	if from == 0 && len(l.Parts) > 0 {
		s.listing = l
	}
	return l, nil
}

// listed returns the store, which answers from the complete listing once there is one.
func (s *Source) listed() objects.Store {
	if s.listing == nil {
		return s.Store
	}
	l := *s.listing
	if s.endsAtGap { // without the markers, no gap counts as accepted
		l.Markers = nil
	}
	return archivefile.Listed(s.Store, &l)
}

// hasAcceptedGap reports whether the complete listing has a part that is followed by an
// accepted gap.
func (s *Source) hasAcceptedGap() bool {
	return s.listing != nil && slices.ContainsFunc(s.listing.Parts, func(p archivefile.Part) bool {
		return coverage.Accepted(s.listing, p.To)
	})
}

// asPredecessorOf makes an archive show the timeline that a recovered ledger continues.
func (s *Source) asPredecessorOf(g *juno.Genesis) {
	if s.Kind == Archive {
		s.Store, s.listing, s.timeline = archivefile.ContinuedBy(s.Store, g, s.Ledger), nil, nil
		s.KnownEnd = 0
	}
}

// ChooseAbandoned makes an archive show the history that ends with the abandoned entries of a
// writer, and reports whether it did. If the writer has several such histories, the one that
// ends with the entry end is preferred; end may be 0. If the writer has no abandoned entries,
// ChooseAbandoned fails for the first writer and for a writer that has begun a timeline, and
// returns false for any other.
func (s *Source) ChooseAbandoned(ctx context.Context, writer string, end juno.Index) (bool, error) {
	winner, err := archivefile.Winner(ctx, s.Store, s.Ledger, nil)
	if err != nil {
		return false, unread(err)
	}
	all, err := winner.Abandoned(ctx, s.Store)
	if err != nil {
		return false, unread(err)
	}
	all = slices.DeleteFunc(all, func(a archivefile.Abandoned) bool {
		return a.WriterName() != writer
	})
	if len(all) == 0 {
		promoted := winner.IsClaimedBy(lineage.Parse(writer).LastResumed())
		if promoted || writer == archivefile.FirstWriter {
			err = fmt.Errorf("%s has no abandoned entries of writer %s: leave out --writer", s.Name,
				writer)
		}
		return false, err
	}
	i := slices.IndexFunc(all, func(a archivefile.Abandoned) bool { return a.Last.Index == end })
	s.Store, s.listing = archivefile.Pin(s.Store, all[max(i, 0)].Timeline), nil
	return true, nil
}

// openArchive prepares a tolerant read of an archive's entries after the given one. A damaged file
// causes a warning, and the read continues with the next file.
func (r *reading) openArchive(ctx context.Context, after juno.Index) error {
	l, err := r.list(ctx, after)
	if err != nil {
		return err
	}
	// If a part without a snapshot begins with entry 1, it is moved to the front. The history then
	// begins with the entries, and not with a snapshot.
	parts := l.Parts
	whole := slices.IndexFunc(parts, func(p archivefile.Part) bool { return !p.State })
	if whole > 0 && parts[whole].From == 1 {
		parts = slices.Concat(parts[whole:whole+1], parts[:whole], parts[whole+1:])
	}
	end, err := l.Timeline.TailEnd(ctx, r.Store)
	if err = r.tolerateTail(err); err != nil {
		return err
	}
	r.proven = max(l.Last(), end)
	if len(parts) > 0 && parts[0].State {
		r.start = parts[0].To - 1
	}
	r.read = func(ctx context.Context, want wanted, to snapshot.Receiver) error {
		for p := range inOrder(parts, want) {
			if !want(p.From, p.To-1) {
				continue
			}
			f := &fileReceiver{relay.Tracer{Receiver: to}, r.Ledger}
			f.At.Index = p.From - 1
			// An error comes from damage in the file, from the storage, or from the receiver
			// (f.Failed). Only after damage does the read go on.
			if err := p.Read(ctx, r.Store, f, nil); f.isDamage(err) {
				r.warnf("%s is damaged after entry %d, and should have entries up to %d: %v",
					p.Name, f.At.Index, p.To-1, cmp.Or(errors.Unwrap(err), err))
			} else if err != nil && f.Failed == nil {
				return unread(err)
			} else if err != nil {
				return err
			}
		}
		// A reader that has entries of the tail gets the last one again, with its certificate.
		from := max(l.Last()+1, after)
		if !l.Timeline.HasTail() && end == 0 || !want(from, max(from, end)) {
			return nil
		}
		t := &relay.Tracer{Receiver: to}
		t.At.Index = from - 1
		if err := l.Timeline.ShowTail(ctx, r.Store, from-1, t); t.Failed == nil {
			return r.tolerateTail(err)
		}
		return t.Failed
	}
	return nil
}

// tolerateTail warns of an error that lies in the objects of an archive's tail, and returns any
// other one.
func (r *reading) tolerateTail(err error) error {
	if !errors.Is(err, snapshot.ErrCorrupt) {
		return unread(err)
	}
	r.warnf("%v", err)
	return nil
}

// inOrder yields the parts of an archive in the order for reading. If the history has begun without
// a snapshot, a part with a snapshot is put off until the parts that it overlaps have been read.
// Its own entries would otherwise seem to follow a gap.
func inOrder(parts []archivefile.Part, want wanted) iter.Seq[archivefile.Part] {
	return func(yield func(archivefile.Part) bool) {
		var waiting []archivefile.Part
		for _, p := range parts {
			for ; len(waiting) > 0 && waiting[0].To <= p.From; waiting = waiting[1:] {
				if !yield(waiting[0]) {
					return
				}
			}
			// For a reader of the whole history, want(1, 1) is false once that history has begun.
			// For Fill, it is false unless entry 1 or a record for it needs a repair.
			if p.State && !parts[0].State && !want(1, 1) {
				waiting = append(waiting, p)
			} else if !yield(p) {
				return
			}
		}
		slices.Values(waiting)(yield)
	}
}

package takeover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
	"juno/internal/storage/relay"
	"juno/objects"
	"juno/snapshot"
)

// Round is the archive to which one round of the only voter's archiver uploads. The archiver calls
// Guard.Enter before its uploads, and Guard.NoteRound after them. If they fail, it calls
// Guard.Resolve, which may begin a new timeline in which it can try again.
type Round struct {
	Address string
	// Store is the open store at Address. All uploads use it, because a store in a folder locks out
	// any other.
	Store objects.Store
	// NodeKey returns the key that signs records and fence files. It fails if the archiver has
	// none.
	NodeKey func() (juno.PrivateKey, error)
	// Note is called with a message for the operator, for example when the round begins a timeline.
	Note func(text string)
}

// Enter returns the store for the uploads of a round. Its listings show only the timeline to which
// the directory adds its files. Enter first begins a timeline if the directory's order needs one.
// It fails if a promotion has fenced the directory.
func (g *Guard) Enter(ctx context.Context, r Round) (objects.Store, error) {
	t, err := archivefile.Winner(ctx, r.Store, g.Ledger, g.remembered(r.Address))
	if err != nil {
		return nil, err
	}
	own, order := lineage.Read(g.FS, g.Dir), lineage.ReadOrder(g.FS, g.Dir)
	// A promotion may have fenced the directory if the winner's writer is not part of its history,
	// or if an earlier comparison has stored a fence, which Proven > 0 says.
	mayBeFenced := t.Record != nil && (!own.MayInclude(t.Writer()) || g.known().Proven > 0)
	if mayBeFenced || needsRecord(t, own, order, g.Ledger, g.isConfigured(r.Address)) {
		// An ordinary round does without this comparison, because it compares its own files.
		switch s := g.searchAgain(ctx, r.Address); {
		case s.fenced():
			return nil, errors.New(s.Describe())
		case !s.listed:
			// The archive has not answered, so the directory may still be fenced.
			return nil, s.Err
		case s.awaitsRecord():
			return s.branch(ctx, r)
		default:
			t = s.timeline
		}
	}
	return g.enter(ctx, r, t)
}

// View returns an archive as a round sees it: with the newest promotion record that the directory
// remembers, even if the archive has lost that record.
func (g *Guard) View(store objects.Store, address string) objects.Store {
	return archivefile.Remembering(store, g.Ledger, g.remembered(address))
}

// enter uploads whatever must precede the files of a timeline, and returns a store whose listings
// show that timeline. It uploads the record, and the marker of identify. Two further objects matter
// if the archive loses the record: the gap marker shows the loss to readers, and the fence file
// still stops the replaced writer. An archiver without the node's key leaves out the fence file.
func (g *Guard) enter(
	ctx context.Context, r Round, t *archivefile.Timeline,
) (objects.Store, error) {
	if err := t.Announce(ctx, r.Store); err != nil {
		return nil, err
	}
	if g.isOwn(r.Address) {
		_ = g.rememberTimeline(t) // an archiver needs no write access
	}
	w := t.Writer()
	if name := w.FenceName(g.Ledger); w.First > 0 && !t.Has(name) && g.canSign(r) {
		if err := r.putSigned(ctx, name, name); err != nil {
			return nil, err
		}
	}
	r.Store = archivefile.Pin(r.Store, t)
	return r.Store, g.identify(ctx, r)
}

func (g *Guard) canSign(r Round) bool {
	_, err := r.NodeKey()
	return err == nil
}

// Resolve is called after a round has failed. If the archive has entries of another writer that
// conflict with the log, a directory with an order begins a timeline that abandons them, unless it
// is fenced, or they may be its own writer's or a stray writer's. The caller then repeats the round
// with the returned store. Otherwise the error explains the failure.
func (g *Guard) Resolve(ctx context.Context, r Round, failure error) (objects.Store, error) {
	s := g.searchAgain(ctx, r.Address)
	late, isLate := errors.AsType[*archivefile.LateError](failure)
	if isLate && s.Fork == 0 && s.listed {
		// The round has found late files: uploads of a replaced writer that overlap the directory's
		// own files. The comparison has missed them, because it stops at the newest file that
		// agrees with the log.
		for _, p := range late.Parts {
			s.comparePart(ctx, p)
		}
	}
	// conflicts says that the archive has entries that the log lacks, in place of its own or after
	// them.
	conflicts := s.listed && (s.Fork > 0 || s.Behind())
	switch {
	case conflicts && !s.fenced() && s.order.Writer.First > 0 && !s.isOwnConflict():
		return s.branch(ctx, r)
	case s.Fork > 0 || s.overtaken() || s.fenced():
		return nil, s.dispute(ctx, r.Store)
	}
	return nil, failure
}

// A round may abandon the entries of the writer that it replaces, but not the entries of a clone of
// its own directory. The writer id does not tell the two apart, because both histories may be in
// one folder. Neither does the writer's first entry. That is a term start, the entry that a node
// appends whenever it begins to lead, and two directories can write identical ones.
//
// So a writer with an order stores the position of its first entry that is not a term start, in the
// marker LEDGER/writer-WRITER-wrote-INDEX-HASH. isOwnConflict uses that entry and that marker.

// identityPrefix returns the name of that marker up to its INDEX.
func identityPrefix(ledger juno.ClusterID, w lineage.Writer) string {
	return w.ObjectName(ledger) + "-wrote-"
}

// identify stores the marker of identityPrefix for a directory with an order, once its writer has
// an entry that is not a term start. A writer that has begun the archive's timeline needs no
// marker, because it has a folder of its own.
func (g *Guard) identify(ctx context.Context, r Round) error {
	w := lineage.ReadOrder(g.FS, g.Dir).Writer
	if w == g.identified || w.First == 0 {
		return nil
	}
	first, found := g.firstOwnEntry(w)
	if !found {
		return nil
	}
	l, err := archivefile.List(ctx, r.Store, g.Ledger, archivefile.OnlyMarkers)
	prefix := identityPrefix(g.Ledger, w)
	marked := slices.ContainsFunc(l.Markers, func(name string) bool {
		return strings.HasPrefix(name, prefix)
	})
	if err == nil && !marked && l.Timeline.Writer() != w {
		name := fmt.Sprintf("%s%d-%s", prefix, first.Index, first.Hash)
		err = archivefile.Mark(ctx, r.Store, l.Timeline.Locate(name), name)
	}
	if err == nil {
		g.identified = w
	}
	return err
}

// firstOwnEntry returns the first committed entry of a writer that is no term start, if the log has
// it.
func (g *Guard) firstOwnEntry(w lineage.Writer) (_ juno.Pos, found bool) {
	_, tip := g.Committed()
	for index := w.First; index <= tip; index++ {
		e, err := g.Entry(index)
		if err != nil {
			break
		}
		if e.Type != juno.EntryTermStart {
			at, err := g.Pos(index)
			return at, err == nil
		}
	}
	return juno.Pos{}, false
}

// isOwnConflict reports whether the archived entries that the log lacks may come from the
// directory's own writer: from a clone, or from this directory before its volume was rolled back.
// The applications may be using that history, so only an operator may abandon those entries.
func (s *search) isOwnConflict() bool {
	w := s.order.Writer
	// The files of a timeline that this writer has begun count as its own. And if the log has
	// dropped the writer's first entry, the tests below cannot be made.
	if s.timeline.Writer() == w || w.First <= s.start {
		return true
	}
	// If the histories part only after an entry that identifies the writer, both are its work.
	first, found := s.guard.firstOwnEntry(w)
	if found && cmp.Or(s.Fork, s.Tip+1) > first.Index {
		return true
	}
	// If the archive identifies the writer by an entry that this log lacks, a clone wrote it.
	prefix := identityPrefix(s.ledger, w)
	return slices.ContainsFunc(s.markers, func(name string) bool {
		position, ok := strings.CutPrefix(name, prefix)
		return ok && position != fmt.Sprintf("%d-%s", first.Index, first.Hash)
	})
}

// branch begins a timeline for the directory's order. It signs and uploads a record, checks that
// the record has won, and returns the store for the timeline's files.
func (s *search) branch(ctx context.Context, r Round) (objects.Store, error) {
	g, w := s.guard, s.order.Writer
	record := &archivefile.Record{
		Number: s.timeline.NextNumber(), Genesis: g.Genesis, Writers: s.own,
	}
	earlier, err := s.timeline.RecordOf(ctx, s.store, w)
	if earlier != nil {
		// The files in the writer's folder continue from the branch point of its first record.
		record.Ancestors = earlier.Ancestors
	} else if err == nil {
		record.Ancestors, err = s.findAncestors(ctx)
	}
	if err != nil {
		return nil, err
	}
	if s.stray(record.BranchPoint()).First > 0 {
		// A copy that has taken over by a write may be the one that the applications use.
		return nil, s.dispute(ctx, r.Store)
	}
	if err := g.sign(record, r); err != nil {
		return nil, fmt.Errorf("a round that begins a timeline needs the node's key: %w", err)
	}
	if err := s.timeline.Begin(record).Announce(ctx, r.Store); err != nil {
		return nil, err
	}
	// Another promotion may have won meanwhile, or an earlier upload may have taken the name.
	now := g.searchAgain(ctx, r.Address)
	switch {
	case now.fenced():
		return nil, errors.New(now.Describe())
	case !now.listed:
		return nil, now.Err
	case now.timeline.Writer() != w:
		return nil, fmt.Errorf("the promotion record %s has not won: repeat the command",
			record.Name())
	}
	point := now.timeline.Record.BranchPoint()
	r.Note(fmt.Sprintf("%s begins a timeline after entry %d%s, so other directories that read "+
		"this archive are fenced", g.Dir, point, g.dateOf(point)))
	return g.enter(ctx, r, now.timeline)
}

// dateOf returns a text such as " of 2027-01-04T20:56:57Z", or "" if the log lacks the entry.
func (g *Guard) dateOf(index juno.Index) string {
	e, err := g.Entry(index)
	if err != nil {
		return ""
	}
	return " of " + e.Time.Time().UTC().Format(time.RFC3339)
}

// sign adds the log's changes of membership to a record, and signs it with the node's key.
func (g *Guard) sign(record *archivefile.Record, r Round) (err error) {
	if record.Epochs, err = g.Epochs(); err != nil {
		return err
	}
	key, err := r.NodeKey()
	if err != nil {
		return err
	}
	return record.Sign(key)
}

// findAncestors chooses the branch point of a new record, which is the end of the last file that
// agrees with the log. It returns the timelines that supply the entries up to there.
func (s *search) findAncestors(ctx context.Context) ([]archivefile.Ancestor, error) {
	winner := archivefile.Pin(s.store, s.timeline)
	ancestors, compared, err := s.ancestorsIn(ctx, winner, s.Tip)
	// The record would abandon any file with further entries of the earlier writers. If the files
	// that were found end before the directory's own entries, a long file may have the rest.
	n := len(ancestors)
	reached := n > 0 && ancestors[n-1].Last.Index+1 >= s.order.Writer.First
	if err == nil && !reached {
		ancestors, compared, err = s.ancestorsIn(ctx, winner, 0)
	}
	if err != nil || compared || s.start == 0 {
		return ancestors, err
	}
	// No file of the winning timeline connects to the log. The log may have dropped entries that
	// only the directory's own timeline has, so the search is repeated in the timeline that has the
	// start of the log.
	start, err := s.guard.Pos(s.start)
	if err != nil {
		return nil, err
	}
	ancestors, _, err = s.ancestorsIn(ctx, archivefile.Through(s.store, s.ledger, start), 0)
	return ancestors, err
}

// ancestorsIn is findAncestors in the timeline that the store shows, which it lists backwards from
// the entry from. If no file that ends within the log agrees with it, the branch point is the end
// of the last file before the log, and compared is false.
func (s *search) ancestorsIn(
	ctx context.Context, at objects.Store, from juno.Index,
) (ancestors []archivefile.Ancestor, compared bool, failure error) {
	tried, differing := map[string]bool{}, 0
	_, err := archivefile.ListBack(ctx, at, s.ledger, from, 0, func(l *archivefile.Listing) bool {
		parts := slices.SortedStableFunc(slices.Values(l.Parts), func(a, b archivefile.Part) int {
			return cmp.Compare(b.To, a.To)
		})
		for _, p := range parts {
			// A file that reaches the fork can still agree with the log, because the files of two
			// writers can overlap. But after several that differ, the rest are skipped, so that a
			// long fork is not read file by file.
			forked := s.Fork > 0 && p.To > s.Fork && differing >= triesMax
			if tried[p.Name] || p.To-1 > s.Tip || forked {
				continue
			}
			tried[p.Name] = true
			// A file that ends before the log begins cannot be compared, and is taken to agree.
			last, agrees := juno.Pos{Index: p.To - 1}, true
			if compared = last.Index >= s.start; compared {
				last, agrees, failure = s.agreesAtEnd(ctx, p)
			}
			if agrees {
				ancestors = l.Timeline.Upto(p, last)
			}
			if agrees || failure != nil {
				return true
			}
			differing++
		}
		return false
	})
	return ancestors, compared && ancestors != nil, cmp.Or(err, failure)
}

// agreesAtEnd reports whether a file ends with the entry that the log has at that index, and
// returns that entry. The error is a failure of the store or of the log.
func (s *search) agreesAtEnd(ctx context.Context, p archivefile.Part) (juno.Pos, bool, error) {
	last, err := s.guard.Pos(p.To - 1)
	if err != nil {
		return last, false, err
	}
	t := relay.Trace(nil)
	switch err := p.Read(ctx, s.store, t, nil); {
	case archivefile.IsCold(err):
		// A cold file cannot be read for hours. It is old, so it is taken to agree unless it
		// reaches a known fork.
		return last, s.Fork == 0 || p.To <= s.Fork, nil
	case errors.Is(err, snapshot.ErrCorrupt):
		return last, false, nil
	default:
		return last, err == nil && t.Proven == last, err
	}
}

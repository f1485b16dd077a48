package takeover

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/controlfile"
	"juno/internal/storage/lineage"
	"juno/verify"
	"juno/vfs"
)

// This file decides who the primary is in an archive with timelines. The writer of the winning
// timeline is the primary, unless an operator has resumed another writer in that timeline since. A
// directory that does not know the primary is normally fenced. A directory with an order may have
// to sign a record of its own to become the primary. See docs/SPECIFICATION.md §6.

// storedTimeline is the control file with the newest promotion record that a directory has seen.
// With it, the directory still uses the right timeline if the archive loses the record. Name is the
// record's name in Archive, and is empty if that archive has no record.
type storedTimeline struct {
	Archive string `json:"archive"`
	Name    string `json:"name,omitempty"`
	Record  []byte `json:"record,omitempty"`
}

func readTimeline(fsys vfs.FS, dir string) (storedTimeline, error) {
	path := filepath.Join(dir, lineage.TimelineName)
	return controlfile.ReadJSON[storedTimeline](fsys, path, 2*archivefile.RecordBytesMax)
}

// HasSeenTimeline reports whether a directory remembers a promotion record.
func HasSeenTimeline(fsys vfs.FS, dir string) bool {
	stored, _ := readTimeline(fsys, dir) // ControlFiles reports the damage
	return stored.Name != ""
}

// remembered returns the newest record that the directory has seen in an archive, or nil.
func (g *Guard) remembered(address string) *archivefile.Record {
	stored, _ := readTimeline(g.FS, g.Dir) // the archive has the record too
	if stored.Name == "" || !archivefile.Same(stored.Archive, location(address)) {
		return nil
	}
	r, _ := archivefile.VerifyRecord(stored.Record, g.Ledger) // the file may be another ledger's
	return r
}

// rememberTimeline stores the record of t, the winning timeline of the directory's own archive.
func (g *Guard) rememberTimeline(t *archivefile.Timeline) error {
	next := storedTimeline{Archive: location(g.address())}
	if t.Record != nil {
		next.Name, next.Record = t.Record.Name(), t.Record.Bytes()
	}
	g.noting.Lock()
	defer g.noting.Unlock()
	stored, damage := readTimeline(g.FS, g.Dir)
	same := stored.Name == next.Name && (next.Name == "" || stored.Archive == next.Archive)
	if damage == nil && same {
		return nil
	}
	return controlfile.WriteJSON(g.FS, filepath.Join(g.Dir, lineage.TimelineName), next)
}

// isBranched reports whether the winning timeline was begun by a promotion.
func (c *Comparison) isBranched() bool { return c.timeline != nil && c.timeline.Record != nil }

// fault returns the error of a lost or invalid record that may hide the real winner, or nil.
func (c *Comparison) fault() error {
	if c.timeline == nil {
		return nil
	}
	return c.timeline.Fault
}

// knows reports whether a writer is part of the directory's history, or its order replaces that
// writer.
func (c *Comparison) knows(w lineage.Writer) bool {
	return c.own.MayInclude(w) || slices.Contains(c.order.Replaces, w)
}

// lastResume returns the writer that ranks highest among those that were resumed in the winning
// timeline: by its first entry, and then by its id. It is zero if there is none.
func (c *Comparison) lastResume() (last lineage.Writer) {
	for _, w := range c.writers.UpTo(c.Proven) {
		// The record lists the timeline's own writer and the writers before it. They are left out,
		// because any writer that was resumed within the timeline outranks them.
		inherited := c.isBranched() && slices.Contains(c.timeline.Record.Writers, w)
		higher := cmp.Or(cmp.Compare(w.First, last.First), cmp.Compare(w.ID, last.ID)) > 0
		if w.Resumed && !inherited && higher {
			last = w
		}
	}
	return last
}

// IsPrimary reports whether the winning record is in the archive and names the writer of the
// directory's order, and no other writer has been resumed in that timeline since.
func (c *Comparison) IsPrimary() bool {
	return c.listed && c.isBranched() && c.timeline.IsStored() &&
		c.timeline.Writer() == c.order.Writer && c.lastResume().First == 0
}

// IsFenced reports whether another directory has replaced this one.
func (c *Comparison) IsFenced() bool { return c.fenced() }

// HasFiles reports whether the archive has answered, and has files of the ledger.
func (c *Comparison) HasFiles() bool { return c.listed && c.Claimed > 0 }

// awaitsRecord reports whether the directory's order can only be carried out by a new record.
func (c *Comparison) awaitsRecord() bool {
	return c.HasFiles() && needsRecord(c.timeline, c.own, c.order, c.ledger, c.configured)
}

// needsRecord is awaitsRecord for an archive that has files. t is its winning timeline, own has the
// directory's writers, and o is its order. configured says that the "archive" setting names this
// archive.
func needsRecord(
	t *archivefile.Timeline, own lineage.Writers, o lineage.Order, ledger juno.ClusterID,
	configured bool,
) bool {
	switch {
	case o.Writer.First == 0:
		// Only a directory with an order signs a record.
		return false
	case t.IsDamaged():
		// The archive has other bytes under the name of the winning record. Objects are never
		// replaced, so only a record with a higher number repairs that.
		return true
	case t.Writer() == o.Writer:
		// The order has been carried out.
		return false
	case t.IsClaimedBy(o.Writer), t.Record != nil && !own.MayInclude(t.Writer()):
		// The directory's own record has not won, or the winner belongs to a writer outside the
		// directory's history. For example, a late record of a writer that the order replaces has
		// outranked the directory's.
		return true
	}
	// A resume normally continues the present timeline. A promotion begins a new one, with two
	// exceptions. If the promoted directory has begun the archive itself, there is no other writer
	// to replace. And an archive that is not configured, such as one for an auditor, gets a record
	// only if its entries conflict with the log (see Resolve).
	begun := t.Record == nil && t.Has(o.Writer.ObjectName(ledger))
	return o.Promoted && configured && !begun
}

// obeyTimeline fences a directory that does not know the writer of the winning timeline, or whose
// order is overruled by a change of membership.
func (s *search) obeyTimeline(ctx context.Context) {
	if w := s.timeline.Writer(); w.First > 0 && !s.knows(w) {
		// A copy that was restored from an export has the history without knowing its writers.
		continues := s.copied && s.Fork == 0 && min(s.Tip, s.Proven) >= w.First
		if !continues {
			s.fencedBy = w
		}
	}
	// signs says that the directory's next round may sign a record. That record would be overruled
	// if the log lacked a change of membership that the archive has. juno promote needs the
	// archive's memberships too, for checkSigner.
	signs := s.order.Writer.First > 0 && (s.Fork > 0 || s.awaitsRecord())
	if !signs && !s.guard.Intent.Has(Promote) {
		return
	}
	archived, err := s.timeline.Members(ctx, s.store, s.guard.Genesis)
	own, errOwn := s.guard.loggedMembers()
	if err = cmp.Or(err, errOwn); err != nil {
		s.Err = cmp.Or(s.Err, err)
		return
	}
	s.archived = archived
	if signs && !archivefile.HasChanges(own, archived) {
		// The writer that has made the change is not known, so the stored fence gets a placeholder.
		s.fencedBy, s.overruled = lineage.Writer{First: s.order.Writer.First, Resumed: true}, true
	}
}

// loggedMembers returns the memberships that the log proves.
func (g *Guard) loggedMembers() (*verify.Memberships, error) {
	epochs, err := g.Epochs()
	if err != nil {
		return nil, err
	}
	return archivefile.Members(g.Genesis, g.Ledger, epochs)
}

// stray returns the first stray writer in the archive that begins with the entry since or later,
// and that the directory does not know. It returns zero if there is none.
func (c *Comparison) stray(since juno.Index) lineage.Writer {
	for _, w := range c.writers.UpTo(c.Claimed) {
		// Confirming is empty if no operator has ever resumed the directory of w.
		if w.First >= since && !c.knows(w) && len(c.writers.Confirming(w)) == 0 {
			return w
		}
	}
	return lineage.Writer{}
}

// FirstAbandoned returns the first entry of the log that another directory's promotion has
// abandoned; 0 if there is none.
func (c *Comparison) FirstAbandoned() juno.Index {
	switch w := c.fencedBy; {
	case w.First == 0 || (c.listed && !c.isBranched()):
		// No writer has fenced the directory, or it was fenced without a promotion.
		return 0
	case c.Fork > 0 && c.exact:
		return c.Fork
	case c.Fork > 0:
		// Fork is only an upper bound, because the log may have dropped the first entries that
		// differ. The histories may differ from the first entry of the first foreign writer on.
		return min(c.Fork, cmp.Or(c.writers.Other(c.own, 0, c.Fork), w).First)
	// No fork is proven, but the log goes beyond the archive, and reaches the index of the new
	// primary's first entry.
	case c.Tip >= w.First && c.Tip > c.Proven:
		// The new primary's entries from w.First on are its own, even if they are not archived yet.
		return max(w.First, c.Proven+1)
	}
	return 0
}

// Abandoned describes the files that the winning timeline of the last comparison hides, and how to
// read them.
func (g *Guard) Abandoned(ctx context.Context) (notes []string, _ error) {
	c := g.Last()
	if !c.listed {
		return nil, nil
	}
	store, err := archivefile.Open(g.address())
	if err != nil {
		return nil, err
	}
	all, err := c.timeline.Abandoned(ctx, store)
	// named has the writers that an earlier note names. --writer alone selects a writer's first run
	// of files, so the notes for its further runs add --to.
	named := map[string]bool{}
	for _, a := range all {
		if at, err := g.Pos(a.Last.Index); err == nil && at == a.Last && !c.differs() {
			continue // the new primary had these entries too
		}
		note := fmt.Sprintf("the archive has abandoned entries %d to %d of writer %s; to read "+
			"them: juno restore %s COPY --writer %[3]s", a.First, a.Last.Index, a.WriterName(),
			c.archive)
		if r := c.timeline.Record; r != nil && a.First <= r.BranchPoint() {
			note = fmt.Sprintf("since an earlier promotion, at entry %d%s, %s", a.First,
				g.dateOf(a.First), note)
		}
		if named[a.WriterName()] {
			note += fmt.Sprint(" --to ", a.Last.Index)
		}
		notes, named[a.WriterName()] = append(notes, note), true
	}
	return notes, err
}

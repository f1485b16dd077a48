package takeover

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/controlfile"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
)

// This file decides who the primary is in an archive with the timelines of release 0.9.0. The
// writer of the winning timeline is the primary, unless an operator has resumed another writer in
// that timeline since. An unbound directory that does not know the primary is fenced.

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

// lacksRecord reports whether the archive of an unbound single node has had a promotion record, and
// neither the archive nor the directory has one now. The promoted writer is then not known.
func (c *Comparison) lacksRecord() bool {
	return c.alone && !c.bound && c.timeline != nil && c.timeline.IsLost()
}

// knows reports whether a writer is part of the directory's history.
func (c *Comparison) knows(w lineage.Writer) bool { return c.own.MayInclude(w) }

// HasTail reports whether the archive has the marker of a tail, which may have ended since.
func (c *Comparison) HasTail() bool { return c.timeline != nil && c.timeline.HasTail() }

// Continues reports whether the log has every entry of the archive, and may add its own to them.
func (c *Comparison) Continues() bool {
	return c.HasFiles() && c.Err == nil && c.fault() == nil && !c.differs() && c.Claimed <= c.Tip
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

// IsFenced reports whether another directory has replaced this one.
func (c *Comparison) IsFenced() bool { return c.fenced() }

// HasFiles reports whether the archive has answered, and has files of the ledger.
func (c *Comparison) HasFiles() bool { return c.listed && c.Claimed > 0 }

// obeyTimeline fences a directory that does not know the writer of the winning timeline.
func (s *search) obeyTimeline() {
	w := s.timeline.Writer()
	// A copy that was restored from an export has the history without knowing its writers.
	continues := s.copied && s.Fork == 0 && min(s.Tip, s.Proven) >= w.First
	if w.First > 0 && !s.knows(w) && !continues {
		s.fencedBy = w
	}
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

// dateOf returns a text such as " of 2027-01-04T20:56:57Z", or "" if the log lacks the entry.
func (g *Guard) dateOf(index juno.Index) string {
	e, err := g.Entry(index)
	if err != nil {
		return ""
	}
	return " of " + e.Time.Time().UTC().Format(time.RFC3339)
}

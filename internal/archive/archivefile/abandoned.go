package archivefile

import (
	"context"
	"slices"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/directory/lineage"
)

// FirstWriter names the ledger's first writer, which has no id.
const FirstWriter = "first"

// Abandoned is a run of files that the winning timeline hides, which means files that continue each
// other. For example, the old primary's upload of entries 5 to 9 has arrived after a promotion at
// entry 4.
type Abandoned struct {
	// Writer has begun the timeline whose folder has the files; zero for the first.
	Writer lineage.Writer
	// First is the first entry of the files, and Last the position that their certificate claims.
	First juno.Index
	Last  juno.Pos
	// Timeline shows the history that ends with the files.
	Timeline *Timeline
}

// WriterName returns the value of juno restore --writer that selects the files.
func (a Abandoned) WriterName() string {
	if a.Writer.First == 0 {
		return FirstWriter
	}
	return a.Writer.String()
}

// Abandoned returns the files that t, the winning timeline, hides. Timelines of higher rank come
// first. Within a folder, the run that reaches furthest comes first.
func (t *Timeline) Abandoned(ctx context.Context, at objects.Store) (found []Abandoned, _ error) {
	// Timelines are found by their records, so an archive without any is not searched.
	if len(claims(t.ledger, t.shared)) == 0 {
		return nil, nil
	}
	all, err := t.all(ctx, at)
	if err != nil {
		return nil, err
	}
	// all[0] is t itself.
	for _, other := range all[1:] {
		hidden, err := t.hiddenOf(ctx, at, other)
		if err != nil {
			return nil, err
		}
		runs, err := other.runsOf(ctx, at, hidden)
		if err != nil {
			return nil, err
		}
		found = append(found, runs...)
	}
	return found, nil
}

// hiddenOf returns the files in the folder of another timeline that t does not show. It lists the
// whole folder, because a long file can begin far before the entries that are abandoned.
func (t *Timeline) hiddenOf(
	ctx context.Context, at objects.Store, other *Timeline,
) ([]Part, error) {
	// last is where t leaves the other timeline. It stays zero if that is not an ancestor of t.
	var last juno.Pos
	for _, f := range t.folders() {
		if f.Writer == other.Writer() {
			last = f.Last
		}
	}
	folder := folderOf(t.ledger, other.Writer())
	l, err := List(ctx, Pin(at, other), t.ledger, 0)
	if err != nil {
		return nil, err
	}
	// Files that end after last are hidden in any case. Of the earlier ones, t shows only the files
	// that lead to last.
	parts := slices.DeleteFunc(l.Parts, func(p Part) bool { return !p.isIn(folder) })
	early := slices.DeleteFunc(slices.Clone(parts), func(p Part) bool {
		return p.To-1 > last.Index
	})
	shown, err := t.selectParts(ctx, at, early, last)
	return slices.DeleteFunc(parts, func(p Part) bool { return slices.Contains(shown, p) }), err
}

// runsOf groups some files of a timeline's folder into runs of files that continue each other by
// their names. It reads the last file of each run, to learn the hash at its end.
func (t *Timeline) runsOf(
	ctx context.Context, at objects.Store, parts []Part,
) (runs []Abandoned, _ error) {
	slices.SortStableFunc(parts, compareEnds)
	// firstOf maps the entry after a run to the run's first entry.
	firstOf := map[juno.Index]juno.Index{}
	// continued has the entries at which some file begins. A file that ends elsewhere ends a run.
	continued := map[juno.Index]bool{}
	for _, p := range parts {
		first, continues := firstOf[p.From]
		if !continues {
			first = p.From
		}
		firstOf[p.To], continued[p.From] = first, true
	}
	for _, p := range slices.Backward(parts) {
		if continued[p.To] {
			continue
		}
		traced, err := p.trace(ctx, at, juno.Pos{})
		if err != nil {
			return nil, err
		}
		// ended is the timeline cut off after this run. The hash of its end stays zero if the file
		// is damaged or cold, or its certificate is for another entry.
		ended := *t
		ended.end = juno.Pos{Index: p.To - 1}
		if traced != nil && traced.Proven.Index == p.To-1 {
			ended.end = traced.Proven
		}
		runs = append(runs, Abandoned{t.Writer(), firstOf[p.To], ended.end, &ended})
	}
	return runs, nil
}

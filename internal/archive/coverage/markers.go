package coverage

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/outage"
	"juno/internal/archive/statecopy"
	"juno/internal/archive/tail"
)

// An archiver leaves markers in the archive, for the readers that do not have its directory. They
// record a restart, lost entries, and lost entries that an operator has accepted. Markers are
// unsigned, so on a node they can raise an alarm, but never end one.
const (
	restartedMarker = "/restarted-"
	lostMarker      = "/lost-"
	acceptedMarker  = "/loss-accepted-"
)

// ErrEmptied is the error of a round whose archive has had files, and has none now.
var ErrEmptied = errors.New("the archive has none of the files that were archived before")

// restarts returns the names of the markers of restarts.
func restarts(l *archivefile.Listing) []string {
	return slices.DeleteFunc(slices.Clone(l.Markers), func(name string) bool {
		return !strings.Contains(name, restartedMarker)
	})
}

// marked returns the entries that the markers of one kind name. For example, LEDGER/lost-5-9 has
// the kind lostMarker, and names entries 5 to 9.
func marked(l *archivefile.Listing, kind string) (all Ranges) {
	for _, name := range l.Markers {
		var r Range
		_, text, _ := strings.Cut(name, kind)
		if _, err := fmt.Sscanf(text, "%d-%d", &r.First, &r.Last); err == nil {
			all = append(all, Range{max(r.First, 1), min(r.Last, archivefile.OnlyMarkers)})
		}
	}
	return all.With()
}

// mark stores markers of one kind for the given entries, one for each range. It leaves out the
// entries that such a marker in the listing names already.
func (t *Tracker) mark(
	ctx context.Context, at objects.Store, l *archivefile.Listing, kind string, entries Ranges,
) error {
	for _, r := range entries.Without(marked(l, kind)) {
		name := fmt.Sprintf("%s%s%d-%d", t.Dir.Genesis.ID(), kind, r.First, r.Last)
		if err := archivefile.Mark(ctx, at, name, name); err != nil {
			return err
		}
	}
	return nil
}

// SurveyAndMark is Survey for an archiver, before it adds a file. It records a loss in the archive.
// An archive that is empty although it has had files may be the mount point of the real one. That
// is an error, unless Tracker.GivenUp is set.
func (t *Tracker) SurveyAndMark(
	ctx context.Context, at objects.Store, l *archivefile.Listing, dropped juno.Index,
) error {
	last := t.Last()
	mayHaveHadFiles := len(last.Had) > 0 || last.forgotten
	// A log that drops only archived entries shows that its archive has had files, even if the
	// address has been edited since. The files of a recovered ledger may all be its predecessor's.
	reliedOn := t.LogKept == datadir.KeepUnarchived && len(t.Dir.Genesis.Recoveries) == 0 &&
		statecopy.IsNeeded(t.FS, t.Dir.Path)
	if len(l.Parts) == 0 && !t.GivenUp && (mayHaveHadFiles || reliedOn) {
		return t.Emptied()
	}
	if len(l.Parts) > 0 || !mayHaveHadFiles {
		if err := t.Survey(ctx, at, l, dropped); err != nil {
			return err
		}
		return t.mark(ctx, at, l, lostMarker, t.Last().Lost())
	}
	return t.change(func(a *Answer) {
		// If the log does not depend on the archive, the old archive's contents need not be
		// remembered.
		if t.LogKept != datadir.KeepUnarchived {
			*a = Answer{Archive: a.Archive, Reached: a.Reached}
		}
		a.Unavailable, a.forgotten = nil, false
	})
}

// Emptied returns an ErrEmptied with the archive's name and the remedy.
func (t *Tracker) Emptied() error {
	return fmt.Errorf("%s: %w. Nothing is archived. %s", juno.Clean(t.Last().Archive), ErrEmptied,
		t.EmptiedRemedy())
}

// EmptiedRemedy says what to do about an archive that has shown none of its files. It offers no
// command while the archive may only be unmounted.
func (t *Tracker) EmptiedRemedy() string {
	if t.MayBeUnmounted() {
		return tail.OutageAdvice
	}
	return "Correct the address, or put the files back. Only if they are gone for good: " +
		t.AcceptCommand()
}

// MayBeUnmounted reports whether the archive is a folder without a trace of the ledger, and has not
// been given up.
func (t *Tracker) MayBeUnmounted() bool {
	address := t.Last().Archive
	return outage.Explain(address, t.Dir.Genesis, nil) != nil &&
		!outage.IsGivenUp(t.FS, t.Dir.Path, address)
}

// Accept records that an operator accepts the archive as it is now, with its losses and restarts.
// It returns the entries that are newly given up.
func (t *Tracker) Accept(
	ctx context.Context, at objects.Store, dropped juno.Index,
) (Ranges, error) {
	l, err := archivefile.List(ctx, at, t.Dir.Genesis.ID(), 0)
	if err == nil {
		err = t.Survey(ctx, at, l, dropped)
	}
	if err != nil {
		return nil, err
	}
	last := t.Last()
	// A gap after the archive's beginning is marked even if the archive never had its entries,
	// because a restore must get past it.
	gaps := last.Lost()
	if len(last.Had) > 0 {
		gaps = gaps.With(last.Missing.Within(Ranges{{last.Had[0].First, dropped}})...)
	}
	if err := t.mark(ctx, at, l, acceptedMarker, gaps); err != nil {
		return nil, err
	}
	return last.Missing.Without(last.GivenUp), t.change(func(a *Answer) {
		a.GivenUp = a.Missing
		a.Had, a.Gone, a.Restarted, a.Restarts = a.Had.Without(a.Gone), nil, false, restarts(l)
	})
}

// Accepted reports whether an archive records that an operator has given up an entry.
func Accepted(l *archivefile.Listing, index juno.Index) bool {
	return len(marked(l, acceptedMarker).Within(Ranges{{index, index}})) > 0
}

// Recorded returns the entries that an archive records as lost and still lacks, unless an operator
// has given them up. A snapshot after them would otherwise hide the gap.
func Recorded(ctx context.Context, at objects.Store, g *juno.Genesis) (Ranges, error) {
	l, err := archivefile.List(ctx, at, g.ID(), archivefile.OnlyMarkers)
	lost := marked(l, lostMarker).Without(marked(l, acceptedMarker))
	if err != nil || len(lost) == 0 {
		return nil, err
	}
	return Lacking(ctx, at, g, lost)
}

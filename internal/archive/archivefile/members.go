package archivefile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/archive/objects"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
)

// A record is overruled if a timeline of lower rank has archived a change of membership that it
// lacks, because the key that has signed it may have been stolen and replaced. A timeline that
// itself lacks an earlier change does not count. It would take too long for a reader to open the
// files of every timeline to find that out. So a round stores the changes in a marker,
// LEDGER/membership-RANK.COUNT, before it archives them.

const membershipPrefix = "membership-"

// Members returns the memberships that a genesis and the ends of some epochs prove.
func Members(
	g *juno.Genesis, ledger juno.ClusterID, epochs []juno.EpochChange,
) (*verify.Memberships, error) {
	members, err := verify.FromGenesis(g, ledger)
	if err == nil {
		err = members.ExtendAll(epochs)
	}
	return members, err
}

// HasChanges reports whether members includes every change of membership that others has. That is
// so if members has the same configuration for the newest epoch of others.
func HasChanges(members, others *verify.Memberships) bool {
	newest := others.Newest().Config()
	same := members.Of(newest.Epoch)
	return same != nil && same.Config().Hash() == newest.Hash()
}

// membershipMarker says that a timeline has archived the first count changes of its history.
type membershipMarker struct {
	rank  rank
	count int
}

func (m membershipMarker) name(ledger juno.ClusterID) string {
	if m.rank == (rank{}) {
		return fmt.Sprintf("%s/%s%s.%d", ledger, membershipPrefix, FirstWriter, m.count)
	}
	return fmt.Sprintf("%s.%d", m.rank.name(ledger, membershipPrefix), m.count)
}

func parseMembershipMarker(name string, ledger juno.ClusterID) (m membershipMarker, ok bool) {
	stem, count, _ := strings.Cut(name, ".")
	if r, ok := parseRank(stem, ledger, membershipPrefix); ok {
		m.rank = r
	}
	m.count, _ = strconv.Atoi(count) // the comparison below refuses any other text
	return m, m.name(ledger) == name
}

// NoteEpochs stores the markers for the changes of membership that a timeline has, or is about to
// archive. all has the changes in the log up to the last entry that is to be archived. NoteEpochs
// also marks the changes in the first timeline, if that is an ancestor, because an earlier release
// may have archived them without a marker.
func (t *Timeline) NoteEpochs(
	ctx context.Context, at objects.Store, g *juno.Genesis, all []juno.EpochChange,
) error {
	upTo := func(last juno.Index) []juno.EpochChange {
		later := func(e juno.EpochChange) bool { return e.Entry.Index > last }
		return slices.DeleteFunc(slices.Clone(all), later)
	}
	note := func(r rank, epochs []juno.EpochChange, known int) error {
		name := membershipMarker{r, len(epochs)}.name(t.ledger)
		if len(epochs) <= known || t.Has(name) {
			return nil
		}
		return Put(ctx, at, name, juno.AppendEpochChanges(nil, epochs))
	}
	// The first timeline is marked up to where t leaves it, and t's own changes only if there are
	// some after its branch point. note stores nothing unless there are more than known changes.
	inherited := len(g.Epochs(nil)) // every record has the changes that its genesis has
	if first := t.folders()[0]; first.Writer.First == 0 {
		if err := note(rank{}, upTo(first.Last.Index), inherited); err != nil {
			return err
		}
	}
	if t.Record == nil {
		return nil
	}
	return note(t.rank(), all, max(inherited, len(upTo(t.Record.BranchPoint()))))
}

// provenFor returns the memberships that a record must have in order not to be overruled.
func (c *chooser) provenFor(ctx context.Context, r *Record) (*verify.Memberships, error) {
	first := c.timeline(r).folders()[0]
	parts, err := c.endOfFirst(ctx, first)
	if err != nil {
		return nil, err
	}
	// The record has the changes up to its branch point, so only abandoned files need to be read.
	counts := func(p Part) bool { return first.Writer.First == 0 && p.To-1 <= first.Last.Index }
	return c.proven(ctx, r.Genesis, slices.DeleteFunc(parts, counts), r.rank())
}

// endOfFirst lists the last files of the ledger's first timeline. oldest is the first element of
// some timeline's folders. If that timeline branches from the first one, the listing goes back at
// least to the file with the branch point. Otherwise it has at most one page of the last files.
func (c *chooser) endOfFirst(ctx context.Context, oldest Ancestor) ([]Part, error) {
	first := Pin(c.at, c.timeline(nil))
	if oldest.Writer.First > 0 || oldest.Last.Index == unlimited {
		return findNewest(ctx, first, c.ledger)
	}
	// Every choice of a timeline comes here, so it must not list the whole folder if that has lost
	// the file with the branch point. The markers prove the changes in any file that is missed,
	// unless a release without markers has written it.
	point := oldest.Last.Index
	reached := func(l *Listing) bool { return l.Has(point) }
	l, err := ListBack(ctx, first, c.ledger, point, 0, reached)
	return l.Parts, err
}

// proven returns the newest memberships that two kinds of evidence prove: the markers of the
// timelines whose rank is lower than below, and the newest of the given files of the first
// timeline. Earlier releases write to the first timeline, and store no marker.
func (c *chooser) proven(
	ctx context.Context, g *juno.Genesis, parts []Part, below rank,
) (*verify.Memberships, error) {
	proven, err := c.membersInNewest(ctx, g, parts)
	if err != nil {
		return nil, err
	}
	var markers []membershipMarker
	for _, name := range c.shared {
		if m, ok := parseMembershipMarker(name, c.ledger); ok && m.rank.compare(below) < 0 {
			markers = append(markers, m)
		}
	}
	slices.SortFunc(markers, func(a, b membershipMarker) int {
		return cmp.Or(a.rank.compare(b.rank), cmp.Compare(b.count, a.count))
	})
	// junk counts the invalid markers that were read, so that forged ones cannot delay a reader
	// without limit. A marker with no more changes than are proven already is not read.
	junk := 0
	for _, m := range markers {
		if m.count <= int(proven.Newest().Config().Epoch) || junk == recordsReadMax {
			continue
		}
		b, _, err := c.readSmall(ctx, m.name(c.ledger))
		if err != nil {
			return nil, err
		}
		epochs, _ := juno.ParseEpochChanges(b) // junk proves no change
		// The changes of a timeline that lacks earlier ones do not count, because it is overruled.
		members, err := Members(g, c.ledger, epochs)
		if err == nil && len(epochs) == m.count && HasChanges(members, proven) {
			proven = members
		} else {
			junk++
		}
	}
	return proven, nil
}

// membersInNewest returns the memberships that the newest readable one of some files proves. If
// none of the last few can be read, it returns the memberships of the genesis.
func (c *chooser) membersInNewest(
	ctx context.Context, g *juno.Genesis, parts []Part,
) (*verify.Memberships, error) {
	slices.SortStableFunc(parts, compareEnds)
	for _, p := range slices.Backward(parts[max(0, len(parts)-triesMax):]) {
		var epochs []juno.EpochChange
		t := relay.Trace(nil)
		t.Ended = func(e juno.EpochChange) { epochs = append(epochs, e) }
		_, _, err := relay.Prologue(func(to snapshot.Receiver) error {
			return p.Read(ctx, c.at, to, nil)
		}, t)
		// A file that is cold or forbidden stays so, and is skipped like a damaged one. Any other
		// failure to open it may pass, and skipping the file could hide a change.
		if IsUndelivered(err) && !IsCold(err) && !errors.Is(err, fs.ErrPermission) {
			return nil, err
		}
		if members, errEpochs := Members(g, c.ledger, epochs); err == nil && errEpochs == nil {
			return members, nil
		}
	}
	return Members(g, c.ledger, nil)
}

package archivefile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/directory/lineage"
	"juno/snapshot"
)

// This file chooses the winning timeline. docs/internals/SPECIFICATION.md §6 gives the rules and
// their reasons.

const (
	// gapEntry is the entry that the gap marker is named for.
	gapEntry = OnlyMarkers - 1
	// recordsReadMax bounds the records in the archive that are tried for the winner, and the
	// invalid objects that other searches read, so that forged ones cannot delay a reader without
	// limit.
	recordsReadMax = 64
)

// Timeline is one history of a ledger in an archive: the files in the folder of the writer that a
// promotion has chosen, and the files of its ancestors up to the branch point.
type Timeline struct {
	// Record is nil for the ledger's first timeline.
	Record *Record
	// Fault, unless nil, says that a record is lost or invalid, so that another timeline may be the
	// real winner. It wraps snapshot.ErrCorrupt.
	Fault error

	ledger juno.ClusterID
	// shared has the names of the markers that were in the ledger's folder when the timeline was
	// chosen. All timelines share that folder for their records.
	shared []string
	// unusable are the records that would outrank the timeline, and why each does not. The reason
	// is errOverruled for a record that lacks a change of membership.
	unusable map[rank]error
	// end, unless zero, is the last entry of the timeline's own folder that is shown.
	end juno.Pos
}

var errOverruled = errors.New("it lacks a change of membership")

// Writer returns the writer that has begun the timeline; zero for the first.
func (t *Timeline) Writer() lineage.Writer { return t.rank().writer }

// Name returns Writer as a text, or "" for the first timeline.
func (t *Timeline) Name() string { return ancestorText(t.Writer()) }

func (t *Timeline) rank() rank {
	if t.Record == nil {
		return rank{}
	}
	return t.Record.rank()
}

// folderOf returns the folder of the timeline that a writer has begun.
func folderOf(ledger juno.ClusterID, w lineage.Writer) string {
	if w.First == 0 {
		return ledger.String()
	}
	return fmt.Sprintf("%s/%s/%s", timelinesFolder, ledger, w)
}

// NewPart returns a part in the timeline's own folder.
func (t *Timeline) NewPart(from, to juno.Index, state bool) Part {
	return newPart(folderOf(t.ledger, t.Writer()), from, to, state)
}

// isOfWriter reports whether a marker is about a writer, and so belongs to one timeline. All other
// markers, such as halts, apply to every timeline.
func (t *Timeline) isOfWriter(marker string) bool {
	name := strings.TrimPrefix(marker, t.ledger.String()+"/")
	return strings.HasPrefix(name, "writer-") || strings.HasPrefix(name, "fence-")
}

// Locate returns the real name of the object for a name in Listing.Markers. A listing shows a
// writer's markers as if they were in the ledger's folder, but they are in the timeline's own. The
// writers that it takes from the record need not have an object there.
func (t *Timeline) Locate(marker string) string {
	if !t.isOfWriter(marker) {
		return marker
	}
	return folderOf(t.ledger, t.Writer()) + strings.TrimPrefix(marker, t.ledger.String())
}

// Has reports whether the ledger's own folder had a marker when the timeline was chosen.
func (t *Timeline) Has(name string) bool { return slices.Contains(t.shared, name) }

// IsLost reports whether the archive has lost its promotion records, and the caller of Winner
// remembers none.
func (t *Timeline) IsLost() bool {
	return t.Record == nil && t.Fault != nil && t.Has(gapMarker(t.ledger))
}

// IsClaimedBy reports whether the archive had an object that is named like a writer's record.
func (t *Timeline) IsClaimedBy(w lineage.Writer) bool {
	return slices.ContainsFunc(claims(t.ledger, t.shared), func(r rank) bool {
		return r.writer == w
	})
}

// claims returns the ranks that the names of records claim, the highest first.
func claims(ledger juno.ClusterID, markers []string) (all []rank) {
	for _, name := range markers {
		if r, ok := parseRank(name, ledger, recordPrefix); ok && r != tailRank {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b rank) int { return b.compare(a) })
	return all
}

// gapMarker returns the name of the object that shows that an archive has timelines. After the loss
// of a record, readers would otherwise take the abandoned end of the first timeline for the ledger.
func gapMarker(ledger juno.ClusterID) string {
	return New(ledger, gapEntry, gapEntry+1, false).Name
}

// Announce uploads the record and the gap marker, which must precede the files of a timeline. It
// skips whichever the archive had when the timeline was chosen.
func (t *Timeline) Announce(ctx context.Context, at objects.Store) error {
	if t.Record == nil {
		return nil
	}
	// The record comes first, so that an interrupted promotion leaves no gap.
	if name := t.Record.Name(); !t.Has(name) {
		if err := Put(ctx, at, name, t.Record.Bytes()); err != nil {
			return err
		}
	}
	if t.Has(gapMarker(t.ledger)) {
		return nil
	}
	return Mark(ctx, at, gapMarker(t.ledger), "this archive has timelines: read it with juno "+
		"0.9.0 or a later release")
}

// Winner returns the timeline that counts. A directory passes the newest record that it has seen,
// which counts even if the archive has lost it. Other callers pass nil.
func Winner(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, remembered *Record,
) (*Timeline, error) {
	c, err := newChooser(ctx, at, ledger)
	if err != nil {
		return nil, err
	}
	return c.winner(ctx, remembered)
}

// chooser reads the records of one ledger.
type chooser struct {
	at     objects.Store
	ledger juno.ClusterID
	shared []string // the markers in the ledger's folder
}

func newChooser(ctx context.Context, at objects.Store, ledger juno.ClusterID) (*chooser, error) {
	at = unwrap(at)
	shared, err := listMarkers(ctx, at, ledger.String())
	return &chooser{at: at, ledger: ledger, shared: shared}, err
}

func (c *chooser) timeline(r *Record) *Timeline {
	return &Timeline{Record: r, ledger: c.ledger, shared: c.shared, unusable: map[rank]error{}}
}

// winner returns the timeline of the highest record that is valid and not overruled, or else the
// first timeline. It tries only the recordsReadMax highest ranks in the archive. remembered, unless
// nil, counts even if the archive has lost or damaged it.
func (c *chooser) winner(ctx context.Context, remembered *Record) (*Timeline, error) {
	t, ranks := c.timeline(nil), claims(c.ledger, c.shared)
	// The gap marker is uploaded after a record, so without any record one must have been lost.
	if len(ranks) == 0 && t.Has(gapMarker(c.ledger)) {
		t.Fault = faultError{fmt.Errorf("the archive has lost its promotion record, so its newest "+
			"entries are hidden (%s). The primary's next round uploads the record again",
			gapMarker(c.ledger))}
	}
	ranks = ranks[:min(len(ranks), recordsReadMax)]
	if remembered != nil && !slices.Contains(ranks, remembered.rank()) {
		ranks = append(ranks, remembered.rank())
		slices.SortFunc(ranks, func(a, b rank) int { return b.compare(a) })
	}
	// The records are tried from the highest rank down.
	for _, claim := range ranks {
		r, invalid, err := c.read(ctx, claim)
		if err != nil {
			return nil, err
		}
		if invalid != nil {
			t.noteInvalid(claim, invalid)
		}
		if r == nil && remembered != nil && claim == remembered.rank() {
			r = remembered
		}
		if r == nil {
			continue
		}
		proven, err := c.provenFor(ctx, r)
		if err != nil {
			return nil, err
		}
		if HasChanges(r.members, proven) {
			t.Record = r
			break
		}
		t.unusable[claim] = errOverruled // its key may have been stolen and replaced
	}
	return t, nil
}

// noteInvalid notes that the object of a rank is no valid record. The first one sets Fault.
func (t *Timeline) noteInvalid(claim rank, reason error) {
	t.unusable[claim] = reason
	if t.Fault == nil {
		t.Fault = faultError{fmt.Errorf("the promotion record %s is forged or damaged (%s), so "+
			"the archive may hide a later timeline", claim.name(t.ledger, recordPrefix),
			juno.Clean(reason.Error()))}
	}
}

// faultError wraps snapshot.ErrCorrupt without having its words in the message.
type faultError struct{ error }

// Unwrap serves errors.Is.
func (faultError) Unwrap() error { return snapshot.ErrCorrupt }

// read returns the verified record of a rank, or in invalid the reason why its object is no valid
// record. Both are nil if the archive had no such object. failure is an error of the store.
func (c *chooser) read(ctx context.Context, claim rank) (_ *Record, invalid, failure error) {
	name := claim.name(c.ledger, recordPrefix)
	if !slices.Contains(c.shared, name) {
		return nil, nil, nil
	}
	b, invalid, failure := c.readSmall(ctx, name)
	if invalid != nil || failure != nil {
		return nil, invalid, failure
	}
	r, err := VerifyRecord(b, c.ledger)
	if err == nil && r.rank() != claim {
		return nil, errors.New("it is the record of another promotion"), nil
	}
	return r, err, nil
}

// readSmall returns the bytes of a marker. An object that is too long, cold or forbidden is
// reported in invalid. As a failure, which is an error of the store that may pass, it would stop
// every round.
func (c *chooser) readSmall(ctx context.Context, name string) (_ []byte, invalid, failure error) {
	if IsBucket(c.at.String()) { // see Open
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, AnswerWithin)
		defer cancel()
	}
	b, err := objects.ReadFile(ctx, c.at, name, RecordBytesMax)
	if errors.As(err, new(interface{ TooLong() })) || IsCold(err) ||
		errors.Is(err, fs.ErrPermission) {
		return nil, err, nil
	}
	return b, nil, err
}

// all returns t, which is the winner, then the other timelines with a verified record by descending
// rank, and last the ledger's first timeline. A writer with several records appears once.
func (t *Timeline) all(ctx context.Context, at objects.Store) ([]*Timeline, error) {
	c := &chooser{at: unwrap(at), ledger: t.ledger, shared: t.shared}
	all, invalid := []*Timeline{t}, 0
	for _, claim := range claims(t.ledger, t.shared) {
		seen := func(other *Timeline) bool { return other.Writer() == claim.writer }
		if slices.ContainsFunc(all, seen) || invalid == recordsReadMax {
			continue
		}
		switch r, _, err := c.read(ctx, claim); {
		case err != nil:
			return nil, err
		case r == nil:
			invalid++
		default:
			all = append(all, c.timeline(r))
		}
	}
	if t.Record != nil {
		all = append(all, c.timeline(nil))
	}
	return all, nil
}

// folders lists the folders from which the timeline takes its files: the ancestors, and then the
// timeline itself. Each comes with the last entry of its folder that counts. For the timeline's own
// folder that is unlimited, unless t.end is set.
func (t *Timeline) folders() []Ancestor {
	own := Ancestor{t.Writer(), t.end}
	if t.end.Index == 0 {
		own.Last.Index = unlimited
	}
	if t.Record == nil {
		return []Ancestor{own}
	}
	return append(slices.Clip(t.Record.Ancestors), own)
}

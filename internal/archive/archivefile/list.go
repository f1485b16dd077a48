package archivefile

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// Listing is the objects of one timeline of a ledger, from some entry on.
//
// Names sort by the first entry of a part. A listing that does not begin with entry 1 therefore
// misses a long part that begins earlier, however far that part reaches. Such a listing proves that
// the archive has an entry, but never that it lacks one.
type Listing struct {
	Parts []Part // ascending by their first entries
	// Markers are the names of the other objects, such as the ones that record writers and halts.
	// They sort after all parts, so every listing has them unless it is Cut. Timeline.Locate finds
	// their objects.
	Markers []string
	// Cut says that the listing is incomplete, because ListWhile has stopped at a part that its
	// caller did not want.
	Cut bool
	// Timeline is never nil, but after an error it may not be the right one.
	Timeline *Timeline
}

// Last returns the last entry according to the names of the parts, or 0 if there is no part.
func (l *Listing) Last() (last juno.Index) {
	for _, p := range l.Parts {
		last = max(last, p.To-1)
	}
	return last
}

// Has reports whether the listing goes back to the given entry: its first part begins with that
// entry or an earlier one. It does not look for gaps.
func (l *Listing) Has(index juno.Index) bool { return len(l.Parts) > 0 && l.Parts[0].From <= index }

// Covers reports whether the names of the listed parts have every entry from first to last.
func (l *Listing) Covers(first, last juno.Index) bool {
	for _, p := range l.Parts {
		if p.From <= first {
			first = max(first, p.To)
		}
	}
	return first > last
}

// OnlyMarkers is an index beyond all parts. A listing from that entry on has only the markers.
const OnlyMarkers = 999_999_999_999

// List lists the parts that begin with the entry from or a later one. S3 takes one request for
// every 1,000 parts.
func List(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from juno.Index,
) (*Listing, error) {
	return ListWhile(ctx, at, ledger, from, func(*Listing, Part) bool { return true })
}

// ListWhile is like List, but ends before the first part for which wanted is false. It may call
// wanted several times for one part.
func ListWhile(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from juno.Index,
	wanted func(sofar *Listing, next Part) bool,
) (*Listing, error) {
	// If the store is a view (view.go) that has a complete listing or a fixed timeline, no timeline
	// needs to be chosen.
	v := viewOf(at, ledger)
	if v.listed != nil {
		return v.listed.narrow(from, wanted), nil
	}
	if v.pinned != nil {
		return v.pinned.list(ctx, v.Store, from, wanted)
	}
	// Most archives have one timeline, and then this is normally the only listing of their parts.
	l, err := (&Timeline{ledger: ledger}).list(ctx, v.Store, from, wanted)
	c := &chooser{at: v.Store, ledger: ledger, shared: l.Markers}
	// The markers sort after the parts, so a listing that was cut has not reached them.
	if err == nil && l.Cut {
		c.shared, err = listMarkers(ctx, v.Store, ledger.String())
	}
	if err != nil {
		return l, err
	}
	t, err := v.choose(ctx, c)
	if err != nil {
		return &Listing{Timeline: l.Timeline}, err
	}
	if t.Record == nil && len(t.unusable) == 0 {
		l.Timeline = t
		return l, nil
	}
	// A later timeline has won, or a record is unusable, so the listing is made again for t.
	return t.list(ctx, v.Store, from, wanted)
}

// narrow returns the end of a listing from an entry on, as far as it is wanted.
func (l *Listing) narrow(from juno.Index, wanted func(*Listing, Part) bool) *Listing {
	rest := &Listing{Timeline: l.Timeline, Cut: l.Cut}
	for _, p := range l.Parts {
		if p.From < from {
			continue
		}
		if !wanted(rest, p) {
			rest.Cut = true
			return rest
		}
		rest.Parts = append(rest.Parts, p)
	}
	rest.Markers = l.Markers
	return rest
}

// ListBack lists from the entry from on, and then extends the listing backwards in growing steps,
// until enough returns true or the listing is complete. hint, unless 0, is the first entry of some
// part, and is where the second listing begins if it lies before from.
func ListBack(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from, hint juno.Index,
	enough func(*Listing) bool,
) (*Listing, error) {
	l, err := List(ctx, at, ledger, from)
	at = Pin(at, l.Timeline)
	for step := juno.Index(4); err == nil && !enough(l) && from > 1; step *= 8 {
		end := from
		from -= min(step, from)
		if 0 < hint && hint < end {
			from = hint
		}
		var earlier *Listing
		earlier, err = ListWhile(ctx, at, ledger, from, func(_ *Listing, p Part) bool {
			return p.From < end
		})
		l.Parts = append(earlier.Parts, l.Parts...)
	}
	return l, err
}

// ListAround lists the parts from one that has the given entry on. It may list some earlier parts
// too. If no part has the entry, it lists the whole archive.
func ListAround(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, index juno.Index,
) (*Listing, error) {
	found := func(l *Listing) bool { return l.Covers(index, index) }
	return ListBack(ctx, at, ledger, index, 0, found)
}

// These optional methods list a store from some name on. The stores of package objects have them,
// and an application's own store may.
type (
	scanner interface {
		Scan(ctx context.Context, folder, after string, visit func(string) bool) error
	}
	afterLister interface {
		ListAfter(ctx context.Context, folder, after string) ([]string, error)
	}
)

// scan visits, in ascending order, the names that begin with folder and sort after the name after,
// until visit returns false. folder may be empty. It uses the cheapest method that the store has.
func scan(
	ctx context.Context, at objects.Store, folder, after string, visit func(string) bool,
) (err error) {
	filtered := func(name string) bool {
		return name <= after || !strings.HasPrefix(name, folder) || visit(name)
	}
	var names []string
	at = unwrap(at)
	if s, ok := at.(scanner); ok {
		return s.Scan(ctx, folder, after, filtered)
	} else if s, ok := at.(afterLister); ok && folder != "" {
		names, err = s.ListAfter(ctx, folder, after)
	} else {
		names, err = at.List(ctx)
	}
	slices.Values(names)(filtered)
	return err
}

// AnswerWithin is how long a bucket has for a page of a listing.
const AnswerWithin = 5 * time.Second

// Open opens an archive that must not hold up a start for long. A folder has no time limit: its
// system calls cannot be cancelled, so a limit would only discard the answer of a busy machine.
func Open(address string) (objects.Store, error) {
	store, err := objects.Open(address, vfs.OS{})
	if err != nil || !IsBucket(address) {
		return store, err
	}
	return Impatient{Store: store, Within: AnswerWithin}, nil
}

// Impatient is a store whose listings fail once a page takes longer than Within. A limit for the
// whole listing would make every archive unreadable at some age.
type Impatient struct {
	objects.Store
	Within time.Duration
}

// Scan implements scanner.
func (s Impatient) Scan(ctx context.Context, folder, after string, visit func(string) bool) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(s.Within, func() {
		cancel(fmt.Errorf("%s %w for %s", s.Store, objects.ErrSilent, s.Within))
	})
	defer timer.Stop()
	err := scan(ctx, s.Store, folder, after, func(name string) bool {
		timer.Reset(s.Within)
		return visit(name)
	})
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	return nil
}

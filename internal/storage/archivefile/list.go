package archivefile

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/objects"
	"juno/vfs"
)

// Listing is the objects that an archive has of one ledger, from some entry on.
type Listing struct {
	Parts []Part // ascending by their first entries
	// Markers are the names of the other objects, which record writers and halts. They sort after
	// all parts, so every listing has them.
	Markers []string
}

// Last returns the last entry that the names tell of; 0 if there is no part.
func (l *Listing) Last() (last juno.Index) {
	for _, p := range l.Parts {
		last = max(last, p.To-1)
	}
	return last
}

// Has reports whether a part begins with an entry or an earlier one.
func (l *Listing) Has(index juno.Index) bool { return len(l.Parts) > 0 && l.Parts[0].From <= index }

// OnlyMarkers is an entry from which on there are no parts.
const OnlyMarkers = 999_999_999_999

// List lists the parts that begin with an entry or a later one. S3 takes a request for every 1,000.
func List(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from juno.Index,
) (*Listing, error) {
	return ListWhile(ctx, at, ledger, from, func(*Listing, Part) bool { return true })
}

// ListWhile is List that ends before the first part for which wanted is false.
func ListWhile(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from juno.Index,
	wanted func(sofar *Listing, next Part) bool,
) (*Listing, error) {
	l, after := &Listing{}, fmt.Sprintf("%s/%012d", ledger, from)
	return l, scan(ctx, at, ledger.String(), after, func(name string) bool {
		switch _, p, ok := Parse(name); {
		case !ok:
			l.Markers = append(l.Markers, name)
		case !wanted(l, p):
			return false
		default:
			l.Parts = append(l.Parts, p)
		}
		return true
	})
}

// ListBack is List from ever earlier entries, until the listing is enough or complete. Unless hint
// is 0, a part begins with that entry, which is tried second.
func ListBack(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, from, hint juno.Index,
	enough func(*Listing) bool,
) (*Listing, error) {
	l, err := List(ctx, at, ledger, from)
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

// ListAround lists the parts from the one with an entry on.
func ListAround(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, index juno.Index,
) (*Listing, error) {
	return ListBack(ctx, at, ledger, index, 0, func(l *Listing) bool { return l.Has(index) })
}

// The stores of package objects have these methods, and those of programs may.
type (
	scanner interface {
		Scan(ctx context.Context, folder, after string, visit func(string) bool) error
	}
	afterLister interface {
		ListAfter(ctx context.Context, folder, after string) ([]string, error)
	}
)

// scan visits the names that begin with a folder, which may be empty, and sort after a name.
func scan(
	ctx context.Context, at objects.Store, folder, after string, visit func(string) bool,
) (err error) {
	filtered := func(name string) bool {
		return name <= after || !strings.HasPrefix(name, folder) || visit(name)
	}
	var names []string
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
		cancel(fmt.Errorf("%s has not answered for %s", s.Store, s.Within))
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

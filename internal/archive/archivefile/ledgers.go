package archivefile

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/directory/recovery"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify"
)

// Ledgers returns the ledgers that an archive has parts of. It takes one request for each folder.
func Ledgers(ctx context.Context, at objects.Store) (all []juno.ClusterID, err error) {
	// Each scan stops as soon as it knows whether a folder is a ledger's. The next scan begins
	// after that folder: '/'+1 sorts after every name in it.
	for after, more := "", true; more && err == nil; {
		more = false
		err = scan(ctx, at, "", after, func(name string) bool {
			folder, _, nested := strings.Cut(name, "/")
			if folder == timelinesFolder { // a ledger with timelines has a gap marker in its folder
				after, more = folder+string('/'+1), true
				return false
			}
			// The first part shows that the folder is a ledger's. A folder that is not named like a
			// ledger is skipped. After any other name, such as a marker, the scan goes on.
			ledger, _, isPart := Parse(name)
			if isPart {
				all = append(all, ledger)
			}
			more = isPart || nested && ledger == juno.ClusterID{}
			after = folder + string('/'+1)
			return !more
		})
	}
	return all, err
}

// triesMax bounds the damaged or forged files that a search for the newest readable one opens.
const triesMax = 8

// Genesis returns the verified genesis of a ledger, or nil. It reads the newest files, which are
// the least likely to be cold.
func Genesis(ctx context.Context, at objects.Store, ledger juno.ClusterID) *juno.Genesis {
	parts, _ := findNewest(ctx, at, ledger) // the files that were listed may suffice
	for _, p := range slices.Backward(parts[max(0, len(parts)-triesMax):]) {
		g, _, _ := relay.Peek(func(to snapshot.Receiver) error { return p.Read(ctx, at, to, nil) })
		if g == nil {
			continue
		}
		if _, err := verify.FromGenesis(g, ledger); err == nil {
			return g
		}
	}
	return nil
}

// findNewest returns a ledger's last parts, at most one page of them, without listing them all. A
// page is 999 parts, one fewer than a request to a bucket lists. It doubles the entry at which a
// listing begins until one is empty, and then bisects. It stops at a listing with less than a page
// but at least one part. After an error it returns the last full page that it has found.
func findNewest(
	ctx context.Context, at objects.Store, ledger juno.ClusterID,
) (page []Part, _ error) {
	const pageParts = 999
	fits := func(l *Listing, _ Part) bool { return len(l.Parts) < pageParts }
	for lo, hi := juno.Index(0), juno.Index(OnlyMarkers); lo < hi; {
		from := min(2*lo, (lo+hi)/2)
		l, err := ListWhile(ctx, at, ledger, from, fits)
		if err != nil {
			return page, err
		}
		switch at = Pin(at, l.Timeline); {
		case len(l.Parts) == 0:
			hi = from
		case len(l.Parts) < pageParts:
			return l.Parts, nil
		default:
			page, lo = l.Parts, max(from, l.Parts[pageParts-1].From)+1
		}
	}
	return page, nil
}

// searchWithin bounds the search for a successor, whose work grows with the number of ledgers.
const searchWithin = 10 * time.Second

// Successor returns the newest ledger in an archive that supersedes the given one. It returns zero
// if there is none, or the archive cannot be read. genesis supplies the given ledger's genesis, or
// nil. It is called only if the archive has other ledgers.
func Successor(
	ctx context.Context, at objects.Store, ledger juno.ClusterID, genesis func() *juno.Genesis,
) (found juno.ClusterID) {
	ctx, cancel := context.WithTimeout(ctx, searchWithin)
	defer cancel()
	all, _ := Ledgers(ctx, at)
	var old *juno.Genesis
	for _, id := range all {
		if id != ledger && old == nil {
			old = genesis()
		}
		// A ledger's own predecessors cannot supersede it.
		if id == ledger || old == nil || recovery.Ends(old, id) != nil {
			continue
		}
		if g := Genesis(ctx, at, id); g != nil && recovery.Supersedes(g, old) != nil {
			old, found = g, id
		}
	}
	return found
}

// ErrNoPredecessor is an archive that lacks the early entries of a recovered ledger.
var ErrNoPredecessor = errors.New("the archive lacks the files of the predecessor")

// Origin finds the ledger whose files have the first entry of a history. It returns the newest of
// the ledger g and its predecessors that has a part with entry 1, or zero if there is none, as when
// all begin with a snapshot. The error wraps ErrNoPredecessor if the search reaches a predecessor
// that has no such part and no snapshot either.
func Origin(ctx context.Context, at objects.Store, g *juno.Genesis) (none juno.ClusterID, _ error) {
	isFirst := func(_ *Listing, p Part) bool { return p.From == 1 }
	for p := g; p != nil; p = p.Predecessor() {
		l, err := ListWhile(ctx, ContinuedBy(at, g, p.ID()), p.ID(), 0, isFirst)
		switch {
		case err != nil:
			return none, err
		case slices.ContainsFunc(l.Parts, func(p Part) bool { return !p.State }):
			return p.ID(), nil
		case len(l.Parts) == 0 && p != g:
			return none, fmt.Errorf("%w, which have the early entries: put the folder %s back "+
				"into %s", ErrNoPredecessor, p.ID(), at)
		}
	}
	return none, nil
}

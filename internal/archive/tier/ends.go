package tier

import (
	"slices"
	"sync"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
)

// If there is an anchor at both ends of a file, a read needs only that file. The hashes for those
// anchors must be taken before the log drops the entries, which is called a drop. The goroutine
// that writes the log does that, and cannot wait long for an archive. So another goroutine lists
// the names of the files ahead of time.

const (
	// listEvery is how often the new files are listed. At a drop, few names are then left to list,
	// usually in one request.
	listEvery = time.Hour
	// listWithin is how long a drop waits for that request: well below an election timeout.
	listWithin = 250 * time.Millisecond
	// anchorWithin bounds how long a drop reads hashes, since an archive can list any number of
	// names. Only a ledger with few writes has enough files to come near it.
	anchorWithin = 3 * time.Second
)

// fileEnds holds the indexes at which files of the archive end, from the start of the log on.
type fileEnds struct {
	requests chan chan struct{} // each is closed after a listing

	mu  sync.Mutex
	all []juno.Index // ascending
}

// followEnds keeps listing the files that begin after an entry, until the tier is closed. It
// ignores failures, which reads report: without the anchors a read only takes more requests.
func (t *Tier) followEnds(after juno.Index) {
	var store objects.Store
	// The first listing comes soon after the start, and the later ones every listEvery.
	for pause := idleAfter; ; pause = listEvery {
		listed := make(chan struct{})
		select {
		case <-t.ctx.Done():
			return
		case <-time.After(pause):
			if t.o.KeepsAll {
				continue
			}
		case listed = <-t.ends.requests:
		}
		if store == nil {
			store, _ = t.openStore()
		}
		if store != nil {
			after = t.listEnds(store, after)
		}
		close(listed)
	}
}

// listEnds lists the files that begin after an entry. It adds the last entry of each to t.ends, and
// the entry before its first one. It returns the argument after for the next listing.
func (t *Tier) listEnds(store objects.Store, after juno.Index) juno.Index {
	l, _ := archivefile.List(t.ctx, store, t.o.Genesis.ID(), after+1)
	e := &t.ends
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, p := range l.Parts {
		e.all, after = append(e.all, p.From-1, p.To-1), max(after, p.From)
	}
	slices.Sort(e.all)
	e.all = slices.Compact(e.all)
	return after
}

// take returns the ends of files in (after, last], and forgets all ends up to last. It first asks
// for a new listing, and waits at most listWithin for it.
func (e *fileEnds) take(after, last juno.Index) []juno.Index {
	listed := make(chan struct{})
	select {
	case e.requests <- listed:
		select {
		case <-listed:
		case <-time.After(listWithin):
		}
	default:
		// The channel is full, because followEnds is still busy with a listing and has not taken
		// the last drop's request.
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	lo, _ := slices.BinarySearch(e.all, after+1)
	hi, _ := slices.BinarySearch(e.all, last+1)
	taken := e.all[min(lo, hi):hi]
	e.all = e.all[hi:]
	return taken
}

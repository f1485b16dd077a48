package views

import (
	"fmt"
	"slices"
	"strings"

	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// The index of placed entries (secondary.go) has the names of pending entries in log order, but
// rows are returned in order of name. A name is a reference, a zero byte and a client. So all names
// must be read from the index before the first row, which would delay a query that wants a few rows
// of a busy account. A scan therefore begins with a walk over all pending entries, reads some of
// the index with every row, and can switch to lookups once it has all names. That costs about twice
// as much as the better of the two ways.
//
// The open entries of all accounts are a special case. The index takes a seek and a node of its
// tree for each, and the walk passes an ended entry without parsing it. So the index is read at
// once only as long as the open entries are far apart in the log, and otherwise slowly.

const (
	// namesFirst is how many names are read before the first row, and namesPerRow with each row.
	namesFirst, namesPerRow = 1024, 8
	// For the open entries of all accounts, openFirst names are read before the first row. One more
	// is read for every openSpacing log entries that the index has passed, and one for every
	// stepsPerOpen steps of the walk.
	openFirst, openSpacing, stepsPerOpen = 64, 256, 1024
	// stepsPerLookup is how many pending entries a walk reads in the time of one lookup.
	stepsPerLookup = 6
	// namesFree is the number of names at which counting their memory begins.
	namesFree = 1 << 14
	// nameBytes is about what a name takes in a slice, besides its text.
	nameBytes = 48
)

// placedCursor returns a cursor over the index of pending entries, for the log entries in. It
// yields at least the pending entries that the scan wants.
func (v *View) placedCursor(scan *books.PendingScan, in span) *indexCursor {
	c := v.newIndexCursor(store.AccountPrefix(store.IndexPlaced, scan.Account), in)
	if scan.Open {
		c.open = &openReader{store: v.l.store, at: min(v.at, v.l.secondary.last)}
	}
	return c
}

// placedIn returns the entries of the log that may have placed what a scan wants.
func (v *View) placedIn(scan *books.PendingScan) span {
	if scan.Placed == (books.Range{}) {
		return span{1, v.at + 1}
	}
	return span{scan.Placed.From, min(scan.Placed.To, v.at+1)}
}

// placedEntry returns the pending entry that the index has under a name.
func (v *View) placedEntry(name string) (journal.Pending, error) {
	key := []byte(journal.PendingPrefix + name)
	p, found, err := store.Parsed(v.l.store, key, v.at, journal.ParsePending)
	if err == nil && !found {
		err = v.l.store.Damaged(fmt.Errorf("the index has %.80q, which the state lacks", key))
	}
	return p, err
}

// nameSearch collects the names of a cursor, a part at a time. It must be closed.
type nameSearch struct {
	cursor   *indexCursor // nil once all names are read, or memory has run out
	names    []string     // sorted once complete is set
	complete bool
	bytes    int64
	held     budget.Buffer
}

func (v *View) newNameSearch(scan *books.PendingScan, in span) *nameSearch {
	return &nameSearch{cursor: v.placedCursor(scan, in), held: v.buffer()}
}

// read reads up to n more names.
func (s *nameSearch) read(n int) error {
	for ; n > 0 && s.cursor != nil; n-- {
		more, err := s.cursor.next()
		if err != nil {
			return err
		}
		if !more {
			s.cursor.close()
			s.cursor, s.complete = nil, true
			slices.Sort(s.names)
			break
		}
		s.names = append(s.names, string(s.cursor.name))
		s.bytes += nameBytes + int64(len(s.cursor.name))
		// Without memory for the names the search ends incomplete, and its caller goes on scanning.
		if len(s.names) >= namesFree && reserve(&s.held, int(s.bytes)) != nil {
			s.close()
		}
	}
	return nil
}

func (s *nameSearch) close() {
	if s.cursor != nil {
		s.cursor.close()
	}
	s.cursor, s.names = nil, nil
	s.held.Release()
}

// pendingWalk returns at least the pending entries that a scan wants. It must be closed.
type pendingWalk struct {
	v      *View
	walk   *keyWalk
	search *nameSearch // nil if the index is not used
	open   bool        // whether only open entries are wanted
	// first is how many names are read before the first step of the walk, and steps is the number
	// of steps so far.
	first, steps int
	everyOpen    bool // whether the search is for the open entries of all accounts
	// saved is how many steps the walk has saved so far, compared with looking up the wanted rows.
	saved   int
	looksUp bool // whether it has switched from the walk to lookups
}

func (v *View) walkPending(scan *books.PendingScan) *pendingWalk {
	w := &pendingWalk{
		v: v, walk: v.walkKeys([]byte(journal.PendingPrefix), scan.Keys, v.at), open: scan.Open,
	}
	// The index helps only if the scan has a condition that it serves. A scan of one reference is
	// short anyway.
	byReference := scan.From != "" && scan.Keys == books.Only(scan.From)
	in := v.placedIn(scan)
	narrows := scan.Account != "" || scan.Open || in != span{1, v.at + 1}
	if narrows && !byReference && v.hasSecondary() {
		w.search, w.first = v.newNameSearch(scan, in), namesFirst
		if scan.Open && scan.Account == "" && in == (span{1, v.at + 1}) {
			w.first, w.everyOpen = openFirst, true
		}
		// One step of the walk may pass over all that was placed after the view, so as many names
		// may be read first at no greater cost.
		w.first += int(v.newest() - v.at)
	}
	return w
}

func (w *pendingWalk) close() {
	if w.search != nil {
		w.search.close()
	}
	w.walk.Close()
}

// next returns the next pending entry and its name, which is empty at the end.
func (w *pendingWalk) next() (name string, entry journal.Pending, err error) {
	for {
		if s := w.search; s != nil {
			if err := w.searchOn(); err != nil {
				return "", entry, err
			}
			if s.complete && w.prefersLookups() {
				return w.lookUp()
			}
		}
		if more, err := w.walk.advance(); !more {
			return "", entry, err
		}
		w.saved, w.steps = w.saved-1, w.steps+1
		if !w.open || !journal.HasEnded(w.walk.Value) {
			entry, err = w.v.parsePending(w.walk)
			return string(w.walk.rest()), entry, err
		}
		if w.steps%entriesPerLook == 0 && w.v.ctx.Err() != nil {
			return "", entry, w.v.ctx.Err()
		}
	}
}

// searchOn reads the names that are due before the next step of the walk.
func (w *pendingWalk) searchOn() error {
	for s := w.search; s.cursor != nil; {
		due := w.first + w.steps*namesPerRow
		if w.everyOpen {
			due = w.first + int(s.cursor.index/openSpacing) + w.steps/stepsPerOpen
		}
		if due <= len(s.names) {
			break
		}
		if err := s.read(due - len(s.names)); err != nil {
			return err
		}
	}
	return nil
}

// prefersLookups reports whether to switch to lookups, and drops the names that the walk has
// passed. The walk goes on as long as many of its rows are wanted.
func (w *pendingWalk) prefersLookups() bool {
	s := w.search
	for ; len(s.names) > 0 && !w.looksUp; s.names = s.names[1:] {
		if s.names[0] < w.walk.names.From {
			continue
		}
		if s.names[0] > string(w.walk.rest()) {
			break
		}
		// The walk has returned this wanted entry, which saved a lookup.
		w.saved += stepsPerLookup
	}
	w.looksUp = w.looksUp || w.saved <= 0 || len(s.names) == 0
	return w.looksUp
}

// lookUp returns the pending entry with the next name of the search.
func (w *pendingWalk) lookUp() (name string, entry journal.Pending, err error) {
	s := w.search
	if len(s.names) == 0 {
		return "", entry, nil
	}
	name, s.names = s.names[0], s.names[1:]
	if reference, _, _ := strings.Cut(name, "\x00"); w.walk.names.EndsBefore(reference) {
		s.names = nil
		return "", entry, nil
	}
	entry, err = w.v.placedEntry(name)
	return name, entry, err
}

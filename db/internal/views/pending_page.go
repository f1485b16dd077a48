package views

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

const (
	// pageNames is the most names that a backward read takes from a range. A range with more is
	// halved, unless they all belong to one log entry.
	pageNames = 32
	// entriesPerPageLookup limits the lookups of a page whose conditions few rows meet. After
	// namesFirst lookups, plus one for every so many log entries, the page scans the rest instead.
	entriesPerPageLookup = 64
)

// placedName is a record of the index of pending entries.
type placedName struct {
	index juno.Index
	name  string
}

// pendingPage reads pending entries in log order, or in its reverse, for a query that wants only a
// page of them, such as the newest twenty. It reads their names from the index of placed entries,
// and looks each one up, until its caller has enough. Pending entries of the same log entry come in
// the order of their names, as from a scan. After too many lookups, the rest comes from a scan, in
// order of name. It must be closed.
type pendingPage struct {
	v      *View
	scan   books.PendingScan
	cursor *indexCursor
	unread span         // the log entries whose rows have not been returned yet
	last   juno.Index   // the log entry of the last row
	left   int          // how many more lookups are allowed
	rest   *pendingWalk // the scan of the rest, once left is used up

	// The index can be read forward only, so a backward read halves a range until its last part is
	// short.
	ranges []span       // the ranges that are still to be read, ascending
	ready  []placedName // the names after those ranges, in the order in which they are returned
}

func (v *View) newPendingPage(scan *books.PendingScan) *pendingPage {
	all := v.placedIn(scan)
	return &pendingPage{
		v: v, scan: *scan, cursor: v.placedCursor(scan, all), unread: all, ranges: []span{all},
		left: namesFirst + int(v.newest()/entriesPerPageLookup),
	}
}

func (p *pendingPage) close() {
	p.cursor.close()
	if p.rest != nil {
		p.rest.close()
	}
}

// next returns the next pending entry and its name, which is empty at the end.
func (p *pendingPage) next() (name string, entry journal.Pending, _ error) {
	if p.rest != nil {
		return p.nextOfRest()
	}
	n, err := p.nextName()
	// The page ends only between log entries, so that it has all rows of its last one.
	if err != nil || n.name == "" || n.index != p.last && p.scan.Page.Enough() {
		p.ranges, p.ready = nil, nil
		p.cursor.restart(span{})
		return "", entry, err
	}
	p.left--
	// If the lookups have cost too much, scan the rest instead, from the start of a log entry.
	if p.left < 0 && n.index != p.last {
		p.rest = p.v.walkPending(&p.scan)
		return p.nextOfRest()
	}
	p.last = n.index
	if p.scan.Page.Descending {
		p.unread.to = n.index
	} else {
		p.unread.from = n.index + 1
	}
	entry, err = p.v.placedEntry(n.name)
	return n.name, entry, err
}

// nextOfRest returns the next pending entry of the scan that the page has not returned yet. These
// come in the order of their names.
func (p *pendingPage) nextOfRest() (name string, entry journal.Pending, _ error) {
	for {
		name, entry, err := p.rest.next()
		err = cmp.Or(err, p.v.ctx.Err())
		if name == "" || err != nil || p.unread.from <= entry.Index && entry.Index < p.unread.to {
			return name, entry, err
		}
	}
}

// nextName returns the next record of the index in the page's direction. Its name is empty at the
// end.
func (p *pendingPage) nextName() (n placedName, _ error) {
	if !p.scan.Page.Descending {
		more, err := p.cursor.next()
		if more {
			n = placedName{p.cursor.index, string(p.cursor.name)}
		}
		return n, err
	}
	for len(p.ready) == 0 {
		if len(p.ranges) == 0 {
			return n, nil
		}
		if err := p.readLast(); err != nil {
			return n, err
		}
	}
	n, p.ready = p.ready[0], p.ready[1:]
	return n, nil
}

// readLast reads the names of the last range into p.ready, or replaces the range by its halves if
// it has too many.
func (p *pendingPage) readLast() error {
	in := p.ranges[len(p.ranges)-1]
	p.ranges = p.ranges[:len(p.ranges)-1]
	c := p.cursor
	c.restart(in)
	for {
		more, err := c.next()
		switch {
		case !more:
			slices.SortStableFunc(p.ready, func(a, b placedName) int {
				return cmp.Compare(b.index, a.index)
			})
			return err
		// The names of a single log entry cannot be split, so all are taken.
		case len(p.ready) < pageNames || c.index == p.ready[0].index:
			p.ready = append(p.ready, placedName{c.index, string(c.name)})
		default:
			first := p.ready[0].index
			middle := first + (in.to-first)/2
			p.ranges, p.ready = append(p.ranges, span{first, middle}, span{middle, in.to}), nil
			return nil
		}
	}
}

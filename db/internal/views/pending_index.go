package views

import (
	"bytes"
	"cmp"
	"hash/maphash"
	"slices"
	"strings"
	"sync"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// The state has pending entries in the order of their references. Once a query asks for those of an
// account, the ledger keeps an index in memory, and adds each entry that is placed. So it costs
// writes no record, and does not depend on the retention of the log. A second index leaves out the
// entries that have ended, of which there may be too many for the first.

// pendingIndexBytesMax bounds the memory of each index.
const pendingIndexBytesMax = 32 << 20

// pendingIndexes are those of a ledger.
type pendingIndexes struct {
	mu        sync.Mutex // guards what follows, and the indexes
	changed   juno.Index // the last executed entry that wrote a pending entry
	all, open *pendingIndex
}

// pendingIndex has at least the keys of the pending entries with a posting to each account.
type pendingIndex struct {
	// from is the first view that can fill it, and then the view that did.
	from            juno.Index
	filling, filled bool
	overflowed      bool
	keys            []byte            // without journal.PendingPrefix
	links           []pendingLink     // one for each posting
	newest          map[uint32]uint32 // the place in links plus one, by the hash of an account
}

type pendingLink struct{ start, end, previous uint32 }

var accountSeed = maphash.MakeSeed()

func accountHash(name string) uint32 { return uint32(maphash.String(accountSeed, name)) }

func (x *pendingIndex) add(key []byte, p *journal.Pending) {
	const itemBytes = 16
	if x == nil || x.overflowed {
		return
	}
	start := uint32(len(x.keys))
	x.keys = append(x.keys, key...)
	for i := range p.Postings {
		hash := accountHash(p.Postings[i].Account)
		x.links = append(x.links, pendingLink{start, uint32(len(x.keys)), x.newest[hash]})
		x.newest[hash] = uint32(len(x.links))
	}
	if len(x.keys)+itemBytes*(len(x.links)+len(x.newest)) > pendingIndexBytesMax {
		*x = pendingIndex{filled: x.filled, overflowed: true}
	}
}

// note is told of an element that an entry has written.
func (s *pendingIndexes) note(key, value []byte, index juno.Index) error {
	key, ok := bytes.CutPrefix(key, []byte(journal.PendingPrefix))
	if !ok {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.changed = index
	if s.all == nil && s.open == nil {
		return nil
	}
	p, err := journal.ParsePending(value)
	if p.Index == index {
		s.all.add(key, &p)
		s.open.add(key, &p)
	}
	return err
}

// choose returns the index for a view, and whether that view is to fill it.
func (s *pendingIndexes) choose(at juno.Index, open bool) (_ *pendingIndex, onlyOpen, fill bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	place := &s.all
	if open && (s.open == nil || at >= s.open.from) {
		place = &s.open
	}
	// One that has grown too large may fit again without the entries that have ended.
	if x := *place; x == nil || x.overflowed && x.filled {
		*place = &pendingIndex{from: s.changed, newest: map[uint32]uint32{}}
	}
	x := *place
	if fill = !x.filling && !x.overflowed && at >= x.from; fill {
		x.filling, x.from = true, at
	}
	return x, place == &s.open, fill
}

// fillIndex adds the pending entries of the view.
func (v *View) fillIndex(x *pendingIndex, onlyOpen bool) error {
	s, w := &v.l.holds, v.walkKeys([]byte(journal.PendingPrefix), books.Keys{}, v.at)
	defer w.Close()
	for {
		var p journal.Pending
		more, err := w.advance()
		if more {
			p, err = v.parsePending(w)
		}
		err = cmp.Or(err, v.ctx.Err())
		s.mu.Lock()
		switch {
		case err != nil:
			x.filling = false // a later view tries again
		case !more:
			x.filled = !x.overflowed
		case p.Ended == 0 || !onlyOpen:
			x.add(w.rest(), &p)
		}
		more = more && !x.overflowed
		s.mu.Unlock()
		if !more || err != nil {
			return err
		}
	}
}

// uncommittedHolds are the keys that a transaction has written, and the ledger before it.
type uncommittedHolds struct {
	before *Ledger
	at     juno.Index
	keys   []string
}

// pendingKeys returns at least the keys of the entries that a scan wants. If ok is false, all
// entries are to be read.
func (v *View) pendingKeys(scan *books.PendingScan) (keys []string, ok bool, _ error) {
	if own := v.l.ownHolds; own != nil {
		before := own.before.NewView(v.ctx, min(v.at, own.at))
		defer before.Close()
		keys, ok, err := before.pendingKeys(scan)
		return append(keys, own.keys...), ok, err
	}
	s := &v.l.holds
	x, onlyOpen, fill := s.choose(v.at, scan.Open)
	if fill {
		if err := v.fillIndex(x, onlyOpen); err != nil {
			return nil, false, err
		}
	}
	s.mu.Lock()
	ok = x.filled && !x.overflowed && (!onlyOpen || v.at >= x.from)
	text, links, next := x.keys, x.links, x.newest[accountHash(scan.Account)] // they only grow
	s.mu.Unlock()
	const keysMax = 1 << 14 // which need no budget
	for ; ok && next != 0; next = links[next-1].previous {
		keys = append(keys, string(text[links[next-1].start:links[next-1].end]))
		ok = len(keys) < keysMax
	}
	return keys, ok, nil
}

// pendingSteps returns the function that advances a walk to the next entry of a scan.
func (v *View) pendingSteps(w *keyWalk, scan *books.PendingScan) (func() (bool, error), error) {
	if scan.Account == "" || v.fromLog || scan.From != "" && scan.Keys == books.Only(scan.From) {
		return w.advance, nil
	}
	keys, ok, err := v.pendingKeys(scan)
	if !ok {
		return w.advance, err
	}
	slices.Sort(keys)
	return func() (bool, error) {
		// An entry that the view lacks leads to a later one.
		for len(keys) > 0 && (keys[0] < scan.From || keys[0] <= string(w.rest())) {
			keys = keys[1:]
		}
		if len(keys) == 0 {
			return false, nil
		}
		reference, _, _ := strings.Cut(keys[0], "\x00")
		if reference > string(w.rest()) {
			w.skipTo(reference)
		}
		return w.advance()
	}, nil
}

package db

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"math"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/internal/history"
	"juno/db/state"
)

// indirectSpaces are the first bytes of keys that are read only through other records, or through
// the history of balances.
var indirectSpaces = []byte{
	spaceSpill, spaceChunk, history.SpaceLinks, history.SpacePages, history.SpaceUnsealed,
}

// changes iterates over all changes in a store but those of balances, by key and then newest first.
// It reads spilled changes as readers do, so the result does not depend on where they lie.
type changes struct {
	s  *store
	it *iterator

	key []byte // nil before the first change and after the last
	change
	err error

	later  spills     // those after the current record, which come before its own
	record change     // the current one; its value is nil once it is returned
	newer  juno.Index // version of the record before
}

func (s *store) newChanges(prefix []byte) *changes {
	c := &changes{s: s}
	c.later.s = s
	all := badger.IteratorOptions{AllVersions: true, Prefix: prefix}
	if c.it, c.err = s.iterate(math.MaxUint64, all); c.err == nil {
		c.it.Rewind()
	}
	return c
}

func (c *changes) close() {
	c.later.close()
	if c.it != nil {
		c.it.Close()
	}
}

// next goes to the next change, and reports whether there is one.
func (c *changes) next() bool {
	for c.record.value == nil {
		if c.err != nil || !c.it.Valid() {
			c.key = nil
			return false
		}
		if space := c.it.Item().Key()[0]; bytes.IndexByte(indirectSpaces, space) >= 0 {
			c.it.Seek([]byte{space + 1})
			continue
		}
		c.err = c.load(c.it.Item())
		c.it.Next()
	}
	spilled, err := c.later.next()
	if c.change, c.err = spilled, cmp.Or(c.err, err); spilled.value != nil {
		return true
	}
	c.later.close()
	c.change, c.record = c.record, change{}
	return true
}

func (c *changes) load(item *badger.Item) error {
	value, err := c.s.value(item, []byte{})
	if err != nil || item.Version() == 0 || item.IsDeletedOrExpired() || item.ExpiresAt() != 0 ||
		item.DiscardEarlierVersions() {
		return c.s.damaged(fmt.Errorf("record %.80q is unreadable, deleted or expires",
			item.Key()))
	}
	if !bytes.Equal(item.Key(), c.key) {
		c.key, c.newer = item.KeyCopy(nil), math.MaxUint64
		// A point read goes through the tables' filters and indexes, which an iterator does not.
		if _, at, err := c.s.get(c.key, item.Version()); err != nil || at != item.Version() {
			return cmp.Or(err, c.s.damaged(fmt.Errorf("record %.80q is hidden", c.key)))
		}
	}
	c.record = change{indexOf(item.Version()), value}
	if c.record.index >= c.newer { // written twice, around a crash
		c.record.value = nil
		return nil
	}
	if tagsSpill(c.key, value) {
		c.record.value = value[1:]
		c.later.seek(c.key, c.record.index, c.newer-1)
	}
	c.newer = c.record.index
	return nil
}

// followsLog reports whether the records of a key are a function of the log. Open checks the
// identity and the reach, and completes the indexes; comparison.points checks the sync points.
func followsLog(key []byte) bool {
	if bytes.IndexByte(pointSpaces, key[0]) >= 0 {
		return false
	}
	return len(key) > 1 || key[0] != spaceIdentity && key[0] != spaceReach && key[0] != spaceIndexed
}

// records compares all changes of a stored ledger with those of the replay. If the two begin with
// different states, it compares the elements at the later one, and the changes after it.
func (c *comparison) records(l replayer) error {
	cut, apart := max(l.Base(), c.replay.Base()), l.Base() != c.replay.Base()
	if apart {
		c.from = max(c.from, min(blockStart(blockOf(cut)+1), c.to+1))
		if err := c.elements(l.Store(), cut); err != nil {
			return err
		}
	} else if err := c.identity(l.Store()); err != nil {
		return err
	}
	next := func(all *changes) {
		for all.next() && (!followsLog(all.key) || apart && c.precedes(all, cut)) {
			continue
		}
	}
	want, got := c.replay.Store().newChanges(nil), l.Store().newChanges(nil)
	defer want.close()
	defer got.close()
	for ; ; c.items++ {
		next(want)
		next(got)
		if err := cmp.Or(want.err, got.err); err != nil || want.key == nil && got.key == nil {
			return err
		}
		if c.items%entriesPerLook == 0 && c.ctx.Err() != nil {
			return c.ctx.Err()
		}
		order := cmp.Or(bytes.Compare(want.key, got.key), cmp.Compare(got.index, want.index))
		switch {
		case got.key == nil || want.key != nil && order < 0:
			return differs(want.key, want.index, want.value, nil)
		case want.key == nil || order > 0:
			return differs(got.key, got.index, nil, got.value)
		case bytes.Equal(want.value, got.value):
		case want.key[0] == spaceResult && reworded(want.value, got.value):
			c.reworded++
		default:
			return differs(want.key, want.index, want.value, got.value)
		}
	}
}

// reworded reports whether two stored results are the same refusal, except for its message. No hash
// covers that, and releases word it differently.
func reworded(want, got []byte) bool {
	a, b := juno.NewDecoder(want), juno.NewDecoder(got)
	replayed, stored := readResult(a), readResult(b)
	stored.Message = replayed.Message
	return b.Done() == nil && replayed.Status != juno.StatusOK && stored == replayed
}

// sessions compares the session elements of a stored ledger, which are in memory.
func (c *comparison) sessions(l replayer) error {
	for key, want := range c.replay.Sessions() {
		if got, _ := l.State().Get([]byte(key)); !bytes.Equal(got, want) {
			return differs([]byte(key), c.to, want, got)
		}
	}
	return nil
}

// identity compares the position that a store begins with, at the same index as the replay.
func (c *comparison) identity(s *store) error {
	want, errWant := c.replay.Store().identity()
	got, err := s.identity()
	if err = cmp.Or(errWant, err); err != nil || got.base == want.base {
		return err
	}
	return differs(keyIdentity, 0, appendIdentity(nil, want), appendIdentity(nil, got))
}

// precedes reports whether a change belongs to the history up to the entry cut, or to the times or
// indexes of that entry's block. The key decides too: an old version under the key of a later
// entry would be read for that entry.
func (c *comparison) precedes(all *changes, cut juno.Index) bool {
	key := all.key
	number := func(at int) uint64 {
		if at < 1 || at+8 > len(key) {
			return math.MaxUint64
		}
		return binary.BigEndian.Uint64(key[at:])
	}
	switch key[0] {
	case spaceTime, spaceDate, spaceShift:
		return number(1) <= blockOf(cut)
	case spaceTag:
		return number(len(key)-8) <= blockOf(cut)
	case spaceResult:
		return number(1) <= uint64(cut)
	}
	return all.index <= cut
}

// elements compares the elements right after an entry, except session elements and balances.
func (c *comparison) elements(s *store, at juno.Index) error {
	for _, pair := range [][2]*store{{c.replay.Store(), s}, {s, c.replay.Store()}} {
		for _, kind := range state.AllKinds() {
			if kind.Session() || kind == state.KindBalance {
				continue
			}
			var wrong error
			err := pair[0].scan([]byte{byte(kind)}, at, func(key, value []byte, _ juno.Index) bool {
				other, _, err := pair[1].element(key, at)
				if wrong = cmp.Or(err, c.ctx.Err()); wrong == nil && !bytes.Equal(value, other) {
					if pair[0] == s {
						value, other = other, value
					}
					wrong = differs(key, at, value, other)
				}
				return wrong == nil
			})
			if err = cmp.Or(err, wrong); err != nil {
				return err
			}
		}
	}
	return nil
}

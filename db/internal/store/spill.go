package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math"

	badger "github.com/dgraph-io/badger/v4"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// Badger builds a table in memory, and a compaction never splits the versions of a key between
// tables. An element that is overwritten often would make that table too large. Its changes are
// therefore spilled: each change gets a key of its own,
//
//	H | length of the element's key (uvarint) | that key | index, inverted (8)
//
// Before the first spilled change, one change is written under the element's key with spillTag in
// front of its value. Such a tagged record means that later changes, up to the next record under
// the element's key, may be spilled.
//
// Which changes are spilled is not a function of the log. That is safe after a crash, because every
// record of either kind is a true change. A record that the crash has left under the element's key
// is written again with the same tag, so it does not matter which of the two copies badger shows.
const (
	// spillTag marks a tagged record. No value of an element that can be spilled begins with this
	// byte.
	spillTag = 0xff
	// SpillBytes is how many bytes of an element's history one process writes under the element's
	// key before it spills the changes.
	SpillBytes = 32 << 10
	// spillUnitBytes is the unit in which those bytes are counted. It is also about the size of a
	// version without its value.
	spillUnitBytes = 32
	// spillCounters is the number of counters, which all elements share by the hash of their keys.
	// A collision only makes an element spill early.
	spillCounters = 1 << 20
)

// spillable reports whether the changes of the element with a key may be spilled. Commands can
// overwrite such an element any number of times.
func spillable(key []byte) bool {
	switch state.KindOf(key) {
	case state.KindAccount, state.KindGuard, state.KindModule, state.KindRow,
		// Badger has the next three kinds only in stores before the versions 9, 7 and 6.
		journal.BooksKind, journal.PendingKind, journal.ReferenceKind:
		return true
	}
	return false
}

// tagsSpill reports whether a record is tagged, which means that later changes of its key may be
// spilled.
func tagsSpill(key, value []byte) bool {
	return len(value) > 0 && value[0] == spillTag && spillable(key)
}

func appendSpillPrefix(b, key []byte) []byte { return juno.AppendBytes(append(b, spaceSpill), key) }

// AppendSpillKey appends the key of a spilled change.
func AppendSpillKey(b, key []byte, index juno.Index) []byte {
	return juno.AppendU64(appendSpillPrefix(b, key), ^uint64(index))
}

// spillPrefixes returns prefixes that cover exactly the spilled changes of the elements in sorted
// files. The key of such a change has the length of the element's key before its kind, so there is
// one prefix for each length and kind that badger has.
func (s *Store) spillPrefixes() (all [][]byte, err error) {
	w := s.NewRecordWalk([]byte{spaceSpill}, ^juno.Index(0)-1)
	defer w.Close()
	// The keys with the length 0 belong to the secondary indexes.
	more, err := w.Seek([]byte{spaceSpill, 1})
	for more && err == nil {
		_, n := binary.Uvarint(w.Key[1:])
		if n <= 0 || 1+n >= len(w.Key) || w.Key[1+n] >= spaceElementsEnd {
			return nil, s.Damaged(fmt.Errorf("spilled change %.80q", w.Key))
		}
		prefix := bytes.Clone(w.Key[:1+n+1])
		if _, filed := FileSetOf(prefix[1+n:]); filed {
			all = append(all, bytes.Clone(prefix))
		}
		prefix[1+n]++
		more, err = w.Seek(prefix)
	}
	return all, err
}

// Spiller decides where the changes of the elements in badger, other than balances, are written.
type Spiller struct {
	seed maphash.Seed
	// written counts the overwritten bytes by the hash of the key, in units of spillUnitBytes. It
	// is nil before the first overwrite.
	written []uint16
	// tagged tells whether the newest record of a key is tagged, for each spillable key that was
	// overwritten since BeginGroup. The store may not have these records yet.
	tagged map[string]bool
	// Replayed is the newest entry that an earlier process may have written. The ledger executes
	// the entries after its last sync point again, and so writes their changes a second time.
	Replayed juno.Index
}

// BeginGroup must be called before each group of changes that are written together. The records
// of all earlier changes must be in the store by then.
func (p *Spiller) BeginGroup() { clear(p.tagged) }

// Record returns the record for a write of the entry at index: a plain one, a tagged one, or a
// spilled change.
func (p *Spiller) Record(s *Store, w *state.Write, index juno.Index) (Record, error) {
	r := Record{w.Key, w.After, Version(index)}
	// The write that creates an element is always plain.
	if w.Before == nil || !spillable(w.Key) {
		return r, nil
	}
	// tag is true if this change should be spilled or tagged, and tagged is true if the newest
	// record under the element's key already has the tag.
	tag := p.count(w)
	tagged, known := p.tagged[string(w.Key)]
	// The store must be read if an earlier process may have written this change, or if the change
	// is to be spilled and p does not know yet whether the newest record is tagged.
	if index <= p.Replayed || tag && !known {
		value, at, err := s.Get(w.Key, r.Version)
		if err != nil {
			return r, err
		}
		// A crash has left this very record. Write it again in the same form.
		if at == r.Version {
			tag, tagged = tagsSpill(w.Key, value), false
		} else if !known {
			tagged = tagsSpill(w.Key, value)
		}
	}
	// A change is spilled only after a tagged record. Without one, it becomes that record.
	switch p.tagged[string(w.Key)] = tag; {
	case tag && tagged:
		r.Key = AppendSpillKey(nil, w.Key, index)
	case tag:
		r.Value = append([]byte{spillTag}, w.After...)
	}
	return r, nil
}

// count counts an overwrite, and reports whether the element's counter has reached SpillBytes. A
// counter never falls.
func (p *Spiller) count(w *state.Write) bool {
	if p.written == nil {
		p.seed, p.written = maphash.MakeSeed(), make([]uint16, spillCounters)
		p.tagged = make(map[string]bool)
	}
	n := &p.written[maphash.Bytes(p.seed, w.Key)%spillCounters]
	*n = uint16(min(int(*n)+1+len(w.After)/spillUnitBytes, math.MaxUint16))
	return *n >= SpillBytes/spillUnitBytes
}

// spills reads spilled changes, newest first. It must be closed.
type spills struct {
	s      *Store
	it     *iterator
	prefix []byte
	// after is the entry at or below which the reader ends.
	after   juno.Index
	refused error // the error that prevented the creation of the iterator
}

// seek positions the reader at the spilled changes that the entries (after, upto] made to an
// element.
func (p *spills) seek(key []byte, after, upto juno.Index) {
	if p.it == nil {
		all := badger.IteratorOptions{Prefix: []byte{spaceSpill}}
		if p.it, p.refused = p.s.iterate(math.MaxUint64, all); p.refused != nil {
			return
		}
	}
	p.prefix, p.after = appendSpillPrefix(p.prefix[:0], key), after
	p.it.Seek(AppendSpillKey(nil, key, upto))
}

// next returns the next older change. Its value is nil at the end.
func (p *spills) next() (c Change, err error) {
	if p.it == nil {
		return c, p.refused
	}
	if !p.it.Valid() || !bytes.HasPrefix(p.it.Item().Key(), p.prefix) {
		return c, p.it.err
	}
	item := p.it.Item()
	// The key must end with the inverted index of the record's own version, and no change is empty.
	if c.Index = IndexOf(item.Version()); !bytes.Equal(item.Key()[len(p.prefix):],
		juno.AppendU64(nil, ^uint64(c.Index))) || item.ValueSize() == 0 {
		return Change{}, p.s.Damaged(fmt.Errorf("spilled change %.80q", item.Key()))
	}
	if c.Index <= p.after {
		return Change{}, nil
	}
	if c.Value, err = p.s.value(item, nil); err != nil {
		return Change{}, fmt.Errorf("db: read %.40q of %s: %w", item.Key(), p.s.dir, err)
	}
	p.it.Next()
	return c, nil
}

// latest returns the newest change of an element up to the entry at, given the newest record under
// the element's own key.
func (p *spills) latest(key []byte, record Change, at juno.Index) (Change, error) {
	if !tagsSpill(key, record.Value) {
		return record, nil
	}
	p.seek(key, record.Index, at)
	c, err := p.next()
	// If no change was spilled after the tagged record, that record is the newest, without its tag.
	if c.Value == nil {
		c = Change{record.Index, record.Value[1:]}
	}
	return c, err
}

func (p *spills) close() {
	if p.it != nil {
		p.it.Close()
		p.it = nil
	}
}

// eachSpilled calls yield for the spilled changes of an element in [from, to), newest first. It
// reports false if yield has ended that by returning false.
func (s *Store) eachSpilled(
	key []byte, from, to juno.Index, yield func(Change) bool,
) (more bool, _ error) {
	later := spills{s: s}
	defer later.close()
	for later.seek(key, from-1, to-1); ; {
		c, err := later.next()
		if c.Value == nil {
			return true, err
		}
		if !yield(c) {
			return false, nil
		}
	}
}

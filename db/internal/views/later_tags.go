package views

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/maphash"
	"math/bits"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// The verb Tag changes the tags of an earlier entry. These are its later tags, called annotations
// in the state, which has the newest value of each key.

// isLaterTags reports whether a key belongs to the later tags of an entry.
func isLaterTags(key []byte) bool { return bytes.HasPrefix(key, []byte(journal.AnnotationsPrefix)) }

// retagged returns the tags of an entry, given those that it was written with and its later ones.
func retagged(written []journal.Tag, later []journal.Annotation) []journal.Tag {
	tags := make([]journal.Tag, len(later))
	for i := range later {
		tags[i] = later[i].Tag
	}
	return journal.MergeTags(written, tags)
}

// tagsOf returns the tags that an entry has at the view, given the tags that it was written with.
// It also returns who set each later tag.
func (v *View) tagsOf(
	reference, client string, written []journal.Tag,
) ([]journal.Tag, []books.Tagging, error) {
	if reference == "" || !v.l.features.annotations.Load() {
		return written, nil, nil
	}
	later, err := v.laterTagsOf(journal.Name{Reference: reference, Client: client})
	if later == nil {
		return written, nil, err
	}
	by := make([]books.Tagging, len(later))
	for i, a := range later {
		by[i] = books.Tagging{Key: a.Key, Actor: a.Signer, LogIndex: a.Index}
		if a.Index <= v.l.base {
			continue // its commit time is no longer stored
		}
		if by[i].Time, err = v.l.times.At(a.Index); err != nil {
			return nil, nil, err
		}
	}
	return retagged(written, later), by, nil
}

// laterTagsOf returns the later tags of an entry: from memory if the view has read all of them, and
// otherwise from the store.
func (v *View) laterTagsOf(name journal.Name) ([]journal.Annotation, error) {
	if v.hasLaterTags() {
		return v.later.of(name), nil
	}
	key := journal.AppendPairKey(nil, journal.AnnotationsPrefix, name.Reference, name.Client)
	later, _, err := store.Parsed(v.l.store, key, v.at, journal.ParseAnnotations)
	return later, err
}

// laterTags holds the later tags of all entries. Statements share it, so nothing modifies it once
// it is complete.
type laterTags struct {
	byEntry map[journal.Name][]journal.Annotation // nil until all are read
	// filter is a Bloom filter of the references in byEntry, with one bit for each.
	filter []uint64
	keys   map[string]bool // the keys of all later tags
	at     juno.Index      // the index at which they were read
	bytes  int64           // about their memory
}

// laterTagsUse is what a view knows of the later tags.
type laterTagsUse struct {
	laterTags
	atLeast juno.Index // at least so many entries have later tags, or memory was scarce
	held    budget.Buffer
}

// laterTagBytes is about what such a tag takes beyond its texts.
const laterTagBytes = 128

var laterSeed = maphash.MakeSeed()

// bit returns the word of the filter and the bit in it that stand for a reference.
func (t *laterTags) bit(reference string) (word *uint64, bit uint64) {
	hash := maphash.String(laterSeed, reference)
	at, _ := bits.Mul64(hash, uint64(len(t.filter)))
	return &t.filter[at], 1 << (hash % 64)
}

// of returns the later tags of an entry. Any goroutine may call it.
func (t *laterTags) of(name journal.Name) []journal.Annotation {
	if len(t.byEntry) == 0 {
		return nil
	}
	if word, bit := t.bit(name.Reference); *word&bit == 0 {
		return nil
	}
	return t.byEntry[name]
}

// set makes all the complete later tags, and builds the filter and the keys for them.
func (t *laterTags) set(all map[journal.Name][]journal.Annotation) {
	t.byEntry, t.filter, t.keys = all, make([]uint64, len(all)), map[string]bool{}
	for name, later := range all { // order: sets
		word, bit := t.bit(name.Reference)
		*word |= bit
		for i := range later {
			t.keys[later[i].Key] = true
		}
	}
}

// hasLaterTags reports whether v.later has the later tags of all entries. It takes them from an
// earlier statement if no Tag statement lies between the two indexes.
func (v *View) hasLaterTags() bool {
	t, shared := &v.later, v.l.shared
	if t.byEntry != nil {
		return true
	}
	known := shared.later.Load()
	if known == nil || !v.mayShare(v.at) ||
		known.at != v.at && juno.Index(shared.laterChanged.Load()) > min(known.at, v.at) {
		return false
	}
	// The view counts the memory too, because it keeps the tags even if the cache is emptied.
	t.held.Account = v.memory
	if !v.memory.Spare() || hold(&t.held, known.bytes) != nil {
		return false
	}
	t.laterTags = *known
	return true
}

// shareLaterTags offers the complete v.later to other statements.
func (v *View) shareLaterTags() {
	cache := &v.l.shared.later
	// A read of the past must not evict the present.
	if known := cache.Load(); v.mayShare(v.at) && (known == nil || known.at < v.at) {
		cache.Store(new(v.later.laterTags), v.later.bytes)
	}
}

// readLaterTags reads the later tags of all entries into v.later. Unless they have been read
// already, it reports false if more than limit entries have such tags, or if memory is scarce.
func (v *View) readLaterTags(limit juno.Index) (ok bool, _ error) {
	t := &v.later
	if !v.l.features.annotations.Load() || v.hasLaterTags() {
		return true, nil
	}
	if t.atLeast > limit {
		return false, nil
	}
	w := v.walkKeys([]byte(journal.AnnotationsPrefix), books.Keys{}, v.at)
	defer w.Close()
	all, size := map[journal.Name][]journal.Annotation{}, 0
	t.held.Account = v.memory
	for {
		more, err := w.advance()
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return false, err
		}
		if !more {
			t.set(all)
			t.at, t.bytes = v.at, int64(size)
			v.shareLaterTags()
			return true, nil
		}
		later, err := journal.ParseAnnotations(w.Value)
		if err != nil {
			return false, v.l.store.Damaged(fmt.Errorf("annotations %.80q: %w", w.Key, err))
		}
		reference, client, _ := strings.Cut(string(w.rest()), "\x00")
		all[journal.Name{Reference: reference, Client: client}] = later
		size += len(w.Key) + len(w.Value) + len(later)*laterTagBytes
		// When memory is scarce, atLeast is set above the view's index, so that only a call with a
		// limit above that index tries again.
		if !v.memory.Spare() || hold(&t.held, int64(size)) != nil {
			limit = v.at
		} else if juno.Index(len(all)) <= limit {
			continue
		}
		t.atLeast = limit + 1
		t.held.Release()
		return false, nil
	}
}

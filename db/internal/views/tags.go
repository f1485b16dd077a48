package views

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/command/journal"
)

// A Tag statement changes the tags of an earlier entry. The index of tags lists the log entry of
// the Tag statement itself, under laterMark and the key. A reader goes from there to the entry that
// was tagged.

// laterMark precedes the key of a Tag in the index. No name has it.
const laterMark = "\x01"

// tagPrefix returns the prefix of the index records of the tags that a lookup asks for. mark is
// empty for the tags that entries were posted with, and laterMark for Tag statements.
func (q *lookup) tagPrefix(mark string) []byte {
	switch {
	case q.TagKey == "":
		return append([]byte{store.SpaceTag}, mark...)
	case q.TagValue == "":
		return appendTagPrefix(nil, mark+q.TagKey)
	}
	return AppendTagValuePrefix(nil, mark+q.TagKey, q.TagValue)
}

// byTag returns a superset of the log entries whose journal entries have the lookup's tag or were
// posted with it, or errTooMany for more than about limit. Unless q.Tagged is set, it includes
// those that have had the tag at any time.
func (v *View) byTag(q *lookup, limit int) (spans, error) {
	found, err := v.tagged(q.tagPrefix(""), limit)
	if err != nil || !v.l.features.annotations.Load() {
		return found, err
	}
	names, err := v.taggedEarly()
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if found, err = v.addReferenced(found, name); err != nil {
			return nil, err
		}
	}
	// Each Tag costs four reads: the Tag, its reference, the tagged entry and its tags. The first
	// and the last are saved if all later tags are in memory.
	later, err := v.tagged(q.tagPrefix(laterMark), limit/2)
	if err != nil {
		return nil, err
	}
	count := later.count()
	if q.Tagged && count > PointCost {
		worth := juno.Index(count * laterTagsPerLookup)
		if ok, err := v.readLaterTags(worth); err != nil {
			return nil, err
		} else if ok && juno.Index(len(v.later.byEntry)) <= worth {
			return v.addRetagged(found, q)
		}
	}
	if count > uint64(limit/4) {
		return nil, errTooMany
	}
	held := spans{{v.firstEntry(1), v.at + 1}}
	return v.addTargets(found, later.normalize().intersect(held))
}

// laterTagsPerLookup is how many entries' later tags can be read in order for the cost of looking
// up one Tag statement and the tags that it has changed.
const laterTagsPerLookup = 16

// addRetagged adds to found the entries that have the lookup's tag in v.later.
func (v *View) addRetagged(found spans, q *lookup) (_ spans, err error) {
	wanted := func(a journal.Annotation) bool {
		return a.Value != "" && cmp.Or(q.TagKey, a.Key) == a.Key &&
			cmp.Or(q.TagValue, a.Value) == a.Value
	}
	for name, later := range v.later.byEntry { // order: a set
		if slices.ContainsFunc(later, wanted) {
			found, err = v.addReferenced(found, name)
		}
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// addTargets adds to found the entries that are tagged by the Tag statements in the log entries
// tags.
func (v *View) addTargets(found, tags spans) (spans, error) {
	entries := &spanScan{v: v, depth: depthOps, rest: tags}
	defer entries.close()
	for {
		e, err := entries.next()
		if err = cmp.Or(err, v.ctx.Err()); e == nil || err != nil {
			return found, err
		}
		for i := range e.statements {
			if st := &e.statements[i].Statement; st.Verb == journal.Annotate {
				if found, err = v.addReferenced(found, st.Target.Name(e.actor)); err != nil {
					return nil, err
				}
			}
		}
	}
}

func (v *View) addReferenced(found spans, name journal.Name) (spans, error) {
	ref, err := v.reference(name.Reference, name.Client)
	return found.add(ref.Entry()), err
}

// earlyTags lists the scheduled payments that were pending and had later tags before the log entry
// first, with which the log begins. Such a payment is posted in a retained entry although its Tag
// statement is lost, so the index does not lead to it. Any other entry is posted before its Tag,
// and so is lost too.
type earlyTags struct {
	first juno.Index
	names []journal.Name
}

// taggedEarly returns the earlyTags of the ledger, which it finds once.
func (v *View) taggedEarly() ([]journal.Name, error) {
	first := v.l.FirstEntry()
	if known := v.l.earlyTags.Load(); known != nil && known.first == first {
		return known.names, nil
	}
	if first == 1 {
		return nil, nil
	}
	early := &earlyTags{first: first}
	w := v.walkKeys([]byte(journal.AnnotationsPrefix), books.Keys{}, first-1)
	defer w.Close()
	for {
		more, err := w.advance()
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return nil, fmt.Errorf("db: read the tags before entry %d: %w", first, err)
		}
		if !more {
			v.l.earlyTags.Store(early)
			return early.names, nil
		}
		var name journal.Name
		name.Reference, name.Client, _ = strings.Cut(string(w.rest()), "\x00")
		p, _, err := v.pendingEntry(name, first-1)
		if err != nil {
			return nil, err
		}
		if p.Scheduled && p.State == journal.StatePending {
			early.names = append(early.names, name)
		}
	}
}

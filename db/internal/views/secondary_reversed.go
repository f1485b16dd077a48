package views

import (
	"bytes"
	"fmt"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/command/journal"
)

// The element of a journal entry's reference records which entry has reversed it. The secondary
// index in this file lists the entries that were ever reversed, so that a query looks up only their
// references. A record stays even if the refund is itself reversed. At worst the index therefore
// has too many entries, and it is valid for a view at any index.

// hasReference reports whether the element with a key is a journal.Reference. The ids of payments
// share the kind of references, but have other values.
func hasReference(key []byte) bool {
	return store.IsReference(key) && !bytes.HasPrefix(key, []byte(journal.IDPrefix))
}

// appendReversed appends the index record for a write of a reference by the log entry at, if that
// entry has reversed the reference's journal entry.
func appendReversed(all []store.Record, ref *journal.Reference, at juno.Index) []store.Record {
	if ref.ReversedBy != at {
		return all
	}
	key := juno.AppendU64(store.IndexPrefix(store.IndexReversed), uint64(ref.Entry()))
	return append(all, store.RecordAt(key, present, at))
}

// addReversed adds the records of appendReversed for all versions of all references.
func (b *builder) addReversed() error {
	l, w := b.v.l, b.v.l.store.NewWalk([]byte{journal.ReferenceKind}, b.v.at)
	defer w.Close()
	for {
		more, err := w.Next()
		// The ids sort after all references, so the first id ends the walk.
		if !more || err != nil || !hasReference(w.Key) {
			return err
		}
		// Go through the versions of the reference from the newest back to the one that created it,
		// or to the base.
		for value, at := w.Value, w.Changed; value != nil && at > l.base; {
			ref, err := journal.ParseReferenceHead(value)
			if err != nil {
				return l.store.Damaged(fmt.Errorf("reference %.80q: %w", w.Key, err))
			}
			b.records = appendReversed(b.records, &ref, at)
			if at <= ref.Index {
				break
			}
			if value, at, err = l.store.Element(w.Key, at-1); err != nil {
				return err
			}
		}
		if err := b.writeIfFull(); err != nil {
			return err
		}
	}
}

// reversedEntries returns a superset of the entries of a range in which a journal entry or the
// whole group is reversed. It gives up with errTooMany once it has read limit records.
func (v *View) reversedEntries(in span, limit int) (found spans, _ error) {
	if !v.hasSecondary() {
		targets, err := v.targetsOfReversals()
		return spans{in}.intersect(targets), err
	}
	c := v.newIndexCursor(store.IndexPrefix(store.IndexReversed), in)
	defer c.close()
	for range limit {
		if more, err := c.next(); !more {
			return found, err
		}
		found = found.add(c.index)
	}
	return nil, errTooMany
}

// byReverses returns the entries that may have reversed a journal entry of the command at
// q.Reverses. Every such reversal has changed one of that command's references.
func (v *View) byReverses(q *lookup) (found spans, _ error) {
	if q.Reverses > v.at {
		return nil, nil
	}
	// The names of the references are only in the command, which the log no longer has. errTooMany
	// makes the plan go on without this index.
	if q.Reverses < v.l.FirstEntry() {
		return nil, errTooMany
	}
	e, err := v.entryAt(depthOps, q.Reverses)
	if err != nil {
		return nil, err
	}
	names := []string{e.groupReference()}
	for i := range e.moves {
		names = append(names, e.storedName(&e.moves[i]))
	}
	for i := 0; i < len(names) && err == nil; i++ {
		if names[i] != "" {
			found, err = v.addChanges(found, journal.AppendReferenceKey(nil, names[i], e.actor))
		}
	}
	return found, err
}

// reversalsOf returns a superset of the entries that reverse, wholly or in part, any of the given
// entries that was ever wholly reversed. It returns errTooMany if a scan of column blocks finds
// the reversals faster, or if their targets may lie before the retained log.
func (v *View) reversalsOf(entries spans) (found spans, _ error) {
	// lookupsPerTarget counts the log entry, and the versions of its reference.
	const lookupsPerTarget = 4
	if !v.hasSecondary() || v.fromLog || v.l.FirstEntry() > 1 {
		return nil, errTooMany
	}
	reversed, err := v.reversedEntries(span{1, v.at + 1}, int(v.at/PointCost))
	if err != nil {
		return nil, err
	}
	targets := reversed.normalize().intersect(entries)
	if targets.count() > PointCost+uint64(v.at)/blockPointCost/lookupsPerTarget {
		return nil, errTooMany
	}
	for _, in := range targets {
		for index := in.from; index < in.to; index++ {
			more, err := v.byReverses(&lookup{EntryScan: books.EntryScan{Reverses: index}})
			if err != nil {
				return nil, err
			}
			found = append(found, more...)
		}
	}
	return found, nil
}

// addChanges adds to found the entries after the base that wrote an element.
func (v *View) addChanges(found spans, key []byte) (spans, error) {
	for at := v.at; at > v.l.base && v.ctx.Err() == nil; {
		value, changed, err := v.l.store.Element(key, at)
		if value == nil || changed <= v.l.base || err != nil {
			return found, err
		}
		found, at = found.add(changed), changed-1
	}
	return found, v.ctx.Err()
}

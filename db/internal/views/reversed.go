package views

import (
	"cmp"
	"slices"

	"juno"
	"juno/db/internal/columns"
	"juno/internal/command/effects"
	"juno/internal/command/journal"
)

// Few entries are reversed, and only a Reverse does it. So a view that is asked for many finds the
// reversals in the blocks, and looks up only the entries that they name. No reversal goes away,
// so the ledger keeps what was found, and later views go on from there.

// reversedEntries are the entries of the log of which any part was reversed. It does not change.
type reversedEntries struct {
	through juno.Index   // the last entry whose reversals it has
	indexes []juno.Index // ascending
}

// reversedMax bounds the entries that a ledger keeps so.
const reversedMax = 1 << 20

// reversalSearch is the state of a view concerning those.
type reversalSearch struct {
	// asked is for how many entries it was asked, and tried the greatest limit that was too low.
	asked, tried int
}

func (v *View) knownReversed() *reversedEntries {
	if v.l.reversed.Load() == nil {
		v.l.reversed.CompareAndSwap(nil, &reversedEntries{})
	}
	return v.l.reversed.Load()
}

// mayBeReversed is false only if no reversal up to the view names an entry or its group.
func (v *View) mayBeReversed(index juno.Index) (_ bool, err error) {
	known, s := v.knownReversed(), &v.reversals
	if known.through >= v.at {
		_, found := slices.BinarySearch(known.indexes, index)
		return found, nil
	}
	s.asked++
	if s.asked >= max(s.tried, int(v.at-known.through)/stretchEntries) {
		err = v.findReversed(known, 4*s.asked)
	}
	return true, err
}

// byReversed returns the entries that may be reversed, or errTooMany for more than limit.
func (v *View) byReversed(limit int) (found spans, err error) {
	if v.fromLog {
		return nil, errTooMany
	}
	if known := v.knownReversed(); known.through < v.at && limit > v.reversals.tried {
		err = v.findReversed(known, limit)
	}
	known := v.knownReversed()
	if known.through < v.at || len(known.indexes) > limit {
		return nil, cmp.Or(err, errTooMany)
	}
	for _, index := range known.indexes {
		found = found.add(index)
	}
	return found, nil
}

// findReversed extends what the ledger knows to the view, unless that takes more look-ups than
// limit.
func (v *View) findReversed(known *reversedEntries, limit int) error {
	v.reversals.tried = limit
	found, ok, err := v.reversedFrom(known.through+1, min(limit, reversedMax-len(known.indexes)))
	if ok {
		found = append(found, known.indexes...)
		slices.Sort(found)
		v.l.reversed.CompareAndSwap(known, &reversedEntries{v.at, slices.Compact(found)})
	}
	return err
}

// reversedFrom returns the entries that those from one on reverse, if it can tell within limit.
func (v *View) reversedFrom(from juno.Index, limit int) (found []juno.Index, ok bool, _ error) {
	names, ok, err := v.reversedNames(from, limit)
	for _, name := range names {
		ref, err := v.reference(name.Reference, name.Client)
		if err != nil {
			return nil, false, err
		}
		found = append(found, ref.Index, ref.Entry())
	}
	return found, ok, err
}

// reversedNames returns what the entries from one on reverse, if that is no more than limit.
func (v *View) reversedNames(from juno.Index, limit int) (names []journal.Name, ok bool, _ error) {
	const nameBytes = 128
	scan, err := v.columns(nil, columns.Journal, v.firstEntry(from), v.at+1, 0)
	if scan == nil {
		return nil, false, err
	}
	defer scan.Close()
	reader, actors, held := scan.NewReader(), scan.Dictionary(columns.Actor), v.buffer()
	defer reader.Close()
	defer held.Release()
	for block := range scan.Blocks() {
		b, err := reader.Read(block, 1<<columns.Reverses|1<<columns.Actor|1<<columns.Mark|
			1<<columns.LogIndex|1<<columns.Entry)
		if err != nil {
			return nil, false, err
		}
		for row := range b.Rows {
			if markOf(b.Texts[columns.Mark].At(row)).Has(effects.ReversesOther) {
				e, err := v.entryAt(depthOps, juno.Index(b.Ints[columns.LogIndex][row]))
				if err != nil {
					return nil, false, err
				}
				names = append(names, e.statements[b.Ints[columns.Entry][row]].Reversed(e.actor))
			} else if name := b.Texts[columns.Reverses].At(row); len(name) > 0 {
				client := actors.Text(b.Codes[columns.Actor][row])
				names = append(names, journal.Name{Reference: string(name), Client: client})
			}
		}
		if len(names) > limit || hold(&held, nameBytes*int64(len(names))) != nil {
			return nil, false, nil
		}
	}
	return names, true, nil
}

// byReverses returns the entries that may reverse those of one command: each has changed their
// references.
func (v *View) byReverses(q *lookup) (found spans, _ error) {
	if q.Reverses > v.at {
		return nil, nil
	}
	if q.Reverses < v.l.FirstEntry() { // only the command has the references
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

// addChanges adds the retained entries that wrote an element.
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

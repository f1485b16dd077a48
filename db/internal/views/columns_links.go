package views

import (
	"cmp"
	"slices"
	"sync"

	"juno"
	"juno/db/effects"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// The link columns (columns.Links) give the log index of the entry that a row reverses, and of the
// entry that reversed the row. A block has only the reference of the entry that a row reverses, and
// it may have been built before a reversal of the row. So a scan adds these columns from the state
// when it reads a block. Few rows need a lookup: for ReversesIndex the block itself shows which,
// and for ReversedBy the index of reversed entries does.

// linkScan is a scan of Journal with columns.Links.
type linkScan struct {
	columns.Scan
	v *View
}

// NewReader implements columns.Scan.
func (s linkScan) NewReader() columns.Reader {
	return &linkReader{Reader: s.Scan.NewReader(), scan: s, held: s.v.buffer()}
}

// linkReader runs concurrently with other readers of its view, so it may use only the
// view's caches that are safe for concurrent use.
type linkReader struct {
	columns.Reader
	scan linkScan
	held budget.Buffer

	batch columns.Batch
	// reverses and reversedBy are the two link columns of the block that was read last. linked is
	// the number of that block plus 1, or 0 for none. known says which of the two have been
	// computed.
	linked               int
	known                columns.Set
	reverses, reversedBy []int64

	log    rangeScan
	logged *decoded           // the last entry that was read, or nil
	group  *journal.Reference // the reference of that entry's group, cached for View.fillReversed
}

// Read implements columns.Reader.
func (r *linkReader) Read(block int, set columns.Set) (*columns.Batch, error) {
	if set&columns.Links == 0 {
		return r.Reader.Read(block, set)
	}
	if r.linked != block+1 {
		r.linked, r.known = block+1, 0
	}
	// missing has the link columns that must be computed. stored has the columns to read from the
	// block, including those from which the links are computed.
	missing, stored := set&columns.Links&^r.known, set&^columns.Links
	if missing.Has(columns.ReversesIndex) {
		stored |= entryKey | 1<<columns.Actor | 1<<columns.Reverses | 1<<columns.Mark
	}
	var reversed spans
	var err error
	if missing.Has(columns.ReversedBy) {
		s := r.scan.Summary(block)
		in := span{juno.Index(s.Min[columns.LogIndex]), juno.Index(s.Max[columns.LogIndex]) + 1}
		reversed, err = r.scan.v.reversedEntries(in, anyNumber)
	}
	if len(reversed) > 0 {
		stored |= entryKey | 1<<columns.Actor | 1<<columns.Reference
	}
	b, errRead := r.Reader.Read(block, stored)
	if err = cmp.Or(err, errRead); err == nil && missing.Has(columns.ReversesIndex) {
		err = r.linkReversals(b)
	}
	if err == nil && missing.Has(columns.ReversedBy) {
		err = r.linkReversed(b, reversed)
	}
	if err != nil {
		return nil, err
	}
	r.known, r.batch = r.known|missing, *b
	r.batch.Ints[columns.ReversesIndex], r.batch.Ints[columns.ReversedBy] = r.reverses, r.reversedBy
	return &r.batch, r.held.Grow(int64(8 * (cap(r.reverses) + cap(r.reversedBy))))
}

func zeros(memory []int64, n int) []int64 { return append(memory[:0], make([]int64, n)...) }

// linkReversals computes r.reverses.
func (r *linkReader) linkReversals(b *columns.Batch) error {
	r.reverses = zeros(r.reverses, b.Rows)
	for row := range b.Rows {
		// With this mark, the original need not be stored under the row's reference and actor, as
		// when it belongs to another client. Only the statement in the log names it.
		if markOf(b.Texts[columns.Mark].At(row)).Has(effects.ReversesOther) {
			entry, err := r.readLog(b, row)
			if err != nil {
				return err
			}
			r.reverses[row] = int64(entry.Reverses)
		} else if len(b.Texts[columns.Reverses].At(row)) > 0 {
			reversed, err := r.reference(b, columns.Reverses, row)
			if err != nil {
				return err
			}
			r.reverses[row] = int64(reversed.Entry())
		}
	}
	return nil
}

// linkReversed computes r.reversedBy, given the entries that may be reversed.
func (r *linkReader) linkReversed(b *columns.Batch, reversed spans) error {
	r.reversedBy = zeros(r.reversedBy, b.Rows)
	indexes := b.Ints[columns.LogIndex]
	for _, in := range reversed {
		row, _ := slices.BinarySearch(indexes, int64(in.from))
		for ; row < b.Rows && indexes[row] < int64(in.to); row++ {
			own, err := r.reference(b, columns.Reference, row)
			// The state has no postings under an empty reference. Such an entry is stored under its
			// payment id or its journal.CaptureName, or is reversed with its group, and only the
			// log tells which.
			if len(own.Postings) == 0 && err == nil {
				var entry books.Entry
				entry, err = r.readLog(b, row)
				own.ReversedBy = entry.ReversedBy
			}
			if err != nil {
				return err
			}
			r.reversedBy[row] = int64(own.ReversedBy)
		}
	}
	return nil
}

// reference looks up, in the state, the reference in column c of a row, as used by the row's actor.
func (r *linkReader) reference(
	b *columns.Batch, c columns.Column, row int,
) (journal.Reference, error) {
	if err := r.scan.v.ctx.Err(); err != nil {
		return journal.Reference{}, err
	}
	actor := r.scan.Dictionary(columns.Actor).Text(b.Codes[columns.Actor][row])
	return r.scan.v.reference(string(b.Texts[c].At(row)), actor)
}

// readLog returns the links of a row for which only the log has the necessary names.
func (r *linkReader) readLog(b *columns.Batch, row int) (links books.Entry, err error) {
	v, index := r.scan.v, juno.Index(b.Ints[columns.LogIndex][row])
	if r.log.decoder == nil {
		r.log = rangeScan{ctx: v.ctx, decoder: v.newDecoder(depthOps), held: v.buffer()}
	}
	if r.logged == nil || r.logged.Index != index {
		r.log.From, r.log.To, r.log.size, r.group = index, index+1, 1, nil
		r.logged, err = r.log.next()
	}
	if e := r.logged; e != nil {
		i, found := slices.BinarySearchFunc(e.moves, int(b.Ints[columns.Entry][row]),
			func(m effects.Entry, place int) int { return cmp.Compare(m.Place, place) })
		if found {
			errReverses := v.fillReverses(&links, &e.moves[i], e)
			err = v.fillReversed(&links, &e.moves[i], &r.group, e)
			return links, cmp.Or(errReverses, err)
		}
	}
	return links, cmp.Or[error](err, &columns.Mismatch{File: "state", From: index, To: index + 1})
}

// Close implements columns.Reader.
func (r *linkReader) Close() {
	r.Reader.Close()
	r.log.close()
	r.held.Release()
}

// reversalTargets holds the log entries that the retained reversals up to a view name. No other
// retained entry is reversed. A view without the index of reversed entries uses it instead.
type reversalTargets struct {
	once  sync.Once
	found spans
	err   error
	held  budget.Buffer
}

// targetsOfReversals returns a superset of the log entries that retained reversals name, even if
// those entries are not retained. It reads all blocks, at most once per view. Any goroutine may
// call it.
func (v *View) targetsOfReversals() (spans, error) {
	t := &v.targets
	t.once.Do(func() {
		t.held = v.buffer()
		t.found, t.err = v.readTargets(&t.held)
	})
	return t.found, t.err
}

// readTargets computes targetsOfReversals. Without blocks or memory it returns every entry.
func (v *View) readTargets(held *budget.Buffer) (found spans, _ error) {
	const spanBytes = 16
	every := spans{{1, v.at + 1}}
	if v.l.columns == nil || v.fromLog {
		return every, nil
	}
	first := min(v.l.FirstEntry(), v.at+1)
	scan, err := v.l.columns.Scan(v.ctx, columns.Journal, first, v.at+1, 2*columns.BlockEntriesMax)
	if scan == nil {
		return every, err
	}
	defer scan.Close()
	reader := linkScan{scan, v}.NewReader()
	defer reader.Close()
	for block := range scan.Blocks() {
		b, err := reader.Read(block, 1<<columns.ReversesIndex)
		if err != nil {
			return nil, err
		}
		for _, index := range b.Ints[columns.ReversesIndex] {
			if index != 0 {
				found = found.add(juno.Index(index))
			}
		}
		if hold(held, spanBytes*int64(cap(found))) != nil {
			return every, nil
		}
	}
	return found.normalize(), nil
}

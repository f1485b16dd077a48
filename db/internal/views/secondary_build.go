package views

import (
	"bytes"
	"cmp"
	"container/heap"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// builtRecords is the number of records at which the builder writes them to the store.
const builtRecords = 16 << 10

// ErrNotBuilt wraps an error in reading the log. The store is as usable after it as before, without
// the indexes.
var ErrNotBuilt = errors.New("the secondary indexes were not built")

// builder writes the secondary indexes of a store that lacks them. It writes exactly the records
// that the store's writer would have written, with the same versions. So a build can be repeated
// after a crash, or after an earlier release has written to the store.
type builder struct {
	// v is the view at the sync point up to which the indexes are built.
	v        *View
	progress juno.Progress // may be nil
	// records are the records that are not written yet.
	records []store.Record
	open    *openWriter
	// ends has the pending entries that are open at the entry that addOpen has reached, and that
	// have ended by the sync point.
	ends endQueue
	// read and swept count the entries after the base that addCommands and addOpen have passed.
	// They serve only to report progress.
	read, swept juno.Index
}

// BuildSecondary writes the secondary indexes up to the sync point at. It builds the indexes of
// commands from the entry first on, which the log must have. It does not sync the store. It calls
// progress, which may be nil, often.
func (l *Ledger) BuildSecondary(first, at juno.Index, progress juno.Progress) error {
	b := &builder{
		v: l.NewView(context.Background(), at), progress: progress, open: newOpenWriter(l.store),
	}
	defer b.v.Close()
	// addOpen reads the records of addPlaced from the store, so they must be written in between.
	for _, step := range []func() error{
		func() error { return b.addCommands(first) }, b.addCreated, b.addReversed, b.addPlaced,
		b.write, b.addOpen, b.write,
	} {
		if err := step(); err != nil {
			return err
		}
	}
	b.read, b.swept = at-l.base, at-l.base
	b.report()
	return nil
}

// report reports the progress, to which addCommands and addOpen each contribute half. The other
// steps cannot tell how much work they have left.
func (b *builder) report() {
	if total := b.v.at - b.v.l.base; b.progress != nil && total > 0 {
		b.progress(int((b.read+b.swept)/2), int(total))
	}
}

// write writes the collected records to the store, in key order.
func (b *builder) write() error {
	slices.SortFunc(b.records, func(x, y store.Record) int { return bytes.Compare(x.Key, y.Key) })
	b.v.l.store.AwaitCompaction(nil)
	err := b.v.l.store.Write(b.records)
	b.records = b.records[:0]
	b.open.written()
	return err
}

func (b *builder) writeIfFull() error {
	if len(b.records) < builtRecords {
		return nil
	}
	b.report()
	return b.write()
}

// addPlaced adds the index records of all pending entries. It also adds the first version of the
// tree of open pending entries (secondary_open.go), with those that were open at the base.
func (b *builder) addPlaced() error {
	base, w := b.v.l.base, b.v.walkKeys([]byte(journal.PendingPrefix), books.Keys{}, b.v.at)
	defer w.Close()
	for {
		more, err := w.advance()
		if err != nil {
			return err
		}
		if !more {
			b.records, err = b.open.flush(b.records, base)
			return err
		}
		p, err := b.v.parsePending(w)
		if err == nil && p.Index <= base {
			err = b.place(w.Key, &p)
		}
		// A pending entry from before the base gets the version of the base, like every element of
		// the snapshot.
		b.records = appendPlaced(b.records, w.rest(), &p, max(p.Index, base))
		if err = cmp.Or(err, b.writeIfFull()); err != nil {
			return err
		}
	}
}

// place counts a pending entry in the tree, and queues its end if it has ended. It does neither for
// a pending entry that had ended by the base, or that ended in the entry that placed it. The
// argument key is the key of its element.
func (b *builder) place(key []byte, p *journal.Pending) error {
	ended, since := p.Ended, max(p.Index, b.v.l.base)
	// An expired pending entry can still be captured by force, which replaces the index of the
	// expiry in p.Ended. The pending entry was open only until it expired, which its previous
	// version shows.
	if p.State == journal.StateCaptured && p.Expires != 0 && ended > since {
		before, _, err := store.Parsed(b.v.l.store, key, ended-1, journal.ParsePending)
		if err != nil {
			return err
		}
		ended = cmp.Or(before.Ended, ended)
	}
	if ended == 0 || ended > since {
		b.open.add(p.Index, 1)
	}
	if ended > since {
		heap.Push(&b.ends, span{p.Index, ended})
	}
	return nil
}

// addOpen adds the versions of the tree after the base. It visits the pending entries in the order
// in which they were placed, and takes their ends from b.ends in between. So the tree sees the
// changes in the order of the log, as it does under an Indexer.
func (b *builder) addOpen() error {
	c := b.v.newIndexCursor(store.AccountPrefix(store.IndexPlaced, store.AnyAccount),
		span{b.v.l.base + 1, b.v.at + 1})
	defer c.close()
	for {
		more, err := c.next()
		if err != nil {
			return err
		}
		if !more {
			return b.advance(b.v.at + 1)
		}
		b.swept = c.index - 1 - b.v.l.base
		p, err := b.v.placedEntry(string(c.name))
		if err == nil {
			err = b.advance(c.index)
		}
		if err == nil {
			err = b.place(append([]byte(journal.PendingPrefix), c.name...), &p)
		}
		if err != nil {
			return err
		}
	}
}

// advance removes from the tree the pending entries that ended before the entry at index. It then
// moves the tree's writer to the block of that entry.
func (b *builder) advance(index juno.Index) (err error) {
	for err == nil && len(b.ends) > 0 && b.ends[0].to < index {
		end, _ := heap.Pop(&b.ends).(span)
		b.records, err = b.open.advance(b.records, end.to)
		b.open.add(end.from, -1)
		err = cmp.Or(err, b.writeIfFull())
	}
	if err == nil {
		b.records, err = b.open.advance(b.records, index)
	}
	return cmp.Or(err, b.writeIfFull())
}

// addCreated adds a record for each entry after the base that created an account.
func (b *builder) addCreated() error {
	w := b.v.walkKeys([]byte{byte(state.KindAccount)}, books.Keys{}, b.v.at)
	defer w.Close()
	for {
		if more, err := w.advance(); !more {
			return err
		}
		a, err := state.ParseAccount(w.Value)
		if err != nil {
			return b.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", w.Key, err))
		}
		if a.Created > b.v.l.base {
			b.records = append(b.records, createdRecord(a.Created))
		}
		if err := b.writeIfFull(); err != nil {
			return err
		}
	}
}

// addCommands reads the entries from first on with their results, and adds the records that
// AppendRare returns for them.
func (b *builder) addCommands(first juno.Index) error {
	entries := rangeScan{
		Range: sql.Range{From: first, To: b.v.at + 1}, ctx: b.v.ctx, size: chunkEntries,
		decoder: b.v.newDecoder(depthResult),
	}
	defer entries.close()
	for entries.From < entries.To {
		b.read = entries.From - 1 - b.v.l.base
		b.report()
		chunk, err := entries.load()
		// Damage to the store is fatal. Any other error is attributed to the log, and the ledger
		// can start without the indexes.
		if errors.Is(err, store.ErrDamaged) {
			return err
		}
		if err != nil {
			return fmt.Errorf("%w: %w", ErrNotBuilt, err)
		}
		for i := range chunk {
			e := &chunk[i]
			after := b.v.l.store.StateAt(e.Index)
			if b.records, err = AppendRare(b.records, &e.Entry, &e.result, after); err != nil {
				return b.v.l.store.Damaged(fmt.Errorf("its result does not fit the log: %w", err))
			}
		}
		// The next load reuses this memory.
		entries.decoder.spare = chunk
		if err := b.writeIfFull(); err != nil {
			return err
		}
	}
	return nil
}

// endQueue is a heap of pending entries, with the earliest end first. Each span is the range in
// which one of them is open: from the entry that placed it to the entry that ended it.
type endQueue []span

// Len implements heap.Interface.
func (q *endQueue) Len() int { return len(*q) }

// Less implements heap.Interface.
func (q *endQueue) Less(i, j int) bool { return (*q)[i].to < (*q)[j].to }

// Swap implements heap.Interface.
func (q *endQueue) Swap(i, j int) { (*q)[i], (*q)[j] = (*q)[j], (*q)[i] }

// Push implements heap.Interface.
func (q *endQueue) Push(x any) {
	s, _ := x.(span)
	*q = append(*q, s)
}

// Pop implements heap.Interface.
func (q *endQueue) Pop() any {
	last := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return last
}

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

// builtRecords is how many records are written at a time.
const builtRecords = 16 << 10

// ErrNotBuilt wraps an error of the log, after which the store is as usable as before.
var ErrNotBuilt = errors.New("the secondary indexes were not built")

// builder writes the secondary indexes of a store that lacks them, with the records that its writer
// would have written. So it can do so again after a crash, or after an earlier release has written.
type builder struct {
	v        *View
	progress juno.Progress // may be nil
	records  []store.Record
	open     *openWriter
	ends     endQueue // of the pending entries that are open at the entry that it has come to
	// read and swept count the entries that addCommands and addOpen have passed.
	read, swept juno.Index
}

// BuildSecondary writes the secondary indexes up to a sync point: those of commands from the entry
// first on, which the log must hold. It calls progress, which may be nil, often.
func (l *Ledger) BuildSecondary(first, at juno.Index, progress juno.Progress) error {
	b := &builder{
		v: l.NewView(context.Background(), at), progress: progress, open: newOpenWriter(l.store),
	}
	defer b.v.Close()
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

// report counts the entries of two steps, each as half. The others cannot tell how much is left.
func (b *builder) report() {
	if total := b.v.at - b.v.l.base; b.progress != nil && total > 0 {
		b.progress(int((b.read+b.swept)/2), int(total))
	}
}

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

// addPlaced adds all pending entries, and the tree of those that were open at the base.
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
		b.records = appendPlaced(b.records, w.rest(), &p, max(p.Index, base))
		if err = cmp.Or(err, b.writeIfFull()); err != nil {
			return err
		}
	}
}

// place adds a pending entry to the tree, and its end to the queue.
func (b *builder) place(key []byte, p *journal.Pending) error {
	ended, since := p.Ended, max(p.Index, b.v.l.base)
	// A forced capture after an expiry has replaced the index of that.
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

// addOpen adds the versions of the tree after the base.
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

// advance ends the pending entries that end before an entry, and goes to its block.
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

// addCreated adds the entries that made accounts.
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

// addCommands adds the records of AppendRare.
func (b *builder) addCommands(first juno.Index) error {
	entries := rangeScan{
		Range: sql.Range{From: first, To: b.v.at + 1}, ctx: b.v.ctx, size: stretchEntries,
		decoder: b.v.newDecoder(depthResult),
	}
	defer entries.close()
	for entries.From < entries.To {
		b.read = entries.From - 1 - b.v.l.base
		b.report()
		stretch, err := entries.load()
		if errors.Is(err, store.ErrDamaged) {
			return err
		}
		if err != nil {
			return fmt.Errorf("%w: %w", ErrNotBuilt, err)
		}
		for i := range stretch {
			e := &stretch[i]
			if b.records, err = AppendRare(b.records, &e.Entry, &e.result); err != nil {
				return b.v.l.store.Damaged(fmt.Errorf("its result does not fit the log: %w", err))
			}
		}
		entries.decoder.spare = stretch
		if err := b.writeIfFull(); err != nil {
			return err
		}
	}
	return nil
}

// endQueue is a heap of the entries in which pending entries are open, by their end.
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

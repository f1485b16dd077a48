package columns

import (
	"context"
	"slices"

	"juno"
	"juno/internal/sys/budget"
)

// scan implements Scan. Blocks without a row in its range are left out.
type scan struct {
	ctx    context.Context
	store  *Store
	table  Table
	names  *names
	blocks []*block
	held   budget.Buffer
	// The rows before skip of the first block, and from end on of the last, are outside the range.
	skip, end int
	from, to  juno.Index
}

// newScan returns the rows of the entries [from, to) of some blocks, whose slice it takes over.
func (s *Store) newScan(
	ctx context.Context, t Table, blocks []*block, n *names, from, to juno.Index,
) (*scan, error) {
	c := &scan{ctx: ctx, store: s, table: t, names: n, from: from, to: to}
	c.held.Account = budget.AccountOf(ctx)
	c.blocks = slices.DeleteFunc(blocks, func(b *block) bool { return b.rows(t) == 0 })
	r := c.newReader()
	defer r.Close()
	for len(c.blocks) > 0 {
		var err error
		if c.end, err = r.rowsBefore(c.blocks[len(c.blocks)-1], to); err != nil {
			return nil, err
		}
		if c.end > 0 {
			break
		}
		c.blocks = c.blocks[:len(c.blocks)-1]
	}
	if len(c.blocks) > 0 {
		var err error
		if c.skip, err = r.rowsBefore(c.blocks[0], from); err != nil {
			return nil, err
		}
		if lo, hi := c.rows(0); lo >= hi {
			c.blocks, c.skip = c.blocks[1:], 0
		}
	}
	return c, c.held.Resize(8 * int64(cap(blocks)))
}

// rows returns which rows of a block are in the range.
func (s *scan) rows(i int) (lo, hi int) {
	lo, hi = 0, s.blocks[i].rows(s.table)
	if i == 0 {
		lo = s.skip
	}
	if i == len(s.blocks)-1 {
		hi = s.end
	}
	return lo, hi
}

// Blocks implements Scan.
func (s *scan) Blocks() int { return len(s.blocks) }

// Summary implements Scan.
func (s *scan) Summary(i int) *Summary {
	summary := s.blocks[i].summary(s.table)
	lo, hi := s.rows(i)
	summary.Rows = hi - lo
	summary.Min[LogIndex] = max(summary.Min[LogIndex], int64(s.from))
	summary.Max[LogIndex] = min(summary.Max[LogIndex], int64(s.to-1))
	return summary
}

// Dictionary implements Scan.
func (s *scan) Dictionary(c Column) Dictionary {
	if d := s.names.dictionary(c); d != nil {
		return d
	}
	return nil
}

// NewReader implements Scan.
func (s *scan) NewReader() Reader { return s.newReader() }

func (s *scan) newReader() *reader {
	return &reader{
		scan: s, decoder: decoder{fsys: s.store.o.FS, names: s.names, table: s.table},
		held: budget.Buffer{Account: s.held.Account},
	}
}

// Close implements Scan.
func (s *scan) Close() { s.held.Release() }

// reader implements Reader.
type reader struct {
	scan    *scan
	decoder decoder
	batch   Batch
	held    budget.Buffer
	// damaged is the last block that could not be read, and rebuilt what the log has instead.
	damaged, rebuilt *block
}

// decode decodes all rows of a block, from the log if the block cannot be read.
func (r *reader) decode(b *block, columns Set) (err error) {
	s := r.scan
	if err := s.ctx.Err(); err != nil {
		return err
	}
	if b != r.damaged {
		r.damaged, r.rebuilt = nil, nil
		cause := r.decoder.decode(b, columns)
		if cause == nil {
			return r.held.Grow(int64(r.decoder.memory()))
		}
		r.decoder.close()
		if err := r.held.Grow(int64(r.decoder.memory()) + rebuildBytes); err != nil {
			return err
		}
		if r.rebuilt, err = s.store.repair(s.ctx, b, s.names, cause); err != nil {
			return err
		}
		r.damaged = b
	}
	return r.decoder.decode(r.rebuilt, columns)
}

// rowsBefore returns how many rows of a block are of entries before an index.
func (r *reader) rowsBefore(b *block, index juno.Index) (int, error) {
	if index <= b.from {
		return 0, nil
	}
	if index >= b.to {
		return b.rows(r.scan.table), nil
	}
	err := r.decode(b, 1<<LogIndex)
	n, _ := slices.BinarySearch(r.decoder.batch.Ints[LogIndex], int64(index))
	return n, err
}

// Read implements Reader.
func (r *reader) Read(i int, columns Set) (*Batch, error) {
	if err := r.decode(r.scan.blocks[i], columns); err != nil {
		return nil, err
	}
	all, b := &r.decoder.batch, &r.batch
	lo, hi := r.scan.rows(i)
	*b = Batch{Rows: hi - lo}
	for c := range Count {
		switch t := &all.Texts[c]; {
		case !columns.Has(c):
		case all.Ints[c] != nil:
			b.Ints[c] = all.Ints[c][lo:hi]
		case all.Codes[c] != nil:
			b.Codes[c] = all.Codes[c][lo:hi]
		case t.Starts != nil:
			b.Texts[c] = Texts{t.Bytes, t.Starts[lo:hi], t.Ends[lo:hi]}
		}
	}
	if a := &all.Amounts; columns.Has(Amount) && r.scan.table != Journal {
		first, _ := slices.BinarySearch(a.ExactRows, uint32(lo))
		end, _ := slices.BinarySearch(a.ExactRows, uint32(hi))
		b.Amounts = Amounts{a.Scale, a.Units[lo:hi], a.ExactRows[first:end], a.Exact[first:end]}
		for i := range b.Amounts.ExactRows {
			b.Amounts.ExactRows[i] -= uint32(lo)
		}
	}
	return b, nil
}

// Close implements Reader.
func (r *reader) Close() {
	r.decoder.close()
	r.held.Release()
}

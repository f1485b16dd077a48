package columns

import (
	"context"
	"slices"
	"unsafe"

	"juno"
	"juno/internal/access/budget"
)

// part is the piece of a block that a scan covers: the log entries [from, to), which are the
// block's rows [lo, hi) in the scan's table.
type part struct {
	block    *block
	from, to juno.Index
	lo, hi   int
}

func partsOf(blocks []*block) []part {
	parts := make([]part, len(blocks))
	for i, b := range blocks {
		parts[i] = part{block: b, from: b.from, to: b.to}
	}
	return parts
}

// within cuts parts to the entries [from, to), in place.
func within(parts []part, from, to juno.Index) []part {
	for i := range parts {
		parts[i].from, parts[i].to = max(parts[i].from, from), min(parts[i].to, to)
	}
	return slices.DeleteFunc(parts, func(p part) bool { return p.from >= p.to })
}

// scan implements StoredScan.
type scan struct {
	ctx   context.Context
	store *Store
	table Table
	names *names
	parts []part
	held  budget.Buffer
}

// newScan returns a scan of the parts that have rows in the table. It takes ownership of the slice.
func (s *Store) newScan(ctx context.Context, t Table, parts []part, n *names) (Scan, error) {
	c := &scan{ctx: ctx, store: s, table: t, names: n, parts: parts}
	if err := c.findRows(); err != nil {
		return nil, err
	}
	c.parts = slices.DeleteFunc(c.parts, func(p part) bool { return p.lo >= p.hi })
	return c, nil
}

// Of implements StoredScan.
func (s *scan) Of(t Table) (Scan, error) {
	c := &scan{ctx: s.ctx, store: s.store, table: t, names: s.names, parts: slices.Clone(s.parts)}
	if err := c.findRows(); err != nil {
		return nil, err
	}
	return c, nil
}

// findRows sets lo and hi of each part. It reads a block only if the part does not cover all of it.
func (s *scan) findRows() (err error) {
	s.held.Account = budget.AccountOf(s.ctx)
	r := s.newReader()
	defer r.Close()
	for i := range s.parts {
		p := &s.parts[i]
		if p.lo, err = r.rowsBefore(p.block, p.from); err != nil {
			return err
		}
		if p.hi, err = r.rowsBefore(p.block, p.to); err != nil {
			return err
		}
	}
	return s.held.Resize(int64(unsafe.Sizeof(part{})) * int64(cap(s.parts)))
}

// Blocks implements Scan.
func (s *scan) Blocks() int { return len(s.parts) }

// Summary implements Scan.
func (s *scan) Summary(i int) *Summary {
	p := &s.parts[i]
	summary := p.block.summary(s.table)
	summary.Rows = p.hi - p.lo
	summary.Min[LogIndex], summary.Max[LogIndex] = int64(p.from), int64(p.to-1)
	return summary
}

// Dictionary implements Scan.
func (s *scan) Dictionary(c Column) Dictionary { return s.names.dictionary(c) }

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
	// If the block that was decoded last could not be read, damaged is that block, and rebuilt is
	// its replacement, which was built from the log.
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
		if r.rebuilt, err = s.store.repair(s.ctx, b, s.names.snapshot(), cause); err != nil {
			return err
		}
		r.damaged = b
	}
	return r.decoder.decode(r.rebuilt, columns)
}

// rowsBefore returns how many rows of a block belong to log entries before index.
func (r *reader) rowsBefore(b *block, index juno.Index) (int, error) {
	if index <= b.from || b.rows(r.scan.table) == 0 {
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
	all, b, p := &r.decoder.batch, &r.batch, &r.scan.parts[i]
	lo, hi := p.lo, p.hi
	*b = Batch{Rows: hi - lo}
	if b.Rows == 0 {
		return b, nil
	}
	if err := r.decode(p.block, columns); err != nil {
		return nil, err
	}
	// The batch is a window into the decoder's columns. Of the arrays of a column, only the one for
	// its type is ever filled.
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
		// The row numbers must count from the start of the part. This changes the decoder's own
		// array, which is why it decodes the amounts again for each call.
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

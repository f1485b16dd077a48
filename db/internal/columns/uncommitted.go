package columns

import (
	"context"
	"slices"

	"juno"
	"juno/internal/access/budget"
)

// Blocks is a Store, possibly extended by the blocks of uncommitted entries.
type Blocks interface {
	// Scan is Store.Scan.
	Scan(ctx context.Context, t Table, from, to juno.Index, behindMax uint64) (Scan, error)
	// With returns the blocks up to Uncommitted.From, followed by blocks that hold the uncommitted
	// entries. They serve one SQL statement, and one goroutine opens their scans.
	With(Uncommitted) Blocks
}

// Uncommitted describes the log entries [From, To) that an open SQL transaction would write. Only
// one SQL statement of that transaction sees them.
type Uncommitted struct {
	From, To juno.Index
	// Read works like Log.Read, and can also read the uncommitted entries before From.
	Read func(ctx context.Context, b *Builder, to juno.Index) error
}

// extension implements Blocks with uncommitted entries. Their blocks and their new names are in
// memory, and never reach the store.
type extension struct {
	Uncommitted
	store *Store
	// The first scan that reaches the uncommitted entries sets parts and names, and later scans
	// reuse them. They are not updated, because the store may later give the codes of the new names
	// to other names.
	parts []part
	names *names
}

// With implements Blocks.
func (s *Store) With(u Uncommitted) Blocks { return &extension{Uncommitted: u, store: s} }

// With implements Blocks. The new entries extend the earlier uncommitted ones, so their blocks are
// built from the earlier From on.
func (e *extension) With(u Uncommitted) Blocks {
	u.From = min(u.From, e.From)
	return e.store.With(u)
}

// Scan implements Blocks.
func (e *extension) Scan(
	ctx context.Context, t Table, from, to juno.Index, behindMax uint64,
) (Scan, error) {
	if to <= e.From {
		return e.store.Scan(ctx, t, from, to, behindMax)
	}
	if e.names == nil && e.build(ctx, behindMax) != nil {
		return nil, ctx.Err()
	}
	return e.store.newScan(ctx, t, within(slices.Clone(e.parts), from, to), e.names)
}

// build sets e.parts to the store's blocks before From, followed by new blocks of the uncommitted
// entries.
func (e *extension) build(ctx context.Context, behindMax uint64) error {
	blocks, stored, err := e.store.cover(ctx, 1, e.From, behindMax)
	if err != nil {
		return err
	}
	n := &names{of: stored.of, added: new([dictionaries]Names)}
	parts := within(partsOf(blocks), 1, e.From) // the log may have grown since the snapshot
	for b := newBuilder(n, e.From, e.store.o.BlockEntries); b.next < e.To; b.reset() {
		if err := e.Read(ctx, b, e.To); err != nil {
			return err
		}
		made, err := b.encode(nil, namesMark{}, &chain{})
		if err != nil {
			return err
		}
		if err := budget.AccountOf(ctx).Take(int64(cap(made.data))); err != nil {
			return err
		}
		parts = append(parts, partsOf([]*block{made})...)
	}
	e.parts, e.names = parts, n
	return nil
}

// extended is a dictionary followed by further texts.
type extended struct {
	stored *dictionary
	added  *Names
}

// Len implements Dictionary.
func (d extended) Len() int { return d.stored.Len() + d.added.Len() }

// Text implements Dictionary.
func (d extended) Text(code uint32) string {
	if n := uint32(d.stored.Len()); code >= n {
		return d.added.Text(code - n)
	}
	return d.stored.Text(code)
}

// Code implements Dictionary.
func (d extended) Code(text string) (uint32, bool) {
	if code, ok := d.stored.Code(text); ok {
		return code, true
	}
	code, ok := d.added.Code(text)
	return uint32(d.stored.Len()) + code, ok
}

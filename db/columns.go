package db

import (
	"context"
	"fmt"
	"sync/atomic"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/store"
)

// columnsFreeBytesMin is the free disk space that writing a column block requires. It leaves the
// store the space that it needs.
const columnsFreeBytesMin = store.FreeBytesMin + 64<<20

// columnBlocks builds the column blocks of a ledger in its own goroutine, which follows the
// projector. No failure here stops the ledger: queries read the log instead of a missing block. In
// a ledger without column blocks the pointer is nil, and projected, publish and stop do nothing.
type columnBlocks struct {
	*columns.Store
	l    *Ledger
	feed feed
	// entries is the number of log entries that one block covers.
	entries juno.Index
	// due is the projected index at which the goroutine is woken next.
	due atomic.Uint64
	// nudge wakes the goroutine. Its capacity is 1.
	nudge  chan struct{}
	cancel context.CancelFunc
	done   chan struct{}
}

func newColumnBlocks(l *Ledger) *columnBlocks {
	c := &columnBlocks{
		l: l, entries: juno.Index(l.options.blockEntries), nudge: make(chan struct{}, 1),
		done: make(chan struct{}),
	}
	c.Store = columns.NewStore(columns.Options{
		FS: l.store.FS(), Dir: l.options.Dir, Log: c, BlockEntries: l.options.blockEntries,
		Writable: c.writable, Damaged: l.options.Rebuilding,
	})
	return c
}

// startColumns starts building blocks, unless the options say that the ledger has none.
func (l *Ledger) startColumns() {
	if l.options.noColumns {
		return
	}
	c := newColumnBlocks(l)
	var ctx context.Context
	ctx, c.cancel = context.WithCancel(context.Background())
	c.due.Store(uint64(l.base + c.entries))
	c.projected(l.Applied())
	l.columns = c
	l.views.UseColumns(c, c.entries)
	go c.run(ctx)
}

// projected wakes the goroutine if the projector has advanced far enough: by half a block since the
// last time. It does not block.
func (c *columnBlocks) projected(head juno.Index) {
	if c == nil || uint64(head) < c.due.Load() {
		return
	}
	c.due.Store(uint64(head + c.entries/2))
	select {
	case c.nudge <- struct{}{}:
	default:
	}
}

// run is the goroutine. At each wake-up it builds the blocks for the entries that are projected.
func (c *columnBlocks) run(ctx context.Context) {
	defer close(c.done)
	for failing := false; ; {
		select {
		case <-c.nudge:
			// After an error, the next wake-up tries again. Only the first error in a row is
			// reported, and none that is due to a ledger that has stopped.
			err := c.Build(ctx, c.l.projector.projected()+1)
			warn := c.l.options.Warn
			if err != nil && !failing && ctx.Err() == nil && c.l.Err() == nil && warn != nil {
				warn(fmt.Sprintf("build column blocks: %v; long scans are slower until that "+
					"succeeds", err))
			}
			failing = err != nil
		case <-c.l.stopped:
			return
		case <-ctx.Done():
			return
		}
	}
}

// stop ends the goroutine. After the next start, the rows that are in no file yet are read from the
// log.
func (c *columnBlocks) stop() {
	if c != nil {
		c.cancel()
		<-c.done
	}
}

// writable returns an error if no block may be written now.
func (c *columnBlocks) writable() error {
	if err := c.l.Err(); err != nil {
		return err
	}
	if freeBytes := c.l.options.FreeBytes; freeBytes != nil {
		if free, err := freeBytes(c.l.options.Dir); err != nil {
			return err
		} else if free < columnsFreeBytesMin {
			return fmt.Errorf("%w: %d MiB free", ErrFull, free>>20)
		}
	}
	return c.l.store.CheckPath()
}

// Bounds implements columns.Log.
func (c *columnBlocks) Bounds() (first, end juno.Index) {
	return c.l.FirstEntry(), c.l.projector.projected() + 1
}

// Pos implements columns.Log.
func (c *columnBlocks) Pos(index juno.Index) (juno.Pos, error) { return c.l.options.Log.Pos(index) }

// Read implements columns.Log.
func (c *columnBlocks) Read(ctx context.Context, b *columns.Builder, to juno.Index) error {
	return c.l.views.AddRows(ctx, b, to)
}

package views

import (
	"encoding/binary"
	"fmt"
	"slices"

	"juno"
	"juno/db/internal/store"
)

// stepsPerSeek says how often a cursor seeks while it passes unwanted records: one of so many moves
// is a seek.
const stepsPerSeek = 8

// indexCursor reads the records of a secondary index for a range of entries, in ascending order.
// Their keys consist of a prefix, the index of an entry (8 bytes) and, in some indexes, a name. The
// cursor must be closed.
type indexCursor struct {
	v      *View
	walk   *store.Walk
	prefix []byte
	// in is the part of the range that remains to be read.
	in span
	// open, if not nil, limits the cursor to the entries that may have placed a pending entry that
	// is still open.
	open *openReader

	// index is the entry of the current record.
	index juno.Index
	// name is the rest of the current key, and is valid until the next step. It is nil before the
	// first step and after restart, which makes next seek.
	name []byte
}

// newIndexCursor returns a cursor over the records with a prefix, for the entries of a range up to
// the view's index.
func (v *View) newIndexCursor(prefix []byte, in span) *indexCursor {
	// The index in the key already limits the entries, so the walk reads the newest version of the
	// store. A walk at the view's own index would step over all later records, one by one.
	walk := v.l.store.NewWalk(prefix, v.newest())
	in.to = min(in.to, v.at+1)
	return &indexCursor{v: v, walk: walk, prefix: slices.Clip(prefix), in: in}
}

// newest returns the last applied entry of the ledger, or the view's entry if that is later.
func (v *View) newest() juno.Index { return max(v.at, v.l.Applied()) }

func (c *indexCursor) close() { c.walk.Close() }

// restart makes the cursor continue with another range.
func (c *indexCursor) restart(in span) { c.in, c.name = in, nil }

// next goes to the next record, and reports whether there is one.
func (c *indexCursor) next() (more bool, err error) {
	for steps := 1; c.in.from < c.in.to; steps++ {
		if c.name == nil || steps%stepsPerSeek == 0 {
			more, err = c.walk.Seek(juno.AppendU64(c.prefix, uint64(c.in.from)))
		} else {
			more, err = c.walk.Next()
		}
		if err == nil && more {
			err = c.take()
		}
		if err != nil || !more {
			c.in.from = c.in.to
			return false, err
		}
		if c.index >= c.in.from && c.index < c.in.to {
			return true, nil
		}
	}
	return false, nil
}

// take decodes the current key into c.index and c.name. It moves the beginning of the range to the
// first wanted entry at or after c.index.
func (c *indexCursor) take() (err error) {
	rest := c.walk.Key[len(c.prefix):]
	if len(rest) < 8 {
		return c.v.l.store.Damaged(fmt.Errorf("index record %.80q", c.walk.Key))
	}
	c.index, c.name = juno.Index(binary.BigEndian.Uint64(rest)), rest[8:]
	c.in.from = max(c.in.from, c.index)
	if c.open != nil {
		c.in.from, err = c.open.next(c.in.from)
	}
	if err != nil {
		return err
	}
	return c.v.ctx.Err()
}

package views

import (
	"encoding/binary"
	"fmt"
	"slices"

	"juno"
	"juno/db/internal/store"
)

// stepsPerSeek is over how many records a walk steps before it seeks.
const stepsPerSeek = 8

// indexCursor reads the records of a secondary index whose keys are a prefix, an entry of a range
// and maybe a name, in that order. It must be closed.
type indexCursor struct {
	v      *View
	walk   *store.Walk
	prefix []byte
	in     span        // what is left
	open   *openReader // if not nil, only the entries that it has are wanted

	index juno.Index
	name  []byte // until the next step
}

func (v *View) newIndexCursor(prefix []byte, in span) *indexCursor {
	// The key bounds the entries. A walk at the view's own index would step over all later ones.
	walk := v.l.store.NewWalk(prefix, v.newest())
	in.to = min(in.to, v.at+1)
	return &indexCursor{v: v, walk: walk, prefix: slices.Clip(prefix), in: in}
}

// newest returns the last entry of the ledger, which may be later than that of the view.
func (v *View) newest() juno.Index { return max(v.at, v.l.Applied()) }

func (c *indexCursor) close() { c.walk.Close() }

// restart goes on with another part of the range.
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

// take reads the key, and moves the range to the first entry that is wanted from there on.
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

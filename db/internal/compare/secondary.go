package compare

import (
	"bytes"
	"cmp"

	"juno"
	"juno/db/internal/store"
)

// firstIndexed returns the log entry from which a stored ledger has the indexes that
// store.IndexesCommands selects, and from which its queries trust them. It is later than the base
// if the log had been shortened when they were built.
func (c *comparison) firstIndexed(l Ledger) (juno.Index, error) {
	// The argument false asks for the newest sync point up to c.to.
	point, _, err := l.Store().PointAt(c.to, false)
	if err != nil {
		return 0, err
	}
	first, _, err := l.Store().Complete(point.Pos.Index)
	return first, err
}

// pendingIndexes compares the two indexes of pending entries in stores with different bases. cut is
// the later base.
//
// store.IndexPlaced lists the pending entries by account, and is compared at cut. store.IndexOpen
// counts the pending entries that are still open, and is compared at the end of the block that
// contains cut. From there on both stores have the same changes.
func (c *comparison) pendingIndexes(s *store.Store, cut juno.Index) error {
	err := c.sameRecords(s, store.IndexPlaced, cut)
	if end := store.BlockStart(store.BlockOf(cut)+1) - 1; err == nil && end <= c.to {
		return c.sameRecords(s, store.IndexOpen, end)
	}
	return err
}

// emptyNode is a count of zero in store.IndexOpen, which is a tree of counts of open pending
// entries. It is equivalent to no record, so sameRecords skips it.
var emptyNode = make([]byte, 8)

// sameRecords compares a secondary index right after an entry.
func (c *comparison) sameRecords(s *store.Store, index byte, at juno.Index) error {
	prefix := store.IndexPrefix(index)
	want, got := c.replay.Store().NewWalk(prefix, at), s.NewWalk(prefix, at)
	defer want.Close()
	defer got.Close()
	next := func(w *store.Walk) (more bool, err error) {
		for more, err = w.Next(); more && index == store.IndexOpen &&
			bytes.Equal(w.Value, emptyNode); {
			more, err = w.Next()
		}
		return more, err
	}
	for {
		moreWanted, errWanted := next(want)
		more, err := next(got)
		if err = cmp.Or(errWanted, err, c.ctx.Err()); err != nil || !moreWanted && !more {
			return err
		}
		switch order := bytes.Compare(want.Key, got.Key); {
		case !more || moreWanted && order < 0:
			return differs(want.Key, at, want.Value, nil)
		case !moreWanted || order > 0:
			return differs(got.Key, at, nil, got.Value)
		case !bytes.Equal(want.Value, got.Value):
			return differs(want.Key, at, want.Value, got.Value)
		}
	}
}

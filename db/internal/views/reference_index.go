package views

import (
	"bytes"

	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// ReferenceIndex is ReferenceHeads, for a caller that only uses the result to narrow a scan. So it
// is the same for a limited reader. It also sets the field Unposted.
func (v *View) ReferenceIndex(names books.Keys) (sql.Cursor[books.Reference], error) {
	c := &referenceIndex{v: v}
	c.Cursor = v.references(names, func(value []byte) (r journal.Reference, err error) {
		r, c.hasPostings, err = journal.ParseReferenceOutline(value)
		return r, err
	})
	return c, nil
}

// referenceIndex marks the references of pending entries. A reference without postings need not be
// one of them: a Post whose program paid nothing has a row in the journal.
type referenceIndex struct {
	sql.Cursor[books.Reference]
	v           *View
	hasPostings bool // whether the current reference has postings
	// pending follows the references through the keys of the pending entries, which have the same
	// order. It is nil until a reference has no postings.
	pending *keyWalk
	key     []byte // the memory for the key of the current reference
}

// Next implements sql.Cursor.
func (c *referenceIndex) Next() (*books.Reference, error) {
	r, err := c.Cursor.Next()
	// A scheduled payment has postings once the ledger has captured it.
	if r == nil || c.hasPostings {
		return r, err
	}
	c.key = journal.AppendPairKey(c.key[:0], journal.PendingPrefix, r.Reference, r.Actor)
	if c.pending == nil {
		rest := books.Keys{From: r.Reference}
		c.pending = c.v.walkKeys([]byte(journal.PendingPrefix), rest, c.v.at)
	}
	w := c.pending
	for !w.over && (w.seeks || bytes.Compare(w.Key, c.key) < 0) {
		if _, err := w.advance(); err != nil {
			return nil, err
		}
	}
	r.Unposted = !w.over && bytes.Equal(w.Key, c.key)
	return r, nil
}

// Close implements sql.Cursor.
func (c *referenceIndex) Close() {
	if c.pending != nil {
		c.pending.Close()
	}
	c.Cursor.Close()
}

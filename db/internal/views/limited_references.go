package views

import (
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// reversedReference returns the reference that an entry reverses, or "" if the reader may not learn
// it. A single reversed entry has all the accounts of its reversal, so the reader sees it too. A
// whole group (ReversesEntry is 0) may have entries outside the scope. Its reference is shown only
// if the reader's client sent the reversal or the group.
func (l *limitedView) reversedReference(r *books.Entry) string {
	if r.ReversesEntry == 0 && !l.scope.Owns(r.Actor) && !l.scope.Owns(r.ReversesActor) {
		return ""
	}
	return r.ReversesReference
}

// ReferenceIndex is not filtered, because it only narrows scans whose rows are masked afterwards.
func (l *limitedView) ReferenceIndex(names books.Keys) (sql.Cursor[books.Reference], error) {
	return l.v.ReferenceIndex(names)
}

// plainPostsMax bounds the references that maskedDigests remembers.
const plainPostsMax = 1 << 14

// maskedDigests clears the digests of other clients' statements, except for a Post that lists its
// postings and for an entry that is not retained. A digest is the hash of the statement that used a
// reference. Other statements can name a group or a client, or hold a program, and their digest
// would confirm a guess of that text. A scheduled payment that the ledger has captured counts as a
// Capture here.
type maskedDigests struct {
	sql.Cursor[books.Reference]
	l *limitedView
	// plain caches the plain Posts of the log entries that were read, so that a group of them is
	// decoded only once. A Post is plain if it lists its postings, and has no program to compute
	// them.
	plain map[referenceUse]bool
}

type referenceUse struct {
	index     juno.Index
	reference string
}

// Next implements sql.Cursor.
func (c *maskedDigests) Next() (*books.Reference, error) {
	row, err := c.Cursor.Next()
	// limitedView.References has cleared the names of other clients, so a row with an Actor is the
	// reader's own.
	//
	// Only the log says which verb used a reference. If the entry is not held, the digest stays.
	// The importer of files then has no other way to recognize a row that is already posted.
	if row == nil || row.Actor != "" || row.LogIndex < c.l.v.l.options.Source.FirstEntry() {
		return row, err
	}
	use := referenceUse{row.LogIndex, row.Reference}
	if !c.plain[use] {
		if err := c.read(row.LogIndex); err != nil {
			return nil, err
		}
	}
	if !c.plain[use] {
		row.Digest = journal.Digest{}
	}
	return row, nil
}

// read decodes the log entry at index, and adds the references of its plain Posts to c.plain.
func (c *maskedDigests) read(index juno.Index) error {
	if c.plain == nil || len(c.plain) > plainPostsMax {
		c.plain = map[referenceUse]bool{}
	}
	entry := rowsOfSingle(c.l.v, sql.Range{From: index, To: index + 1},
		func(none []struct{}, e *decoded) ([]struct{}, error) {
			for i := range e.statements {
				if st := &e.statements[i]; st.Verb == journal.Post && st.Entry.Program == "" {
					c.plain[referenceUse{index, strings.Clone(st.Entry.Reference)}] = true
				}
			}
			return none, nil
		})
	defer entry.Close()
	_, err := entry.Next()
	return err
}

package db

import (
	"cmp"

	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/journal"
)

// PendingEntries returns the pending entries that the reader's client placed or holds, and those
// with a posting in the scope. Those two clients see each other: the one named the holder, and the
// holder needs the other's name to capture.
func (l *limitedView) PendingEntries(scan books.PendingScan) (sql.Cursor[books.Pending], error) {
	all, err := l.v.PendingEntries(scan)
	rows, err := filtered(l, all, err, func(r *books.Pending) (books.Pending, bool) {
		shown := books.Pending{Reference: r.Reference, Pending: journal.Pending{
			State: r.State, Scheduled: r.Scheduled, Index: r.Index, Time: r.Time,
			Expires: r.Expires, Ended: r.Ended, Code: r.Code, Memo: r.Memo, Tags: r.Tags,
			Postings: r.Postings, Captured: r.Captured,
		}}
		visible := l.scope.Owns(r.Actor) || l.scope.Owns(r.Holder)
		if visible {
			shown.Actor, shown.Holder = r.Actor, r.Holder
		}
		for i, p := range r.Postings {
			if l.scope.Covers(p.Account) {
				visible = true
			} else {
				shown.Hide(i)
			}
		}
		return shown, visible
	})
	if err != nil {
		return nil, err
	}
	return &sortedUses[books.Pending]{
		Cursor: rows, reference: func(p *books.Pending) string { return p.Reference },
		compare: func(a, b books.Pending) int { return cmp.Compare(a.Index, b.Index) },
	}, nil
}

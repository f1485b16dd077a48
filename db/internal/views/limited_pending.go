package views

import (
	"cmp"
	"slices"

	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/command/journal"
)

// PendingEntries returns the pending entries that the reader's client placed or holds, and the
// entries with a posting in the scope. The placing client and the holder see each other's names:
// the first named the holder, and the holder needs the first one's name to capture.
func (l *limitedView) PendingEntries(scan books.PendingScan) (sql.Cursor[books.Pending], error) {
	all, err := l.v.PendingEntries(scan)
	rows, err := filtered(l, all, err, func(r *books.Pending) (books.Pending, bool) {
		shown := books.Pending{Reference: r.Reference, Rules: r.Rules, Pending: journal.Pending{
			State: r.State, Scheduled: r.Scheduled, Index: r.Index, Time: r.Time,
			Expires: r.Expires, Ended: r.Ended, Code: r.Code, Memo: r.Memo, Tags: r.Tags,
			Postings: r.Postings, Captured: r.Captured,
		}}
		visible := l.isParty(r.Actor, r.Holder)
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

// isParty reports whether the reader's client placed or holds a pending entry.
func (l *limitedView) isParty(actor, holder string) bool {
	return l.scope.Owns(actor) || l.scope.Owns(holder)
}

// maskPendingOperation masks an operation on the pending entry q. It leaves only what
// PendingEntries shows of that entry. It reports whether the reader sees the operation at all.
func (l *limitedView) maskPendingOperation(r *sql.OperationRow, q journal.Name) (bool, error) {
	p, _, err := l.v.pendingEntry(q, l.v.at)
	shown := sql.OperationRow{
		LogIndex: r.LogIndex, Op: r.Op, Kind: r.Kind, Name: r.Name, CommittedAt: r.CommittedAt,
	}
	party := l.isParty(q.Client, p.Holder)
	if party {
		shown.Value = r.Value
	}
	if party && (r.Actor == q.Client || r.Actor == p.Holder) {
		shown.Actor = r.Actor
	}
	*r = shown
	covered := func(posting journal.Posting) bool { return l.scope.Covers(posting.Account) }
	return party || slices.ContainsFunc(p.Postings, covered), err
}

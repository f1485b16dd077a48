package backend

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"juno"
	"juno/internal/directory/copymark"
	"juno/internal/node"
	"juno/internal/query"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// Deadlines pass while no process has a ledger open, and a reader never appends the entries that
// record them. This file decides what a reader of the directory shows instead.

// overdueQuery is the query that WarnOverdue suggests for listing the pending entries whose
// deadlines have passed. Its argument is the index of the head.
const overdueQuery = "SELECT * FROM pending_entries AS OF %d " +
	"WHERE state = 'pending' AND expires_at <= now()"

// IsCopy reports whether a directory is a backup or another copy, in which no node has started.
func IsCopy(path string) bool { return copymark.IsSet(vfs.OS{}, path) }

// WarnOverdue warns if the committed entries of a reader have pending entries past their deadline,
// and reports whether they do.
func WarnOverdue(o Options, reader *node.Ledger) (bool, error) {
	overdue, err := reader.Overdue()
	if err != nil || !overdue {
		return false, err
	}
	path, head := reader.Directory().Path, reader.Head()
	shown := "Queries show them expired or captured, as the next write will record them. " +
		"Receipts, exports and audit packages have them as pending until then. " +
		"To record them now, " + reader.Internal().OverdueRemedy()
	if IsCopy(path) {
		shown = fmt.Sprintf("%s is a copy, so it is read as it was at %s, with them pending",
			cmp.Or(o.Name, path), head.Time)
	} else if takeover.IsBound(vfs.OS{}, path) {
		shown = fmt.Sprintf("A standby may have replaced %s, so it is read as it was at %s, with "+
			"them pending", path, head.Time)
	}
	fmt.Fprintf(o.Err, "warning: deadlines of pending entries have passed since entry %d. %s. "+
		"To list them: "+overdueQuery+"\n", head.Index, shown, head.Index)
	return true, nil
}

// noteOverdue looks for passed deadlines. If it finds any, it warns and sets overdueAt, so that
// it warns only once for each head.
func (d *directory) noteOverdue() error {
	head := d.ledger.Head().Index
	if d.overdueAt == head {
		return nil
	}
	overdue, err := WarnOverdue(d.options, d.ledger)
	if overdue {
		d.overdueAt, d.copied = head, IsCopy(d.path) || takeover.IsBound(vfs.OS{}, d.path)
	}
	return err
}

// AdvanceDeadlines implements shell.Ledger.
func (s *Session) AdvanceDeadlines() {
	if s.dir != nil {
		s.dir.began = juno.Millis(time.Now().UnixMilli())
	}
}

// withDeadlines returns the context in which a query shows the effect of passed deadlines. It
// changes ctx only for a query at the entry overdueAt, and never for a copy. COMMIT repeats the
// queries of a transaction at their snapshot. They then get the same rows, although the node
// has started and the head has moved on.
func (d *directory) withDeadlines(ctx context.Context, q *juno.Query) context.Context {
	if d == nil || d.overdueAt == 0 || d.copied ||
		cmp.Or(q.At, d.ledger.Head().Index) != d.overdueAt {
		return ctx
	}
	clock := query.ClockFrom(ctx)
	clock.Deadlines = d.began
	return query.WithClock(ctx, clock)
}

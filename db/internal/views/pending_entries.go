package views

import (
	"cmp"
	"fmt"
	"strings"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// PendingEntries returns the pending entries of a range of references, including those that have
// ended. It may leave out those that the scan does not want. They are in byte order of reference
// and client, unless scan.Page allows log order.
func (v *View) PendingEntries(scan books.PendingScan) (sql.Cursor[books.Pending], error) {
	rules, err := v.Rules()
	if err != nil {
		return nil, err
	}
	// The name of a pending entry is its reference, a zero byte and its client.
	var entries interface {
		next() (name string, _ journal.Pending, _ error)
		close()
	}
	if scan.Page != nil && scan.Keys == (books.Keys{}) && v.hasSecondary() {
		entries = v.newPendingPage(&scan)
	} else {
		entries = v.walkPending(&scan)
	}
	var row books.Pending
	next := func() (*books.Pending, error) {
		name, p, err := entries.next()
		if name == "" || err != nil {
			return nil, err
		}
		row = books.Pending{Pending: p, Rules: rules}
		row.Reference, row.Actor, _ = strings.Cut(name, "\x00")
		// A stopped payment shows the code with which it will expire, so that its owner can act
		// before the deadline.
		if p.State == journal.StatePending && rules >= juno.RulesShares {
			if stopped, err := state.IsStopped(v.l.store.StateAt(v.at), row.Actor, &p); err != nil {
				return nil, err
			} else if stopped {
				row.Code = juno.CodeKey
			}
		}
		if !scan.NoTags {
			row.Tags, _, err = v.tagsOf(row.Reference, row.Actor, p.Tags)
		}
		return &row, err
	}
	return &cursor[books.Pending]{ctx: v.ctx, next: next, end: entries.close}, nil
}

// parsePending returns the pending entry that a walk stands on.
func (v *View) parsePending(w *keyWalk) (journal.Pending, error) {
	p, err := journal.ParsePending(w.Value)
	if err != nil {
		err = v.l.store.Damaged(fmt.Errorf("element %.80q: %w", w.Key, err))
	}
	return p, err
}

// pendingEntry returns a pending entry as it was right after the entry at an index.
func (v *View) pendingEntry(q journal.Name, at juno.Index) (journal.Pending, bool, error) {
	key := journal.AppendPairKey(nil, journal.PendingPrefix, q.Reference, q.Client)
	return store.Parsed(v.l.store, key, at, journal.ParsePending)
}

// pendingOf returns the pending entry that a statement places, adjusts or ends, if there is one.
func pendingOf(st *effects.Applied, actor string) (journal.Name, bool) {
	switch {
	case st.Entry.Hold != nil:
		return journal.Name{Reference: st.Entry.Reference, Client: actor}, true
	// Any other statement with a target acts on a pending entry, except Tag.
	case st.Target != nil && st.Verb != journal.Annotate:
		return st.TargetName(actor), true
	}
	return journal.Name{}, false
}

// pendingOfOperation returns the pending entry that an operation places, adjusts, voids or expires,
// if it is one of those.
func pendingOfOperation(o *hopper.Op, actor string) (journal.Name, bool) {
	switch o.Kind {
	case "pending", "adjust", "void", "expire":
		// The value names the client that placed the entry. Without one, that is the actor.
		client, _ := o.Value.(hopper.Text)
		return journal.Name{Reference: o.Name, Client: cmp.Or(string(client), actor)}, true
	}
	return journal.Name{}, false
}

// byCaptured returns the log entries that changed a pending entry with the reference q.Captures.
func (v *View) byCaptured(q *lookup) (found spans, err error) {
	all, err := v.PendingEntries(books.PendingScan{Keys: books.Only(q.Captures), NoTags: true})
	if err != nil {
		return nil, err
	}
	defer all.Close()
	for {
		p, err := all.Next()
		if p == nil || err != nil {
			return found, err
		}
		key := journal.AppendPairKey(nil, journal.PendingPrefix, p.Reference, p.Actor)
		if found, err = v.addChanges(found, key); err != nil {
			return nil, err
		}
	}
}

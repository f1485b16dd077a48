package typed

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"juno"
	sqlquery "juno/internal/query"
)

// place is the position of a statement: the log index of its command, and its number within the
// command. The tables call these log_index and entry.
type place struct{ index, entry int64 }

// wholeGroup is the value of place.entry that names no single statement. In lifeEvent.reverses it
// means that the event reverses a whole group, or nothing if the index is 0.
const wholeGroup = -1

// lifeEvent is an event with its position, and the position of the entry that it reverses.
type lifeEvent struct {
	juno.PaymentEvent
	place
	reverses place
}

// life collects the events of one payment. All its queries read the ledger as of the log index at.
// After an error it runs no further query.
type life struct {
	ctx    context.Context
	query  Query
	at     juno.Index
	events []lifeEvent
	err    error
}

// LifeOfEntry returns juno.PostedEntry.Life of the journal entry with the number entry in the
// command at index. It reads the ledger as of the log index at.
func LifeOfEntry(
	ctx context.Context, query Query, index juno.Index, entry int64, at juno.Index,
) ([]juno.PaymentEvent, error) {
	l := life{ctx: ctx, query: query, at: at}
	return l.around(l.entryAt(place{int64(index), entry}))
}

// lifeOfReference is LifeOfEntry for the entry with a reference.
func lifeOfReference(
	ctx context.Context, query Query, reference string, index, at juno.Index,
) ([]juno.PaymentEvent, error) {
	l := life{ctx: ctx, query: query, at: at}
	return l.around(l.entries(int64(index), "j.log_index = ?2 AND j.reference = ?3",
		juno.IndexValue(index), juno.TextValue(reference)))
}

// LifeOfPending returns juno.PendingEntry.Life of the pending entry that the command at the log
// index placed has made under a reference.
func LifeOfPending(
	ctx context.Context, query Query, reference string, placed, at juno.Index,
) ([]juno.PaymentEvent, error) {
	l := life{ctx: ctx, query: query, at: at}
	l.addPending(reference, int64(placed))
	return l.result()
}

// around returns the life of the payment that a journal entry belongs to. first holds that entry,
// or is empty if it was not found. around first goes back to where the payment began: from a
// reversal to the original entry, and from a capture to its pending entry. From there it collects
// the later events.
func (l *life) around(first []lifeEvent) ([]juno.PaymentEvent, error) {
	// Stop at an entry that does not reverse one single entry, or whose original cannot be read.
	for len(first) > 0 && first[0].reverses.entry != wholeGroup {
		earlier := l.entryAt(first[0].reverses)
		if len(earlier) == 0 {
			break
		}
		first = earlier
	}
	if len(first) > 0 && first[0].Event == "captured" {
		for _, row := range l.rows(first[0].index, "SELECT placed_index FROM pending_changes "+
			"WHERE log_index = ?1 AND entry = ?2 LIMIT 1", juno.IntegerValue(first[0].entry)) {
			l.addPending(first[0].Of, row[0].Integer)
		}
	} else {
		l.addWithReversals(first)
	}
	// A payment that was only posted has an empty life; see juno.PostedEntry.Life.
	if len(l.events) == 1 && l.events[0].Event == "posted" {
		l.events = nil
	}
	return l.result()
}

// result returns the collected events in the order of the log.
func (l *life) result() (all []juno.PaymentEvent, _ error) {
	slices.SortStableFunc(l.events, func(a, b lifeEvent) int {
		return cmp.Or(cmp.Compare(a.index, b.index), cmp.Compare(a.entry, b.entry))
	})
	for _, e := range l.events {
		all = append(all, e.PaymentEvent)
	}
	return all, l.err
}

// rows runs a query whose first parameter is from, the first log index to read. If the ledger lacks
// those entries, it reads from the first one that the ledger has.
func (l *life) rows(from int64, text string, args ...juno.Value) (rows [][]juno.Value) {
	if l.err != nil {
		return nil
	}
	args = append([]juno.Value{juno.IntegerValue(from)}, args...)
	rows, _, l.err = l.query.All(l.ctx, l.at, text, args...)
	if gap, ok := sqlquery.AsMissingHistory(l.err); ok {
		args[0] = juno.IndexValue(gap.Last + 1)
		rows, _, l.err = l.query.All(l.ctx, l.at, text, args...)
	}
	return rows
}

func (l *life) entryAt(p place) []lifeEvent {
	return l.entries(p.index, "j.log_index = ?2 AND j.entry = ?3", juno.IntegerValue(p.index),
		juno.IntegerValue(p.entry))
}

// entries returns an event for each journal entry from a log index on that meets a condition. In
// where, j is the table journal, and args are the parameters from ?2 on.
func (l *life) entries(from int64, where string, args ...juno.Value) (all []lifeEvent) {
	for _, row := range l.rows(from, "SELECT j.log_index, j.entry, j.committed_at, j.actor, "+
		"j.reference, p.account, p.side, p.currency, p.amount, j.forced, j.captures_reference, "+
		"j.reverses_reference, j.reverses, coalesce(j.reverses_entry, -1) "+
		"FROM journal j CROSS JOIN postings p WHERE p.log_index = j.log_index "+
		"AND p.entry = j.entry AND j.log_index >= ?1 AND "+where+
		" ORDER BY j.log_index, j.entry, p.op, p.side DESC", args...) {
		all = l.appendPosting(all, row)
		e := &all[len(all)-1]
		// Columns 9 to 13 are forced, captures_reference, reverses_reference, reverses and
		// reverses_entry. At most one of the two references is set.
		e.Event, e.Force, e.Of = "posted", row[9].Integer != 0, row[10].Text+row[11].Text
		e.reverses = place{row[12].Integer, row[13].Integer}
		if row[10].Text != "" {
			e.Event = "captured"
		} else if e.reverses.index != 0 {
			e.Event = "reversed"
		}
	}
	return all
}

// appendPosting adds the posting of a row to the last event if that has the same place, and
// otherwise to a new one. The row begins with the columns log_index, entry, committed_at, actor,
// reference, account, side, currency and amount.
func (l *life) appendPosting(all []lifeEvent, row []juno.Value) []lifeEvent {
	if at := (place{row[0].Integer, row[1].Integer}); len(all) == 0 || all[len(all)-1].place != at {
		all = append(all, lifeEvent{place: at, PaymentEvent: juno.PaymentEvent{
			Index: juno.Index(at.index), CommittedAt: TimeOf(row[2], &l.err), Client: row[3].Text,
			Reference: row[4].Text,
		}})
	}
	e := &all[len(all)-1]
	e.Postings = append(e.Postings, postingOf(row[5:], &l.err))
	return all
}

// addPending adds the changes of a pending entry, its captures and their reversals.
func (l *life) addPending(reference string, placed int64) {
	var changes []lifeEvent
	captured, name := map[place]bool{}, juno.TextValue(reference)
	for _, row := range l.rows(placed, "SELECT log_index, entry, committed_at, actor, reference, "+
		"account, side, currency, iif(event IN ('placed', 'adjusted'), amount, released), event, "+
		"iif(state = 'pending', expires_at, NULL) FROM pending_changes WHERE log_index >= ?1 "+
		"AND reference = ?2 AND placed_index = ?3 ORDER BY log_index, entry",
		name, juno.IntegerValue(placed)) {
		event := row[9].Text
		// A capture becomes an event through its journal entry, below. Its row here only adds the
		// amount that the capture has released instead of paying (column 8), if there is any.
		if event == "captured" {
			captured[place{row[0].Integer, row[1].Integer}], event = true, "released"
			if AmountOf(row[8], &l.err).Sign() == 0 {
				continue
			}
		}
		changes = l.appendPosting(changes, row)
		e := &changes[len(changes)-1]
		e.Event, e.ExpiresAt = event, TimeOf(row[10], &l.err)
	}
	if len(captured) > 0 {
		l.addWithReversals(slices.DeleteFunc(l.entries(placed, "j.captures_reference = ?2", name),
			func(e lifeEvent) bool { return !captured[e.place] }))
	}
	l.events = append(l.events, changes...) // last, so that a release follows its capture
}

// reversedPerQuery bounds the entries whose reversals one query asks for.
const reversedPerQuery = 500

// addWithReversals adds the journal entries in rest, the entries that reverse them, the entries
// that reverse those, and so on.
func (l *life) addWithReversals(rest []lifeEvent) {
	seen := map[place]bool{}
	for len(rest) > 0 {
		n := min(len(rest), reversedPerQuery)
		reversed, from := map[place]bool{}, rest[0].index
		// The indexes are arguments, so that the nodes need no new plan for each lookup.
		indexes, marks := make([]juno.Value, n), make([]string, n)
		for i, e := range rest[:n] {
			reversed[e.place], reversed[place{e.index, wholeGroup}] = true, true
			indexes[i], marks[i] = juno.IntegerValue(e.index), fmt.Sprint("?", i+2)
			from = min(from, e.index)
		}
		l.events, rest = append(l.events, rest[:n]...), rest[n:]
		where := "j.reverses IN (" + strings.Join(marks, ", ") + ")"
		for _, e := range l.entries(from, where, indexes...) {
			if reversed[e.reverses] && !seen[e.place] {
				seen[e.place], rest = true, append(rest, e)
			}
		}
	}
}

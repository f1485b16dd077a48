package gateway

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"juno"
)

// feedPending reads the events of pending entries, except captures, which are journal entries. The
// column value is the quoted name of the pending entry's client, if that differs from the actor.
// The filter on kind is an expression so that the planner reads the log once, and not once for each
// kind.
const feedPending = "SELECT log_index, CASE kind WHEN 'pending' THEN 'placed' " +
	"WHEN 'adjust' THEN 'adjusted' WHEN 'void' THEN 'voided' ELSE 'expired' END, " +
	"name, actor, value FROM operations WHERE log_index >= ? AND log_index < ? " +
	"AND kind || '' IN ('pending', 'adjust', 'void', 'expire') ORDER BY log_index, op"

// mayChangePending reports whether the entry may place, adjust, void or expire a pending entry. It
// is a cheap test of the command's text, which errs towards true, and spares most feeds the query
// feedPending. AdjustAccount contains the word Adjust, but is an unrelated command.
func (s *subject) mayChangePending() bool {
	return s.step || s.limited || strings.Contains(s.text, "pending") ||
		strings.Contains(s.text, "Void") ||
		strings.Count(s.text, "Adjust") > strings.Count(s.text, "AdjustAccount")
}

// appendPending appends the member "pending" of an entry, unless it changed no pending entry.
func (j *journalReader) appendPending(ctx context.Context, b []byte, index int64) ([]byte, error) {
	if err := j.open(ctx, &j.pending, feedPending, index); err != nil {
		return b, err
	}
	before, after := `,"pending":[{`, ""
	for p := &j.pending; p.at(index); p.next() {
		// The member actor names the client of the pending entry. That is the column value if it is
		// set, and otherwise the column actor.
		event := []juno.Value{p.row[1], p.row[2], p.row[3]}
		if of := p.row[4]; of.Kind != juno.Null {
			client, err := strconv.Unquote(of.Text)
			if err != nil {
				return b, fmt.Errorf("entry %d names the client %s: %w", index, of.Text, err)
			}
			event[2] = juno.TextValue(client)
		}
		b = appendFields(append(b, before...), event, "event", "reference", "actor")
		b, before, after = append(b, '}'), ",{", "]"
	}
	return append(b, after...), j.pending.err()
}

// feedChanges selects one row for each posting of an event: first the event's fields, then the
// posting's.
const feedChanges = "SELECT log_index, entry, event, reference, actor, holder, state, " +
	"expires_at, scheduled, error_code, account, iif(side = 'D', 'debit', 'credit'), currency, " +
	"amount, delta, captured, released FROM pending_changes " +
	"WHERE log_index >= ? AND log_index < ? ORDER BY log_index, entry"

// appendChanges appends the member "pending_changes" of an entry, unless it changed no pending
// entry.
func (j *journalReader) appendChanges(ctx context.Context, b []byte, index int64) ([]byte, error) {
	c := &j.changes
	if err := j.open(ctx, c, feedChanges, index); err != nil {
		return b, err
	}
	before, after := `,"pending_changes":[{`, ""
	for c.at(index) {
		b = appendFields(append(b, before...), c.row[2:], "event", "reference", "actor", "holder",
			"state", "expires_at")
		// The columns 8 and 9 are scheduled and error_code.
		if c.row[8].Integer != 0 {
			b = append(b, `,"scheduled":true`...)
		}
		if c.row[9].Kind != juno.Null {
			b = appendFields(append(b, ','), c.row[9:], "code")
		}
		before = `,"postings":[{`
		// The consecutive rows with the same value of the column entry are the postings of one
		// event.
		for place := c.row[1].Integer; c.at(index) && c.row[1].Integer == place; c.next() {
			b = appendFields(append(b, before...), c.row[10:], "account", "side", "currency",
				"amount", "delta", "captured", "released")
			b, before = append(b, '}'), ",{"
		}
		b, after = append(b, "]}"...), "]"
	}
	return append(b, after...), c.err()
}

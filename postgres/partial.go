package postgres

import (
	"juno"
	"juno/internal/query"
)

// A ledger that begins with a snapshot lacks the entries before it. A result of this protocol has
// no place to say so, and drivers hide warnings. So a query that needs those entries is an error,
// unless the session has set juno.partial. One that only shows cells without them gets a warning.

const partialHint = "; SET juno.partial = on accepts a result that lacks entries"

// warnedRows send their notes after the last row.
type warnedRows struct {
	query.Rows
	session *session
}

// warnIfPartial returns rows that tell the client which entries they lack.
func (s *session) warnIfPartial(rows juno.Rows) juno.Rows {
	return warnedRows{query.Wrap(rows), s}
}

// Next implements juno.Rows.
func (r warnedRows) Next() ([]juno.Value, bool) {
	row, ok := r.Rows.Next()
	if !ok && r.Err() == nil {
		r.session.sendNotes(r.Notes())
	}
	return row, ok
}

// sendNotes sends each note as a warning.
func (s *session) sendNotes(notes []query.Note) {
	for _, note := range notes {
		s.notice("WARNING", "01000", note.Text, "")
	}
}

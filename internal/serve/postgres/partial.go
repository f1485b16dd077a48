package postgres

import (
	"juno"
	"juno/internal/query"
)

// A ledger that begins with a snapshot lacks the log entries before it. A result in PostgreSQL's
// protocol has no field to say so, and drivers hide warnings. So a query whose rows need those
// entries is an error, unless the session has set juno.partial. That setting has no effect on
// INSERT … SELECT, or on a gateway with --connect. A query that lacks only some cells gets a
// warning. The ledger describes what a result lacks in notes (query.Note).

const partialHint = "; SET juno.partial = on accepts a result that lacks entries"

// warnedRows is a result that sends its notes to the client as warnings, after the last row.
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

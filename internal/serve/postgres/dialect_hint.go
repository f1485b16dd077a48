package postgres

import (
	"errors"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/query"
)

// A query that was written for Juno's shell may fail in the dialect postgres. The port never runs
// it in the other dialect by itself, because types and comparisons mean something else there. It
// names the setting in the error's hint.

// dialectHint is the hint for a failed query that the dialect juno accepts.
const dialectHint = "if the query is written for Juno's shell, select that dialect with " +
	"SET juno.dialect = juno"

// dialectStates are the SQLSTATEs which say that the dialect postgres lacks something: a feature, a
// range of numbers, a table, or a form of recursion. Errors of syntax, columns, types and grouping
// are not among them. Those are usually mistakes, such as 5 < amount < 10, to which the dialect
// juno would give a meaning that their author did not intend.
var dialectStates = []string{"0A000", "22003", "42P01", "42P19"}

// failedQuery is an error with the text of the statement that has caused it in the dialect
// postgres, such as "SELECT coalesce(memo, 0) FROM transfers".
type failedQuery struct {
	error
	text string
}

// Unwrap returns the error itself.
func (f *failedQuery) Unwrap() error { return f.error }

// ofQuery adds the text of a statement to its error, if the statement was read in the dialect
// postgres and the error has no text yet. with has the settings with which it was read. The
// session's own settings cannot tell later, because the error rolls back a SET of its transaction.
func ofQuery(with query.Settings, text string, err error) error {
	if _, has := errors.AsType[*failedQuery](err); has || with.Dialect == juno.DialectJuno {
		return err
	}
	return &failedQuery{err, text}
}

// ofInsertedRows adds the query of an INSERT … SELECT to the error of that write.
func ofInsertedRows(p *prepared, w *juno.Write, err error) error {
	if w.Rows == nil {
		return err
	}
	_, start, _ := query.Cut(w.Rows.Text) // the write has been parsed, so the prefix is valid
	return ofQuery(p.with, w.Rows.Text[start:], err)
}

// suggestDialect adds dialectHint to r, the response to err, if err comes from a query in the
// dialect postgres, and the dialect juno can resolve that query.
func (s *session) suggestDialect(r *pgproto3.ErrorResponse, err error) {
	failed, isQuery := errors.AsType[*failedQuery](err)
	if !isQuery || !slices.Contains(dialectStates, r.Code) {
		return
	}
	// The session's setting has no effect on a query that names its own dialect.
	if own, _, err := query.Cut(failed.text); err != nil || own.Dialect != "" {
		return
	}
	key := textKey{s.statementSettings(), failed.text}
	key.with.Dialect = juno.DialectJuno
	read, err := s.readText(key)
	// Types is nil for a write, and for a query whose tables are unknown.
	if err != nil || !usesLedger(read.statement) || read.statement.Types == nil {
		return
	}
	r.Hint = strings.TrimPrefix(strings.TrimSuffix(r.Hint, ".")+"; "+dialectHint, "; ")
}

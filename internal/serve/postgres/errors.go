package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/outcome"
	"juno/internal/query"
	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
)

// failure is an error with the fields of PostgreSQL's ErrorResponse.
type failure struct {
	state   string // SQLSTATE
	message string
	detail  string
	hint    string
}

// Error implements error.
func (f *failure) Error() string { return f.message }

func fail(state, format string, args ...any) *failure {
	return &failure{state: state, message: fmt.Sprintf(format, args...)}
}

// advise sets the hint of the error, which says what the user can do.
func (f *failure) advise(hint string) *failure {
	f.hint = hint
	return f
}

// misplaced wraps an error of a statement whose offset refers to a text with a prefix. It maps the
// offset back to the text that the client sent.
type misplaced struct {
	error
	// text is the text that the client sent.
	text string
	// offset converts a byte offset of the error to one in text.
	offset func(int) int
}

// Unwrap returns the error itself.
func (m *misplaced) Unwrap() error { return m.error }

var (
	errCanceled = fail("57014", "canceling statement due to user request")
	errTimeout  = fail("57014", "canceling statement due to statement timeout")
	errClosing  = fail("57P01", "the server is closing")
)

// states maps the errors of a ledger to SQLSTATEs and hints. The first match applies.
var states = []struct {
	err   error
	state string
	hint  string
}{
	{
		unfit.ErrUnconfirmed, "57P03",
		"Connect to another node, or SET juno.read = 'local' to accept a result that may be stale.",
	},
	{caller.ErrRevoked, "28000", ""},
	{juno.ErrSigner, "58000", "Nothing was sent. Try again when the key is available."},
	{
		outcome.ErrReplaced, "58000",
		"Nothing was executed. Send it again to the ledger's new primary.",
	},
	{scope.ErrForbidden, scope.StateForbidden, ""},
	{unfit.ErrCopy, "25006", "Send it to the ledger's primary."},
	{unfit.ErrUnfit, "57P03", ""}, // before ErrBusy and ErrNoQuorum, which it may also match
	{juno.ErrBusy, "53400", "Try again in a moment."},
	// This also matches ErrReused, whose SQLSTATE would suggest that the payment was made.
	{juno.ErrTooOld, "40001", "Nothing was paid under this number. Take a new one."},
	{juno.ErrReused, "23505", transaction.ReusedHint},
	{juno.ErrHalted, "57P03", ""},
	{juno.ErrReadOnly, "25006", "Ask a server that has the key of its node."},
	{transaction.ErrNoWriteQuorum, "57P03", "Writes need a quorum. See juno status."},
	{juno.ErrNoQuorum, "57P03", "SET juno.read = 'local' asks one node. Writes need a quorum."},
	{juno.ErrMissing, "02000", ""},
	{juno.ErrLocal, "0A000", "SET juno.read = 'local' asks one node."},
	{context.DeadlineExceeded, "57014", ""},
	{context.Canceled, "57014", ""},
}

// responseTo converts an error to the message that the client gets.
func responseTo(err error) *pgproto3.ErrorResponse {
	r := &pgproto3.ErrorResponse{Severity: "ERROR", SeverityUnlocalized: "ERROR", Code: "XX000"}
	var f *failure
	var d *dialect.Error
	var q *juno.QueryError
	var m *misplaced
	var t *transaction.Error
	var full *budget.Refusal
	note := ""
	// A CommittedError wraps an error to say which earlier writes have committed all the same. Its
	// note goes at the end of the message.
	for c := new(transaction.CommittedError); errors.As(err, &c); err = c.Err {
		note = c.Note() + note
	}
	switch {
	case outcome.IsUnknown(err):
		r.Code, r.Message = "08007", err.Error()
		r.Hint = "It may have been applied, or be applied later."
	case errors.As(transaction.Explain(err), &t):
		r.Code, r.Message, r.Detail, r.Hint = t.State, t.Message, t.Detail, t.Hint
	case errors.As(err, &f):
		r.Code, r.Message, r.Detail, r.Hint = f.state, f.message, f.detail, f.hint
	case errors.As(err, &full):
		r.Code, r.Message, r.Hint = stateOfRefusal(full), full.Message, full.Hint
		if full.Limit == budget.Size {
			r.Detail = budget.CodeFull + "."
		}
	case errors.As(err, &q):
		r.Code, r.Message, r.Hint = cmp.Or(query.StateOf(q), dialect.StateSyntax), q.Message, q.Hint
		if r.Code == query.StateNotHeld && !query.IsMissing(q, query.MissingForReport) {
			r.Hint += partialHint
		}
		if errors.As(err, &d) {
			r.Code = d.State
		}
		if errors.As(err, &m) && q.Offset >= 0 {
			r.Position = positionOf(m.text, m.offset(q.Offset))
		}
	default:
		r.Code, r.Message = cmp.Or(query.StateOf(err), r.Code), err.Error()
		for _, s := range states {
			if errors.Is(err, s.err) {
				r.Code, r.Hint = s.state, s.hint
				break
			}
		}
	}
	r.Message = shortened(r.Message) + note
	for _, s := range []*string{&r.Message, &r.Detail, &r.Hint} {
		*s = strings.ReplaceAll(*s, "\x00", "") // it ends a field
	}
	return r
}

// errorBytesMax limits the message of an error, which can quote a value of megabytes. An error
// cannot be refused for lack of memory, and waits for its client like any other answer. The limit
// is above the longest refusal of a command.
const errorBytesMax = 2 * juno.ResultTextBytesMax

// shortened cuts a message at errorBytesMax.
func shortened(message string) string {
	if len(message) <= errorBytesMax {
		return message
	}
	return strings.ToValidUTF8(message[:errorBytesMax], "") + "…"
}

// positionOf converts a byte offset to a position in characters, from 1.
func positionOf(text string, offset int) int32 {
	return int32(utf8.RuneCountInString(text[:min(max(offset, 0), len(text))]) + 1)
}

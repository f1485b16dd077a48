package transaction

import (
	"cmp"
	"errors"
	"fmt"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/outcome"
	"juno/internal/query"
)

// Error is a failed statement, with the fields of a PostgreSQL error.
type Error struct {
	State   string // SQLSTATE
	Message string
	Detail  string
	Hint    string
	// Refusal is the ledger's refusal, if that is the cause. Its Index is 0 if it is not logged.
	Refusal *juno.Outcome
	// Write is the number of the buffered statement that was refused, from 1, or 0. It may be an
	// earlier one than the statement that has failed: see Statement.Deferred.
	Write int
}

// Error implements error.
func (e *Error) Error() string { return e.Message }

// fail returns an error with a SQLSTATE, which is PostgreSQL's code of five characters.
func fail(state, format string, args ...any) *Error {
	return &Error{State: state, Message: fmt.Sprintf(format, args...)}
}

func (e *Error) advise(hint string) *Error {
	e.Hint = hint
	return e
}

// ErrAborted refuses a statement in a block that has failed.
var ErrAborted = fail("25P02",
	"current transaction is aborted, commands ignored until end of transaction block")

// ErrNoWriteQuorum is the juno.ErrNoQuorum of a write. Unlike a query, a write cannot avoid it by
// asking for a weaker read consistency.
var ErrNoWriteQuorum = fmt.Errorf("nothing was sent: %w", juno.ErrNoQuorum)

// OfWrite makes the juno.ErrNoQuorum of a query that a write has run an ErrNoWriteQuorum, so that
// no front end advises a local read. It returns any other error, and nil, unchanged.
func OfWrite(err error) error {
	if !errors.Is(err, juno.ErrNoQuorum) || outcome.IsUnknown(err) {
		return err
	}
	return noWriteQuorum{err}
}

// noWriteQuorum is an ErrNoWriteQuorum with the message of another error.
type noWriteQuorum struct{ error }

// Unwrap returns both errors.
func (e noWriteQuorum) Unwrap() []error { return []error{e.error, ErrNoWriteQuorum} }

// UnknownError is a submission that may or may not be in the log. It is a juno.ErrUnknown.
type UnknownError struct {
	Err error
	// First is the first of Count request numbers. If the submission is sent again under them, it
	// is executed at most once. Count is 0 for a transaction that is an atomic batch, which cannot
	// be sent again.
	First juno.RequestID
	Count int
}

// Error implements error.
func (e *UnknownError) Error() string { return e.Err.Error() }

// Unwrap returns Err.
func (e *UnknownError) Unwrap() error { return e.Err }

// refusedStates maps the codes of refusals to SQLSTATEs. Refused uses 23000 for a code that is not
// listed, except if several writes have used up the gas that they share.
var refusedStates = map[juno.Code]string{
	juno.CodeFunds: "23514", juno.CodeAmount: "23514", juno.CodeScale: "22003",
	juno.CodeRange: "22003", juno.CodeNumSize: "22003", juno.CodeLiteral: "22P02",
	juno.CodeAccount: "23503", juno.CodeCurrency: "23503", juno.CodeExists: "23505",
	juno.CodeReserved: "42939", juno.CodeAuth: "42501", juno.CodeKey: "28000",
	juno.CodeSyntax: "42601", juno.CodeLanguage: "0A000", juno.CodeSize: "54000",
	juno.CodeBalance: "23514", juno.CodeCeiling: "23514", juno.CodePeriod: "23514",
	juno.CodeReference: "23505", juno.CodeReversed: "23505", juno.CodeStatus: "55000",
	juno.CodeName: "42602", juno.CodeConflict: "40001", juno.CodeQuota: "53100",
	juno.CodeBatch: "53400", juno.CodeID: "23505", juno.CodeExcess: "23514",
	juno.CodeSettled: "55000", juno.CodeDeadline: "55000", juno.CodeNoEntry: "42704",
	journal.CodeAssert: "23514", journal.CodeUndated: "55000",
}

// codeGas refuses a command that runs out of gas. gasUsedUp is its message if several writes have
// shared the gas.
const (
	codeGas   = juno.Code("E-GAS")
	gasUsedUp = "the transaction's gas is used up: its writes share the gas of one command"
)

// Refused returns the refusal of a command as an error.
func Refused(o juno.Outcome) *Error {
	e := fail(cmp.Or(refusedStates[o.Result.Code], "23000"), "%s", o.Result.Message)
	e.Detail, e.Refusal = string(o.Result.Code)+".", &o
	e.Hint = query.Caution(o.Result.Code, o.Result.Message)
	if o.Result.Code == codeGas && o.Result.Message == gasUsedUp {
		e.State, e.Hint = "54000", "Call fewer programs in each transaction."
	}
	if o.Index != 0 {
		e.Detail = fmt.Sprintf("%s, entry %d.", o.Result.Code, o.Index)
	}
	return e
}

// Explain converts the error of a query whose buffered writes no longer apply into the refusal of
// those writes. It returns any other error unchanged.
func Explain(err error) error {
	code, message, ok := query.Refused(err)
	if !ok {
		return err
	}
	_, message, _ = journal.Refused(message)
	return refusedEarlier(refusal(code, "%s", message))
}

// refusedEarlier returns the refusal of a write that has passed its trial before.
func refusedEarlier(o juno.Outcome) *Error {
	e := Refused(o)
	e.Message, e.Refusal = "an earlier write of the transaction is refused now: "+e.Message, nil
	return e
}

// refusedItem returns the refusal of an item as an error that names its statement and its row. it
// is nil if the refused item is not known.
func refusedItem(it *item, o juno.Outcome) *Error {
	e := Refused(o)
	// The items exceed the gas or the bytes of an atomic batch, so a retry would fail too.
	if o.Result.Code == juno.CodeBatch {
		e.State, e.Hint = "54000", writeLess
	}
	if it == nil {
		return e
	}
	if e.Write = it.statement; it.several {
		e.Message = fmt.Sprintf("row %d was refused: %s", it.rows[0]+1, e.Message)
	}
	return e
}

// refusal returns the outcome for a refusal that is not in the log.
func refusal(code juno.Code, format string, args ...any) juno.Outcome {
	return juno.Outcome{Result: juno.Result{
		Status: juno.StatusRefused, Code: code, Message: fmt.Sprintf(format, args...),
	}}
}

func isRefused(o juno.Outcome) bool { return o.Err == nil && o.Result.Status != juno.StatusOK }

// isDuplicate reports whether a command was refused because its reference or name is taken.
func isDuplicate(o juno.Outcome) bool {
	return o.Result.Code == juno.CodeReference || o.Result.Code == juno.CodeExists ||
		o.Result.Code == juno.CodeID
}

func insertedRowConflict() *Error {
	return serializationFailure("a concurrent write conflicts with an inserted row")
}

func serializationFailure(cause string) *Error {
	return fail("40001", "could not serialize access: %s", cause).
		advise("The transaction might succeed if retried.")
}

// WithCommitted adds to an error the entries that stay in the ledger, although an application would
// assume that they were rolled back. It returns err itself if there are none.
func WithCommitted(err error, entries string) error {
	if err == nil || entries == "" {
		return err
	}
	return &CommittedError{Err: err, Entries: entries}
}

// CommittedError is an error that occurred after some writes were committed. Entries names those.
type CommittedError struct {
	Err     error
	Entries string
}

// Error implements error.
func (e *CommittedError) Error() string { return e.Err.Error() + e.Note() }

// Note returns what follows the message of Err.
func (e *CommittedError) Note() string {
	return " (earlier statements stay committed: " + e.Entries + ")"
}

// Unwrap returns Err.
func (e *CommittedError) Unwrap() error { return e.Err }

// locate returns the item that the refusal of a group is about, given the item of each statement.
// It removes the statement's number from the message, because the application has not written a
// group.
func locate(r *juno.Result, owners []*item) *item {
	i, own, located := journal.Refused(r.Message)
	if r.Code == codeGas && len(owners) > 1 && owners[0] != owners[len(owners)-1] {
		// Several items have shared the gas. The ledger's message names only the gas that was left
		// for the last of them, which would mislead.
		r.Message, own = gasUsedUp, gasUsedUp
	}
	switch {
	case located && i < len(owners):
		r.Message = own
		return owners[i]
	case len(owners) == 1:
		return owners[0]
	}
	return nil
}

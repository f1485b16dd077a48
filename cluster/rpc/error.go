package rpc

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/outcome"
	"juno/internal/query"
)

// Code says why a request failed.
type Code uint8

// The codes. The numbers are part of the protocol.
const (
	CodeBusy        Code = 1  // not served now, as under load; nothing was accepted; retry soon
	CodeNoLeader    Code = 2  // node stopping, removed or between epochs; nothing accepted; retry
	CodeUnknown     Code = 3  // the command may or may not be in the log; ask again
	CodeRefused     Code = 4  // such as a bad signature, key or approval; see also stateReplaced
	CodeReused      Code = 5  // the request id was used for another command
	CodeTooOld      Code = 6  // the request id has left the client's window
	CodeMissing     Code = 7  // there is no such request, entry or snapshot
	CodeDeadline    Code = 8  // the request has timed out
	CodeCanceled    Code = 9  // the client or the node has cancelled the request
	CodeMalformed   Code = 10 // the frame is not valid in this protocol
	CodeUnsupported Code = 11 // this node does not support the request
	CodeQuery       Code = 12 // a SQL statement or another read is refused; see Offset and Hint
	CodeHalted      Code = 13 // the ledger is halted; it can be read
	CodeFailed      Code = 14 // the node failed for another reason, which Text gives
	CodeLocal       Code = 15 // the statement's result differs between nodes; ask one node
)

var codeTexts = [...]string{
	CodeBusy:        "busy: too much is waiting; try again in a moment",
	CodeNoLeader:    "no leader just now; try again in a moment",
	CodeUnknown:     "outcome unknown: resend it only with the same reference or request number",
	CodeRefused:     "refused",
	CodeReused:      "request number was used for another command",
	CodeTooOld:      "request number is too old to be used",
	CodeMissing:     "not there",
	CodeDeadline:    "not done in time",
	CodeCanceled:    "given up",
	CodeMalformed:   "malformed frame",
	CodeUnsupported: "this node does not do that",
	CodeQuery:       "statement refused",
	CodeHalted:      "the ledger is halted; it can be read",
	CodeFailed:      "the node failed",
	CodeLocal:       "each node has an answer of its own",
}

// Valid reports whether this program knows the code.
func (c Code) Valid() bool { return int(c) < len(codeTexts) && codeTexts[c] != "" }

// String returns what the code means, in words.
func (c Code) String() string {
	if c.Valid() {
		return codeTexts[c]
	}
	return fmt.Sprintf("code(%d)", uint8(c))
}

// Error is the response to a request that has failed. It ends the request.
//
// Body: code (1), text (text), offset + 1 (uvarint), hint (text), which may end with a SQLSTATE.
type Error struct {
	Code   Code
	Text   string
	Offset int    // the byte offset in the statement, for CodeQuery; -1 if there is none
	Hint   string // what the user can write instead; may be empty
}

// A Ledger may return these errors, wrapped or not, in addition to the errors of package juno that
// ErrorOf maps to codes.
var (
	ErrNoLeader    = newError(CodeNoLeader)
	ErrTooOld      = newError(CodeTooOld)
	ErrUnsupported = newError(CodeUnsupported)
	// ErrMalformed is a node's answer to a frame that is invalid in its version of the protocol.
	ErrMalformed = newError(CodeMalformed)
)

// newError returns an Error with the standard text of a code.
func newError(c Code) *Error { return &Error{Code: c, Text: c.String(), Offset: -1} }

func malformed(text string) *Error { return &Error{Code: CodeMalformed, Text: text, Offset: -1} }

// errorCode pairs an error that a Ledger may return with its code.
type errorCode struct {
	err  error
	code Code
}

// vocabulary lists the errors that survive the trip to the client: the server maps each to its
// code, and Error.Unwrap maps the code back. If an error wraps several of them, the first in this
// list wins.
var vocabulary = []errorCode{
	{juno.ErrUnknown, CodeUnknown},
	{juno.ErrHalted, CodeHalted},
	{juno.ErrBusy, CodeBusy},
	{juno.ErrTooOld, CodeTooOld}, // before ErrReused, which ErrTooOld also matches
	{juno.ErrReused, CodeReused},
	{juno.ErrRefused, CodeRefused},
	{juno.ErrMissing, CodeMissing},
	{juno.ErrLocal, CodeLocal},
}

// reasons lists further errors that the server maps to a code. The client cannot map these back.
var reasons = []errorCode{
	{context.DeadlineExceeded, CodeDeadline},
	{context.Canceled, CodeCanceled},
	{juno.ErrMalformed, CodeRefused},
	{juno.ErrUnknownKey, CodeRefused},
	{juno.ErrKeyNotValid, CodeRefused},
	{juno.ErrBadSignature, CodeRefused},
	{juno.ErrKeyExists, CodeRefused},
	{juno.ErrNotApproved, CodeRefused},
}

// Error returns the text, made safe to display, because it may come from an untrusted node.
func (e *Error) Error() string { return juno.Clean(e.Text) }

// Is reports whether target is an Error with the same code. A refusal that is marked with
// stateReplaced also matches outcome.ErrReplaced, which says that the node accepts no writes
// because another one has taken over.
func (e *Error) Is(target error) bool {
	if target == outcome.ErrReplaced {
		_, state := cutState(e.Hint)
		return e.Code == CodeRefused && state == stateReplaced
	}
	t, ok := target.(*Error)
	return ok && t.Code == e.Code
}

// Unwrap returns the error that the code stands for, such as juno.ErrBusy for CodeBusy. For a
// statement that read outside the client's scope, it returns scope.ErrForbidden. It returns nil if
// there is no such error.
func (e *Error) Unwrap() error {
	if _, state := cutState(e.Hint); e.Code == CodeQuery && state == scope.StateForbidden {
		return scope.ErrForbidden
	}
	for _, k := range vocabulary {
		if k.code == e.Code {
			return k.err
		}
	}
	return nil
}

// SQLState returns the SQLSTATE that the error had on the node, or "". For an error with CodeQuery,
// see AsQuery.
func (e *Error) SQLState() string { return query.RecoverState(e.Error()) }

// AsQuery converts an error with CodeQuery to a *juno.QueryError, with the cause that it had on the
// node. It returns any other error unchanged.
func (e *Error) AsQuery() error {
	if e.Code != CodeQuery {
		return e
	}
	hint, state := cutState(e.Hint)
	q := query.RecoverCause(&juno.QueryError{
		Message: juno.Clean(e.Text), Offset: e.Offset, Hint: juno.Clean(hint), Code: state,
	})
	if state == scope.StateForbidden {
		return scope.Forbidden(q)
	}
	return q
}

// stateInHint matches the SQLSTATE at the end of a hint. The frame has no field for it.
var stateInHint = regexp.MustCompile(`(?:^|; )SQLSTATE ([0-9A-Z]{5})$`)

// stateReplaced is the SQLSTATE that marks a CodeRefused as an outcome.ErrReplaced. That error has
// no code of its own, because a client rejects a code that it does not know.
const stateReplaced = "58000"

// withState appends a SQLSTATE to a hint, in the form that stateInHint matches.
func withState(hint, state string) string {
	if state == "" {
		return hint
	}
	return strings.TrimPrefix(hint+"; SQLSTATE "+state, "; ")
}

// cutState undoes withState. The state is empty if the hint has none.
func cutState(hint string) (rest, state string) {
	found := stateInHint.FindStringSubmatch(hint)
	if found == nil {
		return hint, ""
	}
	return strings.TrimSuffix(hint, found[0]), found[1]
}

// ErrorOf converts an error of a Ledger to the Error that is sent to the client.
func ErrorOf(err error) *Error {
	var own *Error
	var q *juno.QueryError
	switch {
	// An unknown outcome must be reported as CodeUnknown, whichever other errors it wraps. The loop
	// below does that.
	case outcome.IsUnknown(err):
	case errors.As(err, &own):
		e := *own
		e.Text = err.Error()
		return &e
	case errors.As(err, &q):
		return &Error{CodeQuery, q.Message, q.Offset, withState(q.Hint, q.Code)}
	}
	code := CodeFailed
	for _, k := range slices.Concat(vocabulary, reasons) {
		if errors.Is(err, k.err) {
			code = k.code
			break
		}
	}
	hint := ""
	if errors.Is(err, outcome.ErrReplaced) {
		hint = withState("", stateReplaced)
	}
	return &Error{Code: code, Text: err.Error(), Offset: -1, Hint: hint}
}

func (*Error) responseKind() ResponseKind { return KindError }

func (e *Error) appendTo(b []byte) []byte {
	b = juno.AppendText(append(b, byte(e.Code)), clip(e.Text))
	// The offset is sent plus one, so that "none", which is -1, needs no sign.
	b = juno.AppendUvarint(b, uint64(min(max(e.Offset, -1), QueryBytesMax)+1))
	return juno.AppendText(b, clip(e.Hint))
}

func decodeError(d *juno.Decoder) *Error {
	e := &Error{Code: Code(d.U8()), Text: d.Text(textBytesMax)}
	if d.Err() == nil && !e.Code.Valid() {
		d.Fail("unknown code %d", e.Code)
	}
	e.Offset = d.Count(QueryBytesMax+1) - 1
	e.Hint = d.Text(textBytesMax)
	return e
}

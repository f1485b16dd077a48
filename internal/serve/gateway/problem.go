package gateway

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/access/budget"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	writeoutcome "juno/internal/command/outcome"
	"juno/internal/query"
	"juno/internal/write/transaction"
)

// problem is an error response in the format of RFC 9457. It implements error.
type problem struct {
	Status int    `json:"status"`
	Title  string `json:"title"`
	// Code is the ledger's error code, such as "E-FUNDS".
	Code string `json:"code,omitempty"`
	// Reason says why a request number cannot be used, as reasonUsed or reasonTooOld, or is
	// reasonNoToken.
	Reason string `json:"reason,omitempty"`
	// Offset is the position of a mistake in a statement, in bytes from 0.
	Offset *int   `json:"offset,omitempty"`
	Hint   string `json:"hint,omitempty"`
	// Request is the path at which the command's outcome can be looked up.
	Request string `json:"request,omitempty"`
	// SQLState is the SQLSTATE of a refused statement.
	SQLState string `json:"sqlstate,omitempty"`
	// Entry is the position of the invalid entry in its batch, from 0.
	Entry *int `json:"entry,omitempty"`

	// after is sent as Retry-After, unless it is 0.
	after time.Duration
}

const (
	reasonUsed   = "number_used"
	reasonTooOld = "number_too_old"
	// reasonNoToken tells a token that does not exist from a book that does not.
	reasonNoToken = "no_such_token"
)

const hintTooOld = "It was not executed, and never will be. Send the command again under a new " +
	"number, or without one and with a reference or an Idempotency-Key."

// reasonOf returns the Reason of an error, if it has one.
func reasonOf(err error) string {
	switch {
	case errors.Is(err, juno.ErrTooOld):
		return reasonTooOld
	case errors.Is(err, juno.ErrReused):
		return reasonUsed
	}
	return ""
}

// Error implements error.
func (p *problem) Error() string { return p.Title }

// bad returns a problem with status 400, for a mistake of the caller.
func bad(title, hint string) *problem {
	return &problem{Status: http.StatusBadRequest, Title: title, Hint: hint}
}

// refuse writes a problem.
func refuse(w http.ResponseWriter, p *problem) {
	if p.after > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(int(max(1, p.after/time.Second))))
	}
	if p.Status == http.StatusUnauthorized {
		w.Header().Set("WWW-Authenticate", "Bearer")
	}
	writeProblem(w, p.Status, p)
}

// writeProblem writes the status and the JSON of an error response.
func writeProblem(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the caller has gone if this fails
}

// problems maps the errors of a ledger to HTTP responses, each with a status, a hint, and the value
// of Retry-After. The first match applies.
var problems = []struct {
	err    error
	status int
	hint   string
	after  time.Duration
}{
	{unfit.ErrUnconfirmed, http.StatusServiceUnavailable, localHint, time.Second},
	{caller.ErrRevoked, http.StatusUnauthorized, "Nothing was executed.", 0},
	{juno.ErrSigner, http.StatusServiceUnavailable, "Nothing was sent.", time.Second},
	{
		writeoutcome.ErrReplaced, http.StatusServiceUnavailable,
		"Nothing was executed. Send it again to the ledger's new primary.", time.Second,
	},
	{scope.ErrForbidden, http.StatusForbidden, "", 0},
	// An error may match both ErrUnfit and ErrBusy. ErrUnfit comes first, because clients try
	// another server after 503, but stay with this one after 429.
	{unfit.ErrUnfit, http.StatusServiceUnavailable, "GET /readyz says more.", time.Second},
	{juno.ErrBusy, http.StatusTooManyRequests, "", time.Second},
	// ErrTooOld also matches ErrReused.
	{juno.ErrTooOld, http.StatusConflict, hintTooOld, 0},
	{
		juno.ErrReused, http.StatusConflict,
		"If this is a retry, GET /v1/requests/{client}/{number} has the outcome of the first " +
			"attempt. Only for a new payment, GET /v1/keys/{key} says which number is free.", 0,
	},
	{juno.ErrPending, http.StatusConflict, "GET /v1/pending has its state.", 0},
	{juno.ErrHalted, http.StatusServiceUnavailable, "", time.Minute},
	{
		juno.ErrReadOnly, http.StatusForbidden,
		"Send commands to a gateway of the cluster, or of a directory with its node key.", 0,
	},
	{
		transaction.ErrNoWriteQuorum, http.StatusServiceUnavailable,
		"Writes need a quorum. GET /readyz says more.", time.Second,
	},
	{
		juno.ErrNoQuorum, http.StatusServiceUnavailable,
		"GET /readyz says more. A read with read=local needs no quorum.", time.Second,
	},
	{juno.ErrRefused, http.StatusUnprocessableEntity, "", 0},
	{juno.ErrMalformed, http.StatusUnprocessableEntity, "", 0},
	{juno.ErrUnknownKey, http.StatusUnprocessableEntity, "", 0},
	{juno.ErrKeyNotValid, http.StatusUnprocessableEntity, "", 0},
	{juno.ErrBadSignature, http.StatusUnprocessableEntity, "", 0},
	{juno.ErrMissing, http.StatusNotFound, "", 0},
	{juno.ErrLocal, http.StatusBadRequest, "", 0},
	{context.DeadlineExceeded, http.StatusGatewayTimeout, "", time.Second},
	{context.Canceled, http.StatusServiceUnavailable, "", time.Second},
}

// problemOf returns an error as a problem.
func problemOf(err error) *problem {
	var p *problem
	var q *juno.QueryError
	var invalid *juno.RefusalError
	var long *http.MaxBytesError
	var full *budget.Refusal
	switch {
	case errors.As(err, &p):
		return p
	case writeoutcome.IsUnknown(err):
		return &problem{
			Status: http.StatusGatewayTimeout, Title: err.Error(), after: time.Second,
			Hint: "Send the same bytes again: they are executed once.",
		}
	case errors.As(err, &q):
		p = bad(shortened(q.Message), q.Hint)
		if p.SQLState = q.Code; q.Offset >= 0 {
			p.Offset = &q.Offset
		}
		if errors.Is(err, scope.ErrForbidden) {
			p.Status = http.StatusForbidden
		}
		if query.Unavailable(q) {
			p.Status, p.after = http.StatusServiceUnavailable, 5*time.Second
		}
		return p
	case errors.As(err, &invalid):
		p = bad(invalid.Message, "")
		p.Code = string(invalid.Code)
		// These two refusals are about a well-formed command, so they get 422 instead of 400.
		if invalid.Code == juno.CodeBalance || invalid.Code == juno.CodeLanguage {
			p.Status = http.StatusUnprocessableEntity
		}
		return p
	case errors.As(err, &full):
		return problemOfLimit(full)
	case errors.As(err, &long):
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title:  "The request is longer than " + strconv.FormatInt(long.Limit, 10) + " bytes",
		}
	}
	for _, known := range problems {
		if errors.Is(err, known.err) {
			return &problem{
				Status: known.status, Title: err.Error(), Hint: known.hint, after: known.after,
				Reason: reasonOf(err),
			}
		}
	}
	return &problem{Status: http.StatusInternalServerError, Title: err.Error()}
}

// titleBytesMax limits the message of a refused statement, which can quote a value of megabytes.
// Encoding it takes several times its length, before the budget counts the response.
const titleBytesMax = 128 << 10

// shortened cuts a message at titleBytesMax.
func shortened(message string) string {
	if len(message) <= titleBytesMax {
		return message
	}
	return strings.ToValidUTF8(message[:titleBytesMax], "") + "…"
}

// problemOfLimit returns a refusal because of a limit that books and tokens share.
func problemOfLimit(r *budget.Refusal) *problem {
	p := &problem{
		Status: http.StatusTooManyRequests, Title: r.Message, Hint: r.Hint, after: time.Second,
	}
	// The book has reached its size limit, which a retry will not fix soon. Client libraries do not
	// wait for a Retry-After of an hour, unless the call's deadline is further away, so they report
	// the error at once.
	if r.Limit == budget.Size {
		p.Code, p.after = budget.CodeFull, time.Hour
	}
	return p
}

// orGone turns the error of a request for log entries into status 410 if they are no longer
// retained, so that no retry can bring them. It returns other errors unchanged.
func orGone(err error) error {
	q, ok := errors.AsType[*juno.QueryError](err)
	if !ok || !query.IsMissing(q, query.MissingEntries, query.MissingStateAtIndex) {
		return err
	}
	return &problem{
		Status: http.StatusGone, Title: q.Message, Hint: query.ArchiveHint,
		SQLState: query.StateNotHeld,
	}
}

// clip quotes a text that a caller sent, for an error message, and shortens it to 80 bytes.
func clip(s string) string {
	const bytesMax = 80
	if len(s) > bytesMax {
		s = s[:bytesMax] + "…"
	}
	return strconv.Quote(s)
}

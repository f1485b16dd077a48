// Package manage describes what a managing token may do at a gateway of many books: create a book,
// list the books, and list, issue and revoke their tokens. Package gateway has the HTTP routes, and
// package serve does the work. The subcommands juno token and juno status --books use the same
// types, so that the shell and the routes agree.
//
// Read manage.go first. token.go checks a new token, and writes its line.
package manage

import (
	"context"
	"fmt"

	"juno"
)

// Books are the books of one gateway. The methods may run concurrently, and each may be repeated.
// A method returns nil only once its change is in effect, and in the archive if the book has one.
// No gateway admits a token that it has revoked by then. Every error is an *Error.
type Books interface {
	// Create makes a book unless it exists, and returns the hash of its ledger.
	Create(ctx context.Context, book string) (juno.ClusterID, error)
	// List returns all books in the order of their names.
	List(ctx context.Context) ([]Status, error)
	// CheckRoot is for a gateway without an open book. It fails if the books have their primary
	// elsewhere, or must be restored or promoted first. The message names no book and no path.
	CheckRoot(ctx context.Context) error
	// Tokens returns the tokens of a book in the order of their names, including expired ones.
	Tokens(ctx context.Context, book string) ([]Token, error)
	// PutToken gives a book a token, in place of all its tokens of that name.
	PutToken(ctx context.Context, book string, t Token, secret string) error
	// RevokeToken removes all tokens of a name from a book.
	RevokeToken(ctx context.Context, book, name string) error
}

// Status describes one book, as in {Book: "north", State: "ok", LastIndex: 7}.
// docs/operate/TENANTS.md explains the names, which do not change. An age is -1 if no run of the
// job is recorded.
type Status struct {
	Book   string `json:"book"`
	Ledger string `json:"ledger"`
	// State is "ok", "closed", "copy", "full", "old" or "failed".
	State         string     `json:"state"`
	LastIndex     juno.Index `json:"last_index"`
	BackupIndex   juno.Index `json:"backup_index"`
	BackupAge     int64      `json:"backup_age_ms"`
	ArchivedIndex juno.Index `json:"archived_index"`
	ArchivedAge   int64      `json:"archived_age_ms"`
	Problem       string     `json:"problem"`
}

// Kind says what the caller can do about an Error. Nothing has changed, unless it is Unknown.
type Kind uint8

// The kinds of errors.
const (
	// Invalid is a mistake in the request.
	Invalid Kind = iota
	// NoBook means that the book does not exist.
	NoBook
	// NoToken means that the book has no token of that name.
	NoToken
	// Conflict lasts until the operator or the caller has changed something.
	Conflict
	// Unavailable means that the call may succeed later, or at another gateway.
	Unavailable
	// Unknown means that the call may have had an effect, and must be repeated.
	Unknown
)

// Error is why a call has failed, such as {NoBook, "there is no book acme"}.
type Error struct {
	Kind    Kind
	Message string
}

// Errorf returns an *Error with a formatted message.
func Errorf(kind Kind, format string, args ...any) error {
	return &Error{kind, fmt.Sprintf(format, args...)}
}

// Error implements error.
func (e *Error) Error() string { return e.Message }

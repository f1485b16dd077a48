// Package caller carries, in a context, the identity and rights of whoever sent a request to a
// server's HTTP, PostgreSQL or client port.
//
// Read caller.go first.
//
// A port creates a [Caller] for each session or request, and revokes it when its token loses a
// permission that the caller needs. Package serve calls [Caller.BeginWrite] before it submits
// commands, so a request that was admitted before the revocation cannot write after it. A write
// that has begun is allowed to finish, so that the client learns its outcome.
//
// A token is a named secret from the server's token file. It is limited if it has a scope, which
// confines it to some accounts (package scope). A client is the identity that signs commands in the
// ledger. A book is one of several ledgers that a server can serve.
package caller

import (
	"context"
	"errors"
	"log/slog"
	"sync"

	"juno/internal/access/scope"
)

// ErrRevoked refuses a caller whose token was removed or has lost a permission.
var ErrRevoked = errors.New("the token was revoked, has expired, or has lost permissions")

// Caller is one HTTP request, one PostgreSQL session, or one query of the client protocol. It is
// safe for concurrent use.
type Caller struct {
	Token   string // the token's name, never its secret; empty without authentication
	Port    string // "http", "postgres" or "client"
	Address string // the client's network address
	Cookie  bool   // the token came from a browser that has signed in
	Secret  string // the token, if the port knows it; the access log masks it

	Rights Rights // the token's rights; set after authentication

	Log *slog.Logger // the access log, for reads and logins; may be nil

	mu      sync.Mutex
	ended   error // the cause that was given to End, or nil
	writing bool  // the current request has begun a write
}

// Rights describe what a token may do. Submits allows writes, Plain denies them the rights of an
// operator, and Monitor allows seeing and ending the sessions of all tokens. For example, the token
// of "juno token till submit --accounts shop" has Submits, Plain, and a Scope with the prefix shop.
type Rights struct {
	Scope                   scope.Scope
	Submits, Plain, Monitor bool
}

// Include reports whether r allows everything that other allows.
func (r Rights) Include(other Rights) bool {
	return Within(other.Scope, r.Scope) && (r.Submits || !other.Submits) &&
		(!r.Plain || other.Plain || !other.Submits) && (r.Monitor || !other.Monitor)
}

type key struct{}

// With returns a context that carries c.
func With(ctx context.Context, c *Caller) context.Context {
	return context.WithValue(ctx, key{}, c)
}

// From returns the caller of a context, or an anonymous one if it has none.
func From(ctx context.Context) *Caller {
	if c, ok := ctx.Value(key{}).(*Caller); ok {
		return c
	}
	return &Caller{}
}

type readingKey struct{}

// Reading marks a context as belonging to a read for which no write waits. A busy server may queue
// such a read without delaying a write.
func Reading(ctx context.Context) context.Context {
	return context.WithValue(ctx, readingKey{}, true)
}

// IsReading reports whether a context is from Reading.
func IsReading(ctx context.Context) bool { return ctx.Value(readingKey{}) != nil }

// Revoke is End with the cause ErrRevoked.
func (c *Caller) Revoke() (writing bool) { return c.End(ErrRevoked) }

// End refuses all further requests and writes. It reports whether the current request has begun a
// write, and so must not be canceled.
func (c *Caller) End(cause error) (writing bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ended = cause
	return c.writing
}

// Writing reports whether the current request has begun a write.
func (c *Caller) Writing() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.writing
}

// BeginRequest is called before each request of a session, and forgets that the previous one wrote.
// After End it returns the cause that was given to End.
func (c *Caller) BeginRequest() error { return c.begin(false) }

// BeginWrite is called before commands are submitted. After End it returns the cause that was given
// to End, and the write must not be sent.
func (c *Caller) BeginWrite() error { return c.begin(true) }

func (c *Caller) begin(write bool) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended == nil {
		c.writing = write
	}
	return c.ended
}

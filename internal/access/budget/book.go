package budget

import (
	"fmt"
	"log/slog"
	"sync/atomic"

	"juno"
)

// Book is one ledger of a server, such as the ledger of the tenant north. It accounts for that
// ledger's use of the memory and the connections that all ledgers of the server share. A nil *Book
// has no limits.
type Book struct {
	// Name is empty for the only ledger of a server.
	Name string
	// BufferBytes is the memory that the book holds for buffered writes.
	BufferBytes atomic.Int64
	// Refusals and Evictions count, by Limit, the callers that were refused and that gave way.
	Refusals, Evictions [LimitCount]atomic.Int64

	log     *slog.Logger
	buffers *Buffers
	turn    chan struct{} // taken by the book's first caller that waits in Work
}

// Spooled returns the counter of the bytes that HTTP responses have in temporary storage while they
// wait for their readers. All books of a server share it.
func (b *Book) Spooled() *atomic.Int64 { return &b.buffers.spooled }

// Limit names a resource that books and tokens share.
type Limit int

// The limits.
const (
	Memory Limit = iota
	Connections
	Size // of a book's files
	LimitCount
)

// String returns the limit as the log and the metrics name it.
func (l Limit) String() string { return [...]string{"memory", "connections", "size"}[l] }

// CodeFull is the code of a Refusal because of Size. Unlike the other limits, this one does not
// clear by waiting, except for the retry of an earlier write. So a program must be able to tell it
// from them.
const CodeFull = "E-FULL"

// Refusal refuses or ends a caller because of a Limit. It is a juno.ErrBusy.
type Refusal struct {
	Limit         Limit
	Message, Hint string
}

// Error implements error.
func (r *Refusal) Error() string { return r.Message }

// Unwrap returns juno.ErrBusy.
func (r *Refusal) Unwrap() error { return juno.ErrBusy }

// Whose names the share of a token in a message, as in `token "web" of book "north"`. The text
// reveals nothing that the token's holder does not know already.
func (b *Book) Whose(token string) string {
	switch {
	case token == "":
		return "the anonymous user"
	case b.Name == "":
		return fmt.Sprintf("token %q", token)
	}
	return fmt.Sprintf("token %q of book %q", token, b.Name)
}

// NoteEviction logs and counts that a session or request of a token had to give way.
func (b *Book) NoteEviction(token, address string, why *Refusal) {
	b.Evictions[why.Limit].Add(1)
	b.log.Warn("a caller had to give way", "event", "evicted", "limit", why.Limit.String(),
		"token", token, "address", address, "why", why.Message)
}

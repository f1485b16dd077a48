package rpc

import (
	"context"
	"io"

	"juno"
)

// Ledger is the node as the server sees it. Its methods are called from several goroutines at a
// time. An error that wraps an *Error keeps its code, unless it reports an unknown outcome. ErrorOf
// assigns the codes of other errors.
type Ledger interface {
	// Genesis returns the ledger's genesis, which never changes.
	Genesis() *juno.Genesis
	// Epochs returns the proofs of all epoch changes in order, beginning with the one that ended
	// the epoch from. The caller must not change them.
	Epochs(from uint32) ([]juno.EpochChange, error)
	// State returns the node's current term and newest executed entry. It is called to answer a
	// Hello, an Ask, a Query or a Position, and must be cheap.
	State() State
	// Client returns the name of the client that owns a key at the end of the node's log, or "" if
	// none does. next is above every request id of that client in the log, committed or not.
	Client(key juno.KeyID) (name string, next juno.RequestID)
	// AsReader returns a context with the current scope of the client of a key, which may be
	// limited to some accounts (docs/operate/PRIVACY.md). The reads take the scope from their
	// context. AsReader waits only for a key whose registration the node has not executed yet.
	AsReader(ctx context.Context, key juno.PublicKey) (context.Context, error)

	// Submit hands a submission to the node and returns at once. The node receives submissions in
	// the order of the calls. done is called exactly once, from any goroutine. It gets one outcome
	// for each command, or the reason why the submission is not in the log, or ErrUnknown. The
	// payloads do not change after the call.
	//
	// The server sends only the outcomes that have Replayed set. A command that is executed for the
	// first time is answered when the node calls Server.Executed.
	Submit(s Submission, done func([]juno.Outcome, error))
	// Find returns the entry and the result of a request of the client that owns a key. The error
	// is ErrMissing if the request is not among the executed entries.
	Find(ctx context.Context, key juno.KeyID, request juno.RequestID) (
		juno.Entry, juno.Result, error)

	// Query waits until the node has executed the index at, and then starts a statement that reads
	// at that index, unless it has its own AS OF. If at is 0, it reads at the newest executed
	// index.
	Query(ctx context.Context, q juno.Query, at juno.Index) (juno.Rows, error)
	// Proof returns a detached commit certificate at index or later, or nil if the node has none.
	Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error)
	// Position returns the newest committed position, and the node's highest prepare certificate,
	// or else a commit certificate, in detached form. The certificate is nil if it holds none.
	Position(ctx context.Context) (juno.Pos, *juno.QuorumCertificate, error)

	// Accounts returns at most limit names of accounts that begin with prefix, in byte order.
	Accounts(ctx context.Context, prefix string, limit int) ([]string, error)
	// Receipt returns the proof of an entry as JSON.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)
	// Status returns the node's status report, in the order in which it is displayed.
	Status(ctx context.Context) ([]juno.Fact, error)
	// Admin submits an order that the administrators have signed. It may return before the order
	// takes effect.
	Admin(ctx context.Context, kind juno.Kind, payload []byte) error
	// Snapshots returns the snapshots that the node holds, oldest first.
	Snapshots(ctx context.Context) ([]juno.SnapshotInfo, error)
	// ExportAfter writes an export file to w, with the entries that follow after, at least through
	// upto.
	ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error
	// StartScrub starts a scrub, in which the node rereads its files to find damage. It returns the
	// number of scrubs that the node's report will show once this one is complete.
	StartScrub(ctx context.Context) (uint64, error)
}

// State is the progress of a node.
type State struct {
	Term juno.Term // the current term, which determines the epoch and the leader
	Head juno.Head // the newest executed entry
}

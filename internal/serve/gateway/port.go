package gateway

import (
	"context"

	"juno"
	"juno/internal/query"
)

// Ledger is what a gateway serves. Its methods may be called from many goroutines at once.
type Ledger interface {
	// Genesis returns the genesis, which identifies the ledger. It never changes.
	Genesis() *juno.Genesis

	// Head returns the newest entry that queries see.
	Head() juno.Head

	// AwaitExecuted waits until queries see an entry.
	AwaitExecuted(ctx context.Context, index juno.Index) error

	// Query starts one SQL statement. A refused one is a *juno.QueryError, here or from Rows.Err.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)

	// Carry relays the payload of a command that its client has signed, and waits for the outcome.
	// It returns the errors of package juno (ErrBusy, ErrUnknown, …). A ledger that takes a signed
	// batch here (docs/internals/FORMATS.md) returns its first command's outcome.
	Carry(ctx context.Context, payload []byte) (juno.Outcome, error)

	// ClientOf returns the client that owns a key, or "" if none does.
	ClientOf(ctx context.Context, key juno.KeyID) (string, error)

	// NextRequest returns a request number that the key's client has not used yet.
	NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error)

	// Receipt returns the proof of an entry as one JSON document, or an error if there is no such
	// entry.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)

	// Epochs returns the changes that have ended the epochs, beginning with the epoch from.
	Epochs(from uint32) ([]juno.EpochChange, error)

	// Report returns the node's own report of its status.
	Report(ctx context.Context) (*juno.NodeReport, error)

	// ConfirmsByDefault reports whether a read of a single node calls Confirm unless it asks to be
	// local. That is not so for a copy, whose readers have chosen the state that it has, unless
	// that copy follows a primary.
	ConfirmsByDefault() bool

	// Confirm waits until queries see every write that any node had acknowledged before the call.
	// Reads under the returned context are not stale. It is not called for a Cluster.
	Confirm(ctx context.Context) (context.Context, error)

	// Stale returns the warning for a read of a single node that may lack acknowledged writes, or
	// "". It is cheap.
	Stale(ctx context.Context) string

	// Writers returns the history of takeovers, in which a copy of a single-node ledger became the
	// one that writes, or "". Package lineage defines the format.
	Writers() string
}

// Reading is a level of read consistency.
type Reading string

// The levels are spelled as in the parameter read.
const (
	// ReadLocal trusts the result of one node.
	ReadLocal Reading = "local"
	// ReadQuorum requires a result that f+1 nodes have signed, where f nodes may be faulty. The
	// result includes every write that was acknowledged before. Data that differs from node to node
	// is read from one node. A gateway on a single node only waits until that node is up to date.
	ReadQuorum Reading = "quorum"
	// ReadOrdered is ReadQuorum, and also records the query in the log.
	ReadOrdered Reading = "ordered"
)

// Cluster is a Ledger that offers several levels of read consistency.
type Cluster interface {
	Ledger
	// Reading returns a view of the ledger whose queries use the given level.
	Reading(how Reading) Ledger
	// KnownHead returns the newest entry that is known without waiting. Head may wait until it
	// includes the previous write.
	KnownHead() juno.Head
}

// Vouched is a query result that names the nodes which have confirmed it.
type Vouched interface {
	juno.Rows
	// Vouchers returns for example "node1, node2 agree", or "" while the result is still arriving.
	Vouchers() string
}

// Partial is a query result from a ledger that may not retain its whole history.
type Partial interface {
	juno.Rows
	// Lacks returns the last log entry that is not retained if the query needed such entries, or 0
	// if the result is complete. It is called after the last row.
	Lacks() juno.Index
}

var _, _ = Vouched(query.Rows{}), Partial(query.Rows{})

// Signer signs texts with the key of a client that the gateway keeps, and submits them.
type Signer interface {
	// Name returns the client's name.
	Name() string
	// SubmitEach signs and submits the commands, and waits for their outcomes. An outcome with the
	// error juno.ErrUnknown still has its request number.
	SubmitEach(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
	// SubmitEachAt is SubmitEach with consecutive request numbers that begin at first. A command
	// that the log holds under its number is not executed again. If the log holds another command
	// under that number, the outcome has the error juno.ErrReused.
	SubmitEachAt(ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
		progress juno.Progress) ([]juno.Outcome, error)
}

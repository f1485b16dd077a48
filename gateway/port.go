package gateway

import (
	"context"

	"juno"
	"juno/internal/query"
)

// Ledger is what a gateway serves. Its methods may be called from many goroutines at once.
type Ledger interface {
	// Genesis names the ledger. It never changes.
	Genesis() *juno.Genesis

	// Head returns the newest entry that queries see.
	Head() juno.Head

	// AwaitExecuted waits until queries see an entry.
	AwaitExecuted(ctx context.Context, index juno.Index) error

	// Query starts one SQL statement. A refused one is a *juno.QueryError, here or from Rows.Err.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)

	// Submit hands on the payload of a command that its client has signed, and waits for what
	// became of it. The errors are those of package juno (ErrBusy, ErrUnknown, …). A ledger
	// that takes a signed batch here (docs/FORMATS.md) returns its first command's outcome.
	Submit(ctx context.Context, payload []byte) (juno.Outcome, error)

	// ClientOf returns whose key that is; "" for a key of nobody.
	ClientOf(ctx context.Context, key juno.KeyID) (string, error)

	// NextRequest returns a number that the client whose key that is has not used yet.
	NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error)

	// Receipt returns the proof of an entry as one JSON document; juno.ErrMissing: there is no such
	// entry.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)

	// Epochs returns what ended each epoch so far, from one on.
	Epochs(from uint32) ([]juno.EpochChange, error)

	// Report returns what the node says of itself.
	Report(ctx context.Context) (*juno.NodeReport, error)
}

// Reading says how much an answer is worth.
type Reading string

// The readings, as callers name them.
const (
	// ReadLocal is the word of one node.
	ReadLocal Reading = "local"
	// ReadQuorum is what f+1 nodes have signed, at or after everything acknowledged before.
	ReadQuorum Reading = "quorum"
	// ReadOrdered is that, and the log names the question.
	ReadOrdered Reading = "ordered"
)

// Cluster is a Ledger that can be read in several ways.
type Cluster interface {
	Ledger
	// Reading returns the ledger as it is read in one of them.
	Reading(how Reading) Ledger
}

// Vouched are rows that say who stands behind them.
type Vouched interface {
	juno.Rows
	// Vouchers returns for example "node1, node2 agree"; empty: the answer is still coming in.
	Vouchers() string
}

// Partial is an answer of a ledger that may not hold its whole history.
type Partial interface {
	juno.Rows
	// Lacks returns the last entry whose rows the answer lacks, 0 if it is whole. It is asked after
	// the last row.
	Lacks() juno.Index
}

var _, _ = Vouched(query.Rows{}), Partial(query.Rows{})

// Signer signs texts with the key of a client that the gateway keeps, and submits them.
type Signer interface {
	// Name returns the client.
	Name() string
	// Submit waits for what became of the commands. An outcome that is juno.ErrUnknown has the
	// number of its request, too.
	Submit(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
	// SubmitAt is Submit under numbers from first on. What the log holds under its number is not
	// executed again; if that is another command, the error is juno.ErrReused.
	SubmitAt(ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
		progress juno.Progress) ([]juno.Outcome, error)
}

package postgres

import (
	"context"

	"juno"
)

// Ledger is the ledger that a server serves. Its methods may be called from many goroutines at
// once.
type Ledger interface {
	// Genesis returns the genesis, which identifies the ledger. It never changes.
	Genesis() *juno.Genesis

	// Head returns the newest entry that queries see.
	Head() juno.Head

	// Schema returns the tables and functions that statements can name, as they are now.
	Schema(ctx context.Context) (juno.Schema, error)

	// Describe returns the kinds of a statement's arguments, by position, and its result columns,
	// without running it. The slice given has the kinds that are already known, and Null for the
	// others.
	Describe(ctx context.Context, text string, given []juno.ValueKind) (
		args []juno.ValueKind, columns []juno.Column, err error)

	// Query starts one SQL statement. A refused one is a *juno.QueryError, here or from Rows.Err.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)

	// ConfirmsByDefault reports whether juno.read is quorum in a new session on a single node.
	ConfirmsByDefault() bool

	// Confirm waits until queries see every write that any node had acknowledged before the call.
	// Reads under the returned context are not stale. It is not called for a Cluster.
	Confirm(ctx context.Context) (context.Context, error)

	// ParseWrite reads an INSERT or a CALL, and executes nothing.
	ParseWrite(text string, args []juno.Arg) (*juno.Write, error)

	// DescribeWrite is ParseWrite for a statement whose parameters have no values yet.
	DescribeWrite(text string) (*juno.Write, error)
}

// Signer signs texts with the key of a client, and submits them.
type Signer interface {
	// Name returns the client's name.
	Name() string
	// SubmitEach signs and submits the commands, and waits for their outcomes. An outcome with the
	// error juno.ErrUnknown still has its request number.
	SubmitEach(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
	// SubmitEachAt is SubmitEach with consecutive request numbers that begin at first. A command
	// that the log holds under its number is not executed again. If the log holds another command
	// under that number, the outcome has juno.ErrReused.
	SubmitEachAt(ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
		progress juno.Progress) ([]juno.Outcome, error)
	// Reserve takes numbers for SubmitEachAt that nobody else gets, and returns the first.
	Reserve(ctx context.Context, count int) (juno.RequestID, error)
}

// Reading is a level of read consistency.
type Reading string

// The levels are spelled as in SET juno.read.
const (
	// ReadLocal trusts the result of one node.
	ReadLocal Reading = "local"
	// ReadQuorum gives a result that includes every write that was acknowledged before. A Cluster
	// also requires that f+1 nodes have signed it, where f nodes may be faulty, but it reads
	// node-local data, such as the table nodes, as ReadLocal does.
	ReadQuorum Reading = "quorum"
	// ReadOrdered is ReadQuorum, and also records the query's hash in the log, unless the query
	// sets At. On a single node that needs Options.QueryOrdered.
	ReadOrdered Reading = "ordered"
)

// Cluster is a Ledger that offers several levels of read consistency.
type Cluster interface {
	Ledger
	// Reading returns a view of the ledger whose queries use the given level.
	Reading(how Reading) Ledger
}

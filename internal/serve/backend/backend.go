package backend

import (
	"context"

	"juno"
	"juno/client"
	"juno/internal/node/health"
	"juno/internal/serve/postgres"
)

// Backend is a ledger, in this process or on a cluster. Its methods may be called from many
// goroutines at once.
type Backend interface {
	// Genesis returns the genesis, which identifies the ledger. It never changes.
	Genesis() *juno.Genesis
	// Head returns the newest entry that is known here. It normally includes every write that
	// this backend has acknowledged. Right after a write to a cluster, that takes one round of
	// requests; see [Remote.Head] for the exceptions.
	Head() juno.Head
	// Alive blocks while a node in this process hangs, until ctx ends. It may fail if there is no
	// such node.
	Alive(ctx context.Context) error
	// AwaitExecuted waits until queries see an entry.
	AwaitExecuted(ctx context.Context, index juno.Index) error

	// Query starts one SQL statement. It sees every write that a Signer of this backend has
	// acknowledged. The exception is a Remote with the consistency local and no tracker, which
	// returns the rows of one node however stale they are.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Schema returns the tables and functions, including the tables of contracts.
	Schema(ctx context.Context) (juno.Schema, error)
	// Describe returns the types of a statement's parameters and columns, without running it.
	Describe(ctx context.Context, text string, given []juno.ValueKind) (
		args []juno.ValueKind, columns []juno.Column, err error)
	// Accounts returns at most limit account names that begin with prefix.
	Accounts(ctx context.Context, prefix string, limit int) ([]string, error)

	// ConfirmsByDefault reports whether the ports call Confirm before a read that does not ask to
	// be local; see gateway.Ledger.
	ConfirmsByDefault() bool
	// Confirm waits until queries see every write that any node had acknowledged before the call.
	// Reads under the returned context are not stale. A Remote returns an error instead.
	Confirm(ctx context.Context) (context.Context, error)
	// Stale returns the warning for a read of a single node that may lack acknowledged writes, or
	// "". It is cheap.
	Stale(ctx context.Context) string
	// Writers returns the history of takeovers, in the format of package lineage, or "".
	Writers() string

	// Signer returns a signer for the named client, whose key must be available here.
	Signer(name string) (Signer, error)
	// Carry submits a command or a batch that its client has signed elsewhere, and waits for
	// the outcome of the first command.
	Carry(ctx context.Context, payload []byte) (juno.Outcome, error)
	// ClientOf returns the client that has a key; "" for an unknown key.
	ClientOf(ctx context.Context, key juno.KeyID) (string, error)
	// NextRequest returns a request number that the key's client has not used.
	NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error)

	// Certified returns the newest entry that Receipt can prove.
	Certified(ctx context.Context) (juno.Index, error)
	// Receipt returns the proof of an entry as one JSON document.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)
	// QueryReceipt runs a statement and returns the proof of its result.
	QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error)
	// Epochs returns the changes that have ended the epochs, beginning with the epoch from. An
	// epoch is a period with one fixed membership.
	Epochs(from uint32) ([]juno.EpochChange, error)
	// Verify checks the entries [from, to). With 0, 0 it checks all that are retained.
	Verify(ctx context.Context, from, to juno.Index, progress juno.Progress) ([]juno.Finding, error)
	// Snapshot writes a snapshot of the current state. A Remote returns an error instead.
	Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error)

	// Report returns the state of the node, or of the cluster as a whole.
	Report(ctx context.Context) (*juno.NodeReport, error)
	// Verdict says which requests the ports refuse; see health.Source.
	Verdict() health.Verdict
	// Status returns the lines of the shell's \status.
	Status(ctx context.Context) ([]juno.Fact, error)
	// Failed returns a channel that is closed when the ledger has stopped by itself.
	Failed() <-chan struct{}
	// Err returns why the ledger has stopped, or nil.
	Err() error
}

// Signer signs and submits the commands of one client.
type Signer interface {
	postgres.Signer
	// SubmitSigned submits a payload that has all its signatures.
	SubmitSigned(ctx context.Context, kind juno.EntryType, payload []byte) (juno.Outcome, error)
}

// ParseConsistency returns the read consistency that --read, ?read= and juno.read name. For an
// unknown name it returns the default, quorum, and false.
func ParseConsistency(name string) (_ client.Consistency, known bool) {
	for _, how := range []client.Consistency{client.Quorum, client.Ordered, client.Local} {
		if how.String() == name {
			return how, true
		}
	}
	return client.Quorum, false
}

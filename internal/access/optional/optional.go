// Package optional declares optional methods for implementations of released interfaces, since a
// released interface cannot get new methods.
//
// A caller finds these methods by a type assertion, which a wrapper defeats silently. So each is
// declared only here, and a type of Juno that should have one needs a compile-time check. The
// optional methods of rows and views are in package query. Some other packages, such as vfs and
// shell, have optional methods of their own.
//
// The comment of each interface names the released interface that it extends. The comments use
// these terms, most of which are also in docs/GLOSSARY.md:
//
//   - A position is the index of a log entry with its chain hash, which covers all entries up to
//     there. The head is the position of the last committed entry.
//   - A voter is a node whose votes commit entries. A certificate holds the votes of a quorum.
//   - The core is the consensus algorithm, and its host is the code that does its I/O.
//   - A record is data that the log stores about an entry, such as its certificate.
//   - A checkpoint is an index at which the voters sign the hash of the state.
//   - A halt is a stop of all writes that the administrators have ordered.
//   - A deadline is the time at which the ledger ends a pending payment by itself.
//   - A scrub is a pass in which a node rereads its files to find damage.
//   - An archive is a copy of the log in a directory or a bucket.
//   - A frame is one message between nodes, and a lane carries one class of frames.
package optional

import (
	"context"
	"io"

	"juno"
)

// ModeValidator is a consensus.Validator that knows whether its entries have halted the ledger.
type ModeValidator interface {
	// Halted reports whether the ledger is halted after the last entry, and the nonce of the newest
	// juno.ModeChange that halted, resumed or upgraded it.
	Halted() (halted bool, nonce uint64)
}

// StateRebuilder is a cluster.States, or a consensus.Validator, that can replace a wrong state.
type StateRebuilder interface {
	// RebuildState is called when the voters have agreed on another state hash at a checkpoint than
	// this node's own. It returns at once, with false if a rebuild would not help.
	RebuildState(at juno.Pos, own, agreed juno.Hash) bool
}

// BackgroundStates is a cluster.States whose checkpoints do not delay execution.
type BackgroundStates interface {
	// BeginCheckpoint is Checkpoint, but waits only for the previous checkpoint. Another goroutine
	// calls done with the hash once the state at pos is durable, or fail if it cannot be made
	// durable. It calls neither if ok is false, or if that state has been replaced by a later one.
	BeginCheckpoint(pos juno.Pos, done func(root juno.Hash), fail func(error)) (ok bool, err error)
}

// LinkedNode is an embedded.Node that has connections of its own beside Juno's transport.
type LinkedNode interface {
	// LinkProblem returns why a running member is not connected, or "". Any goroutine may call it.
	LinkProblem(peer juno.NodeID) string
}

// CertifyingNode is an embedded.Node that executes an entry before any voter has its certificate.
type CertifyingNode interface {
	// AwaitCertified waits until a quorum has stored a certificate for an executed entry.
	AwaitCertified(ctx context.Context, index juno.Index) error
}

// BoundedMachine is a cluster.Machine that helps to bound what one client can use. Its Result and
// Find may run beside ApplySome.
type BoundedMachine interface {
	// ApplySome is Apply, but may stop early, after one entry at least, to bound the memory of the
	// results.
	ApplySome(entries []juno.Entry) ([]juno.Result, error)
	// OverQuota reports whether a client's storage quota is exhausted. Any goroutine may call it.
	OverQuota(client string) bool
	// Lag returns the newest entry whose writes are stored, and the bytes of the writes after it.
	// Any goroutine may call it.
	Lag() (stored juno.Index, bytes int)
}

// DueMachine is a cluster.Machine with deadlines, which are processed by noop entries, and before
// juno.RulesHold by term-start entries too.
type DueMachine interface {
	// Due returns a time before which nothing is due after the newest executed entry; false if
	// nothing has a deadline. It is cheap, and any goroutine may call it.
	Due() (juno.Millis, bool)
}

// DeadlineReader is a shell.Ledger whose queries show deadlines that no entry has recorded yet.
type DeadlineReader interface {
	// AdvanceDeadlines lets queries see the deadlines up to now. It is called between transactions,
	// so that the queries of one transaction see the same deadlines.
	AdvanceDeadlines()
}

// LockHolder is a shell.Ledger that locks a directory when it writes.
type LockHolder interface {
	// ReleaseLock lets other processes open the directory for writing, until the next write. No
	// result may be open.
	ReleaseLock() error
}

// ScopedLedger is an rpc.Ledger whose clients may be limited to some accounts
// (docs/operate/PRIVACY.md). Its reads take the scope from their context.
type ScopedLedger interface {
	// AsReader returns a context with the current scope of the client of a key. It waits only for
	// a key whose registration the node has not executed yet.
	AsReader(ctx context.Context, key juno.PublicKey) (context.Context, error)
}

// ScrubbedLedger is an rpc.Ledger that rereads its files on request.
type ScrubbedLedger interface {
	// StartScrub starts a scrub, and returns the number of scrubs that the node's report will show
	// once it is complete.
	StartScrub(ctx context.Context) (uint64, error)
}

// ProgressTransport is a cluster.Transport that reports whether a long frame is arriving.
type ProgressTransport interface {
	// Incomplete returns how many bytes of a peer's next frame have arrived on the lanes for
	// entries and commands. It is cheap, and any goroutine may call it.
	Incomplete(from juno.NodeID) uint64
}

// ReconnectingTransport is a cluster.Transport that reveals when frames may have been lost.
type ReconnectingTransport interface {
	// Connection identifies the present connection for entries and commands to a peer; 0: there is
	// none. It is cheap, and any goroutine may call it.
	Connection(to juno.NodeID) uint64
}

// CompressingChannel is a stream.Channel whose handshake negotiates compression.
type CompressingChannel interface {
	// Compresses reports whether both ends have offered it.
	Compresses() bool
}

// ProgressLine is a wire.Line that reports whether a long frame is arriving.
type ProgressLine interface {
	// Incomplete returns how many bytes of the next frame have arrived. Any goroutine may call it.
	Incomplete() uint64
}

// HeadCache is a gateway.Cluster that remembers its head.
type HeadCache interface {
	// KnownHead returns the newest entry that is known without waiting.
	KnownHead() juno.Head
}

// Replica is a gateway.Ledger or a postgres.Ledger that has the rows of one node.
type Replica interface {
	// Writers returns the history of takeovers, in which a copy of a single-node ledger became the
	// one that writes. Package lineage defines the format.
	Writers() string
	// ConfirmsByDefault reports whether a read calls Confirm unless it asks to be local. That is
	// not so for a copy, whose readers have chosen the state that it has. Nor is it for a primary
	// that commits in its archive. Its queries check a lease, and go on while the archive is down.
	ConfirmsByDefault() bool
	// Confirm waits until queries see every write that any node had acknowledged before the call.
	// Reads under the returned context are not stale.
	Confirm(ctx context.Context) (context.Context, error)
	// Stale returns the warning for a read that may lack acknowledged writes, or "". It is cheap.
	Stale(ctx context.Context) string
}

// QuorumNode is an embedded.Node that asks the other voters how far the log is committed.
type QuorumNode interface {
	// ReadIndex returns a committed index at or after every entry that any node had committed
	// before the call.
	ReadIndex(ctx context.Context) (juno.Index, error)
}

// ResigningNode is an embedded.Node that can end its term as leader.
type ResigningNode interface {
	// Resign returns once another node leads.
	Resign(ctx context.Context) error
}

// ExportedLedger is an rpc.Ledger that answers rpc.Export.
type ExportedLedger interface {
	// ExportAfter writes an export file to w, with the entries that follow after, at least through
	// upto.
	ExportAfter(ctx context.Context, w io.Writer, after, upto juno.Index) error
}

// ArchivedLog is a db.Log that may also read the entries up to its Start.
type ArchivedLog interface {
	// Archived reports whether it does. Such a read can fail, and succeed later.
	Archived() bool
}

// WatchedLog is the db.Log of a db.CompareWithReplay whose caller wants state hashes of the replay,
// so that it need not execute the log itself. Reached is not called for an index of Stops that the
// replay does not get to, or has passed already, such as one before its first state.
type WatchedLog interface {
	// Stops returns the entries after which the caller wants state hashes, in ascending order.
	Stops() []juno.Index
	// Reached is called with the state hash at a position.
	Reached(pos juno.Pos, state juno.Hash)
	// Executed is called often, with the index that the replay has reached.
	Executed(index juno.Index)
}

// RebuildingSource is a sql.Source that is yet to get the history before its first entry.
type RebuildingSource interface {
	// Rebuilding returns the error of a statement that needs that history, or nil if the
	// source no longer expects it.
	Rebuilding() error
	// Awaited reports whether its user waits for that history after such an error. A statement
	// then gets the error whenever its answer might differ from the one with the history.
	Awaited() bool
}

// BatchSource is a sql.Source that knows where its atomic batches end without reading the entries,
// which its log may have dropped. An atomic batch is a run of entries that take effect together.
type BatchSource interface {
	// BatchEnd returns the index of the head that sql.Source.HeadAt returns for at.
	BatchEnd(at juno.Index) (juno.Index, error)
}

// HaltLog is a cluster.Log that stores the order to halt, which is not a log entry.
type HaltLog interface {
	// KeepHalt is called by the node's loop with the verified order in force, perhaps repeatedly.
	KeepHalt(order *juno.ModeChange)
}

// ContinuableLog is a cluster.Log that can read the entries after its end from an archive. A node
// that has fallen behind can then catch up without replacing its state by a snapshot.
type ContinuableLog interface {
	// ReadArchive passes runs of the entries after a position to adopt, each with the commit
	// certificate of its last entry, until adopt fails. adopt owns and verifies them. Any goroutine
	// may call it.
	ReadArchive(
		ctx context.Context, after juno.Pos,
		adopt func([]juno.Entry, *juno.QuorumCertificate) error,
	) error
}

// KeyChecker is a gateway.Signer whose key can become unusable.
type KeyChecker interface {
	// CheckKey returns why the key cannot be used now. It signs nothing, because a person may have
	// to confirm each signature.
	CheckKey(ctx context.Context) error
}

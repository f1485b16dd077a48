package cluster

import (
	"context"
	"iter"

	"juno"
	"juno/cluster/consensus"
	"juno/cluster/loss"
)

// Log is the durable log. The node writes it from one goroutine, while others read. After the first
// error of Write or Sync the node stops; nothing is tried again, because after a failed sync the
// contents of the disk are unknown.
type Log interface {
	consensus.Log
	// Write appends one group atomically: after a crash the log has all of it or none of it. The
	// group can be read at once, and is durable after the next Sync. A group with Reset replaces
	// the whole log, and is durable when Write returns.
	Write(g Group) error
	// Sync makes everything durable that was written before.
	Sync() error
	// Entry returns one entry that was written.
	Entry(index juno.Index) (juno.Entry, error)
	// Committed tells the log that all entries up to index are committed, and will never be
	// truncated.
	Committed(index juno.Index)
	// Idle is called when nothing was written for a while, at a flush, and before a clean end.
	Idle() error
	// Certified tells the log that a quorum has signed the state at index or at a later one. A node
	// that is further behind can fetch that state instead of the entries up to index (Y4), so the
	// log may drop them, or keep them for auditors. Certified is called by the goroutine that calls
	// Write.
	Certified(index juno.Index) error
	// Stored returns the contents of the log as of the newest write, for starting a new core.
	Stored() (*consensus.Stored, error)
	// KeepHalt stores the order to halt, which is not a log entry yet. The node's loop calls it
	// with the verified order in force, perhaps repeatedly.
	KeepHalt(order *juno.ModeChange)
	// KeptHalt returns the newest stored order to halt, or nil. The node verifies it.
	KeptHalt() *juno.ModeChange
	// ReadArchive lets a node that has fallen behind catch up without replacing its state by a
	// snapshot. It passes runs of the archived entries after a position to adopt, each with the
	// commit certificate of its last entry, until adopt fails. adopt owns and verifies them. Any
	// goroutine may call it.
	ReadArchive(
		ctx context.Context, after juno.Pos,
		adopt func([]juno.Entry, *juno.QuorumCertificate) error,
	) error

	// Gaps returns the damage that is known. It is cheap while there is none. Any goroutine may
	// call Gaps, Offer and Repair.
	Gaps() []loss.Gap
	// Offer takes a patch. Entries can be read as soon as they are proven. It returns the senders
	// of Committed patches, this one or earlier ones, that are now known to be wrong.
	Offer(p loss.Patch) (wrong []juno.NodeID, err error)
	// Repair durably rewrites the damaged files that lack no entry. It gives up their lost records,
	// except for the ones that were offered or are in keep.
	Repair(keep []juno.Record) error
}

// ArchivingLog is a Log that may have to store entries elsewhere before it may have them.
type ArchivingLog interface {
	// Commit calls write once it is safe to write the entries, which write also syncs. It may block
	// for as long as that takes. An error stops the node. Commit is called by the goroutine that
	// calls Write, and must not keep or change the entries.
	Commit(entries []juno.Entry, write func() error) error
}

// Group is one atomic write to the log. The reset or the truncation is applied first, then the
// entries, then the records.
type Group struct {
	Reset    *juno.Pos   // if not nil, drop the log and continue after this position
	Truncate *juno.Index // if not nil, the last index to keep
	Entries  []juno.Entry
	Tip      juno.Pos // the end of the chain after Entries, or zero if not stated
	Records  []juno.Record
	// TruncateHash is the chain hash at Truncate, which a damaged log may not know.
	TruncateHash juno.Hash
}

// Machine is the state machine, which executes committed entries. One goroutine calls Apply and
// ApplySome. Any goroutine may call the other methods, also during an execution.
type Machine interface {
	// Apply executes entries, which continue where the last call ended, and returns one result for
	// each. It may block while the writes of earlier entries wait to be stored. An error stops the
	// node.
	Apply(entries []juno.Entry) ([]juno.Result, error)
	// ApplySome is Apply, but may stop early, after one entry at least, to bound the memory of the
	// results.
	ApplySome(entries []juno.Entry) ([]juno.Result, error)
	// Result returns the result of an entry that was executed, also before the last restart.
	Result(index juno.Index) (juno.Result, error)
	// Find returns the index of a client's request among the executed entries, for requests whose
	// index the Validator no longer knows. It fails if the request may be in history that it lacks.
	Find(client string, request juno.RequestID) (juno.Index, bool, error)
	// OverQuota reports whether a client's storage quota is exhausted.
	OverQuota(client string) bool
	// Lag returns the newest entry whose writes are stored, and the bytes of the writes after it.
	Lag() (stored juno.Index, bytes int)
	// Due returns a time before which no deadline is due after the newest executed entry; false if
	// nothing has a deadline. It is cheap. Deadlines are processed by noop entries, and before
	// juno.RulesHold by term-start entries too.
	Due() (juno.Millis, bool)
}

// Validator decides whether an entry may follow the log before it, and knows which requests are in
// the log. The node calls it from the core's goroutine only.
type Validator interface {
	consensus.Validator
	// Keyring returns the clients' keys after the last entry. It must not be changed, and is
	// read only until the next call of Append or TruncateTo.
	Keyring() *juno.Keyring
	// Lookup returns the index of a client's request in the log. Index 0 with used true means that
	// it is there, but too far back for the Validator.
	Lookup(client string, request juno.RequestID) (index juno.Index, used bool)
	// Highest returns the highest request number that a client used in the log, 0 for none.
	Highest(client string) juno.RequestID
	// Committed tells the Validator that the entries up to index will never be truncated, so it may
	// drop its undo information for them.
	Committed(index juno.Index)
}

// States keeps copies of the executed state. The voters sign the hash of their state at every
// checkpoint (Y4), and a node that is too far behind to catch up from the log fetches such a copy
// (Y5).
type States interface {
	// Checkpoint is called right after the entry at pos was executed, by the goroutine that calls
	// Machine.Apply. It returns the hash of the state at pos, and keeps that state until a newer
	// one is certified. If pos is inside a client batch, it returns false, as it does on every
	// node.
	Checkpoint(pos juno.Pos) (root juno.Hash, ok bool, err error)
	// BeginCheckpoint is Checkpoint, but waits only for the previous checkpoint. Another goroutine
	// calls done with the hash once the state at pos is durable, or fail if it cannot be made
	// durable. It calls neither if ok is false, or if that state has been replaced by a later one.
	BeginCheckpoint(pos juno.Pos, done func(root juno.Hash), fail func(error)) (ok bool, err error)
	// Certified notes that a quorum has signed the state of a checkpoint. The log may be dropped up
	// to the checkpoint before it.
	Certified(k *juno.CheckpointCertificate)
	// Elements yields the state at a certified checkpoint in the order of its keys.
	Elements(index juno.Index) (iter.Seq2[Element, error], error)
	// Receive prepares to receive the state of a checkpoint. It verifies the checkpoint's
	// certificate again, through all memberships from the genesis on.
	Receive(wanted *consensus.SnapshotRequest) (Incoming, error)
	// Install makes Machine continue from a received state. The log has already been reset to begin
	// after that state. Install is called by the goroutine that calls Machine.Apply.
	Install(at juno.Pos) error
	// RebuildState is called when the voters have agreed on another state hash at a checkpoint than
	// this node's own. It returns at once, with false if a rebuild would not help.
	RebuildState(at juno.Pos, own, agreed juno.Hash) bool
}

// Element is one key-value pair of a state.
type Element struct{ Key, Value []byte }

// Incoming is a state that is being received.
type Incoming interface {
	// Put adds the next element. Elements arrive in ascending order of their keys. Put must not
	// retain the slices of e.
	Put(e Element) error
	// Finish checks the state against the checkpoint, makes it durable, and returns the
	// Validator as of that state.
	Finish() (Validator, error)
	// Abort drops the received part.
	Abort()
}

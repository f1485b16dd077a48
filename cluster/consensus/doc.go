// Package consensus is Juno's consensus protocol: Raft, hardened against Byzantine nodes
// ("Juno-2P"). It is a deterministic state machine without a clock, goroutines, randomness or I/O
// of its own. The program around it, called the host, supplies those. The hosts are package cluster
// and the simulator, package sim.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read docs/internals/PROTOCOL.md first, and then core.go. docs/GLOSSARY.md defines the terms of a
// cluster, and message.go the further terms of the protocol, with their names in PBFT, HotStuff and
// Raft. The names of rules in the comments, such as N5, E3 and Y3, are defined in
// docs/internals/SPECIFICATION.md.
//
// # How a host uses the core
//
// The host gives a Core messages whose signatures it has verified (Step) and clock ticks (Tick). It
// also reports that entries wait to be proposed (Propose), and that a write is on disk (Persisted).
// The core answers with Readies. A Ready lists the entries and records to write, the messages to
// send before and after the sync, and the newly committed entries.
//
// # Guarantees
//
// With at most f Byzantine voters in each epoch, no two correct nodes ever commit different entries
// at the same index. For that, the host must keep the order that Ready documents, and send no
// message before its promises are synced.
//
// # Files
//
//   - core.go declares the state and dispatches messages. config.go and ready.go are the interface
//     to the host. record.go defines the durable state, and restore.go reads it at a start.
//   - propose.go is the leader's part of normal operation, and append.go and accept.go are the
//     follower's. clock.go checks the times of entries. vote.go sends and stores votes, and
//     commit.go counts them.
//   - termchange.go ends a term, and election.go begins the next one.
//   - fetch.go, source.go and adopt.go fetch missing entries, and sync.go serves them.
//     state_transfer.go asks for a snapshot if the peers have dropped the entries.
//   - checkpoint.go certifies states, epoch.go changes the membership, halt.go halts the ledger or
//     quarantines the node, and evidence.go proves misbehaviour. recall.go detects a log that was
//     restored from an old copy.
//   - inherit.go fetches the history of a recovered ledger, and supersede.go stops its predecessor.
//   - repair.go and repair_serve.go repair a damaged log, and tail.go handles damage above the
//     commit index.
//
// # What it does not do
//
// The core verifies no signatures, opens no files and knows nothing of accounts. A Validator
// validates payloads, a Log reads back what was written, and the host does the rest.
package consensus

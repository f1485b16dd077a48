// Package cluster runs one node of a Juno cluster. The consensus core (package consensus) is a
// deterministic state machine. This package gives it messages, clock ticks and client commands,
// carries out the writes and sends that it asks for, and answers clients. Applications use the
// packages embedded, server and client, which are built on this one.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read loop.go first, and then node.go, which defines the terms of the source.
// docs/internals/PROTOCOL.md explains the protocol, and docs/GLOSSARY.md and package consensus
// define its terms. Names such as N16 or Y5 are rules of docs/internals/SPECIFICATION.md.
//
// A proposal is a signed request on its way into the log: a command, a client batch, or a change of
// keys, membership or mode. Its ticket is the handle on which the submitter waits for the outcome.
// The pool holds proposals from their admission until they are committed or dropped. The validator
// decides whether an entry may follow the log.
//
// # Goroutines
//
// One goroutine, the loop, owns the core, the pool and the validator. Other goroutines do the slow
// work, and each of them reads from a queue:
//
//	clients → admission → loop ⇄ writer      admission verifies signatures in batches
//	  peers → checkers ↗    ↓                checkers decode and verify what members send
//	                      applier → tickets  writer makes Readies durable, one sync for all
//	                                         applier executes committed entries
//
// While the writer waits for the disk, admission and the loop already work on the next batch, and
// the applier executes the previous one. Batches therefore grow with the load, without any tuning.
//
// # Many nodes
//
// A Transport carries frames between the members. Switch is a Transport for nodes in one process.
// Incoming frames wait in an inbox that has separate limits for each peer. A full inbox drops the
// oldest vote, but the newest frame of any other kind. Votes and evidence are verified on one
// goroutine, and messages with entries on another. Forwarded commands are verified by admission.
// The client signatures in an append are verified in batches, on all CPU cores. A cache of verified
// signatures, which includes the node's own, avoids verifying a signature twice (seen.go). The core
// accepts an entry only if its client's signature was verified on this node (validator.go).
//
// A follower forwards its clients' proposals to the leader. If they are overdue, it forwards them
// to all voters, which pass them on to the leader only. A ticket ends when its entries are executed
// on this node, whichever leader put them into the log.
//
// A node that needs entries which its peers have dropped first tries to read them from its archive,
// if it has one (fetch_archive.go). Otherwise it fetches the state of a certified checkpoint from
// the peers instead (transfer.go). A node that has no key of the membership is an observer. It can
// vote once a membership makes it a voter with one of its keys.
//
// Entries, proofs and the records of epochs that a damaged log has lost are fetched from the peers
// too (repair.go). This happens while the node runs, or before it starts if the start needs them.
//
// # Guarantees
//
// A ticket ends with an outcome only after its entries are committed, on this node's disk, and
// executed. A message that promises durability is never sent before the sync. The node asserts the
// table of docs/internals/SPECIFICATION.md §3.4 for every message of the core.
//
// If execution or the writer fails, the node stops at once. Tickets whose entries may be in a log
// end with juno.ErrUnknown. The node never retries, because after a failed sync the contents of the
// disk are unknown.
//
// A request that is already in the log is not executed again, but answered with its first result.
// If the node cannot find or read that result, the ticket ends with juno.ErrTooOld or
// juno.ErrUnknown. The same request number with another command fails with juno.ErrReused. A retry,
// under the same key, of a command that is still in the pool waits for the first copy, also if that
// copy is part of a batch. A batch is never accepted if only some of its commands are in the log or
// in the pool. Its ticket then ends with juno.ErrUnknown, and the client can send the commands one
// by one.
//
// # What it does not do
//
// The package opens no files and no sockets. The caller supplies the interfaces Log, Machine,
// Validator, States and Transport. It also signs no answers for clients: package rpc does that,
// with the results that Config.Answer receives.
package cluster

// Package cluster runs one node of a Juno cluster. The consensus core (package consensus) is a
// deterministic state machine. This package gives it messages, clock ticks and client commands,
// carries out the writes and sends that it asks for, and answers clients. Applications use the
// packages embedded, server and client, which are built on this one.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// Read loop.go first, and then node.go. docs/PROTOCOL.md explains the protocol. Names such as N16
// or Y5 are rules of docs/SPECIFICATION.md.
//
// # Terms
//
//   - A proposal is a signed request on its way into the log: a command, a client batch, or a
//     change of keys, membership or mode. Its ticket is the handle on which the submitter waits for
//     the outcome.
//   - The pool holds proposals from their admission until they are committed or dropped.
//   - A Ready is one batch of output of the core: entries and records to write, messages to send,
//     and committed entries to execute. See consensus.Ready.
//   - A term is a period with one leader. An append is the message in which the leader sends new
//     entries.
//   - The validator decides whether an entry may follow the log. Its window is the range of each
//     client's newest request numbers, whose log indexes it remembers.
//   - A tick is 10 ms. All timers of the core, and most timers of the loop, count ticks.
//   - A position (juno.Pos) is a log index with the chain hash at that index.
//   - An epoch is the period during which one membership is in force. After a disaster recovery,
//     the epochs of the ledger that was recovered are called inherited (D1).
//   - A proof is a commit certificate: the signed votes of a quorum that commit a position. Some
//     names call a committed entry final. The writer may defer a proof, that is, write it later
//     than its entries, to save space. A prepare certificate is the votes of the phase before:
//     it proves that nothing conflicting can be committed in its term.
//   - A checkpoint is a log index at which the voters sign the hash of their state. It is certified
//     once a quorum has signed the same hash.
//   - A state is the result of executing the log, as a list of key-value elements. A node fetches
//     one from its peers in pieces, each a range of those elements (transfer.go).
//   - A frame is one message between two nodes, as the transport carries it. It travels on a
//     [Lane], which is its priority. A client's lane is something else: the queue in which the pool
//     holds back that client's proposals (lane.go).
//   - Evidence is signed messages that prove the misbehaviour of a node.
//   - A voter signs votes, and an observer only follows the log. The voters tolerate f Byzantine
//     ones among them, so any f+1 include a correct one.
//   - A sync request asks a peer for missing entries, and a sync reply carries them. Elsewhere, to
//     sync is to make the log durable.
//   - A replay is a retry of a request that is already in the log. It is not executed again.
//   - The age of a proposal is how long it has waited for the log. A follower whose oldest proposal
//     is too old asks for another leader (P3), unless the ledger is halted.
//   - A halt is the administrators' order to accept no commands until they resume the ledger. Both
//     are mode changes, which are numbered by a nonce. A ledger that has a successor after a
//     disaster recovery is halted permanently, or superseded.
//   - A node is idle after a second without new entries. It may then rest, that is, wake up less
//     often.
//   - A node is quarantined, and stops voting, if a quorum contradicts its history. If other voters
//     contradict its state, it stops voting only if a rebuild is impossible or has not helped.
//   - An alarm is a message for operators, which the node's status lists.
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
// table of docs/SPECIFICATION.md §3.4 for every message of the core.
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

// Package sim is a deterministic simulator that runs whole clusters in virtual time and tries to
// break them. It is a test tool, and not for applications. Read run.go first, and then world.go and
// node.go.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # Terms
//
//   - A World is one simulated cluster. It has real cores (package consensus), the real wire
//     format, the real state machine (package db/state), and in some runs the real log (package
//     wal) on an unreliable disk. It also has clients, administrators and an adversary. All of it
//     runs on one goroutine and without a real clock.
//   - A Plan holds all parameters of a run: the size of the cluster, the limits of the core, the
//     delays of the network, the faults and the adversary's moves. PlanOf draws them from a seed. A
//     run is a function of its Plan.
//   - A party is one node identity, and a node is one process. A party can have several processes,
//     called twins, which share its key. A set of parties is often a bit mask, in which bit i
//     stands for node id i+1.
//   - The oracle observes the correct nodes and checks the invariants. It keeps every entry that
//     was ever created as a block in a tree. The golden chain is the committed history.
//   - Healing is the moment at which the faults end.
//
// # A run
//
// A run has two phases. In the first, there are faults. Messages are lost, delayed, duplicated and
// reordered. Nodes freeze, or crash and lose their unsynced writes. Clocks jump by up to an hour,
// the network is partitioned, the membership changes, and administrators halt and resume the
// ledger. An adversarial scheduler strikes at the worst moments, when a node has just formed a
// certificate, voted, signed a new-term message or committed. In the second phase all faults have
// ended, except for the adversary, and the cluster must make progress.
//
// In about a fifth of the runs, the logs of all correct nodes are damaged too, whether the nodes
// are running or stopped. Bits flip, sectors are zeroed or misdirected, and files are truncated.
// One intact copy of each entry is always left. The nodes scrub their logs, the adversary lies in
// repairs, and in the end every log must verify.
//
// In every seventh run the quorum is lost before healing; see Disaster. Package recovery then
// recovers the ledger from the survivors and from backups, and the run continues with the same
// clients in a second World, the successor. The old nodes return, and run until the permanent halt
// has reached them.
//
// # The adversary
//
// Up to f nodes belong to one adversary. It immediately sees every message that a correct node
// sends, and signs only with the keys of its own nodes. Each of its nodes has a style, such as
// silent, selective or twins; styles.go lists them.
//
// The adversary also makes moves (moves.go). It leads a term with several elections at a time,
// votes for every fork, and sends stale certificates or lower ones than it has. It makes up
// commits, states, evidence and leave messages, answers sync requests with the wrong chain,
// continues after the end of an epoch, replays messages, and sends noise. Cores with a broken rule
// exist only in the build of internal/test/mutate. In other builds those nodes run correct cores.
// The adversary of a successor also has everything that the predecessor certified, and the keys of
// all its nodes.
//
// # Invariants
//
// After each step of a correct node, the oracle checks the invariants I1 to I21 of
// docs/SPECIFICATION.md §4.1 against the messages that the node signs and the entries that it
// commits and executes. It also checks these:
//
//	alarm no correct node raises an alarm that the injected faults do not explain
//	H4    false state hashes quarantine no correct node
//	live  after healing, every correct node commits more, and every earlier command is answered
//	panic no correct core panics
//
// # What it does not do
//
// The simulator models no real network stack and no goroutines. The transports and package cluster
// have their own tests. Runs without a violation are evidence, and not proof. The proof is in
// docs/SPECIFICATION.md §2.2.
package sim

// Package sim is a deterministic simulator that runs whole clusters in virtual time and tries to
// break them. It is a test tool, and not for applications. Read run.go first, and then world.go and
// node.go.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// # Terms of the protocol
//
// Package consensus defines these in full. Names such as H3 or I7 are rules and invariants of
// docs/SPECIFICATION.md.
//
//   - An epoch is the period of one membership. Of its n voters, f may be Byzantine, and q are a
//     quorum. Observers do not vote. A term is an epoch and a round, and has one leader.
//   - A position is a log index with the chain hash at that index. A chain holds all its positions.
//   - Voters first accept a position, and prepare it once a quorum has accepted it. The votes of a
//     quorum form a prepare certificate or a commit certificate, which is also called a proof.
//     Final means committed. HighQC is a node's highest prepare certificate. Certificates are
//     ranked by term, then by index.
//   - A leader sends entries in appends. They follow the base of its term, which an election
//     proves: a quorum of new-term messages that each name their sender's HighQC.
//   - A config entry ends an epoch. A term that begins at such an entry can only confirm it, with
//     an empty append called a seal.
//   - A Ready is the output of a core: data to write, messages to send before and after the sync of
//     the disk, and committed entries. Records are the data beside the entries, such as
//     certificates, the hard state with the node's term, and the epoch record that ends an epoch. A
//     promise is what a node's signed messages commit it to.
//   - A sync request asks a peer for missing entries. A checkpoint is an index at which the voters
//     sign the hash of the state, its root. A snapshot is a copy of that state.
//   - The administrators sign changes of the membership, and mode changes, which halt or resume the
//     ledger and are numbered by a nonce.
//   - A disaster recovery continues a ledger, the predecessor, as a new one, the successor. The
//     successor inherits the epochs up to a position called the head, and the predecessor is halted
//     permanently. A node of the successor is seeded if it starts with the inherited history on its
//     disk. Otherwise it fetches that history, and checks it by links, which are entry headers.
//   - A gap is a range of entries or records that damage has made unreadable. Scrubbing rereads a
//     log to find gaps, and a repair fetches their contents from the peers.
//
// # Terms of the simulator
//
//   - A World is one simulated cluster. It has real cores (package consensus), the real wire
//     format, the real state machine (package db/state), and in some runs the real log (package
//     wal) on an unreliable disk. It also has clients, administrators and an adversary. All of it
//     runs on one goroutine and without a real clock.
//   - A Plan holds all parameters of a run: the size of the cluster, the limits of the core, the
//     delays of the network, the faults and the adversary's moves. PlanOf draws them from a seed. A
//     run is a function of its Plan.
//   - A party is one node identity, and a node is one process. A party can have several processes,
//     called twins, which share its key. They are also called its hosts. A set of parties is often
//     a bit mask, in which bit i stands for node id i+1. Id 0 is a client or an administrator.
//   - A party is correct, or honest, unless the adversary owns it. A correct node may still suffer
//     a fault that counts towards f: it loses its disk, computes wrong states, or has its disk
//     copied. A fault is bearable if the cluster can still tolerate it.
//   - The life of a node is the period between a start and a crash. node.life changes at both, so
//     that the events of an earlier life can be ignored.
//   - The oracle observes the correct nodes and checks the invariants. It keeps every entry that
//     was ever created as a block in a tree. The golden chain is the committed history. oracle.fail
//     ends the run with a panic, and so never returns.
//   - Healing is the moment at which the first phase of a run ends, and with it most faults.
//     Plan.Chaos is its time.
//   - Most runs use fast signatures, which are keyed hashes. Plan.Real selects ed25519 instead.
//
// # Conventions of the code
//
//   - World.queue.plan schedules a function for a point in virtual time. World.note adds a line to
//     the trace, and World.count counts an event for the statistics.
//   - A condition such as rng.IntN(4) == 0 chooses one case in four. Those odds only vary the runs,
//     and no invariant depends on them. One more draw changes all later ones, so some features have
//     a generator of their own. The hexadecimal constant that seeds such a generator is arbitrary.
//   - The clients' commands write an amount as a ratio, so 5%1 is 5.
//
// # A run
//
// A run has two phases. In the first, there are faults, of which each plan has a selection.
// Messages are lost, delayed, duplicated and reordered. Nodes freeze, or crash and lose their
// unsynced writes. Clocks jump by up to an hour, the network is partitioned, the membership
// changes, and administrators halt and resume the ledger. An adversarial scheduler strikes at the
// worst moments: when a node has just entered a term, begun to lead, accepted, formed a certificate
// or committed. In the second phase those faults have ended, and the cluster must make progress.
// The adversary remains, and a node with a wrong state stays wrong. A copied disk is first used in
// this phase (copies.go).
//
// In about a fifth of the runs, the logs of all correct nodes are damaged too, whether the nodes
// are running or stopped. The code calls such damage rot. Bits flip, sectors are zeroed or
// misdirected, and files are truncated. One intact copy is left of each entry that the cluster may
// need. The nodes scrub their logs, the adversary lies in repairs, and in the end every log must
// verify.
//
// In every seventh run the quorum is lost before healing; see Disaster. Package recovery then
// recovers the ledger from the survivors and from backups, and the run continues with the same
// clients in a second World, the successor. The old nodes return, and run until the permanent halt
// has spread among them.
//
// # The adversary
//
// Up to f nodes belong to one adversary. It immediately sees every message that a correct node
// sends, and never signs with the key of a correct node of this ledger. Each of its nodes has a
// style, such as silent, selective or twins; styles.go lists them.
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
// The oracle checks the invariants I1 to I21 of docs/SPECIFICATION.md §4.1. It checks most of them
// after each step of a correct node, against the messages that the node signs and the entries that
// it commits and executes. Others are checked when a client accepts a result, at a recovery, or at
// the end of the run. The simulator also checks these:
//
//	alarm no correct node raises an alarm that the injected faults do not explain
//	D1    a disaster recovery succeeds with the sources that have survived
//	disk  the real log detects a flipped bit, and loses its end only by an injected fault
//	E2    a node enters a term only if a quorum can have asked for it
//	H1    a node whose whole log is committed has obeyed the newest mode change in it
//	H2    a node whose state a certified checkpoint contradicts is quarantined
//	H4    false state hashes quarantine no correct node
//	live  after healing, every correct node commits more, and every earlier command is answered
//	panic no correct core panics
//
// The check live exempts a node that computes wrong states. It also exempts a run in which damage
// has left a node without an entry that it can neither fetch nor forget; see World.beyondRepair.
//
// # What it does not do
//
// The simulator models no real network stack and no goroutines. The transports and package cluster
// have their own tests. Runs without a violation are evidence, and not proof. The proof is in
// docs/SPECIFICATION.md §2.2.
package sim

// Package sim is a deterministic simulator that runs whole clusters in virtual time and tries to
// break them. Read run.go first, which describes the faults of a run, and then world.go and
// node.go. adversary.go describes the adversary, and oracle.go the invariants.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// docs/GLOSSARY.md and package consensus define the terms of the protocol. Names such as H3 or I7
// are rules and invariants of docs/internals/SPECIFICATION.md.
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
//   - After a disaster recovery, a node of the successor is seeded if it starts with the inherited
//     history on its disk. Otherwise it fetches that history, and checks it by links, which are
//     entry headers. The inherited history ends at a position called the head.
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
// # What it does not do
//
// The simulator models no real network stack and no goroutines. The transports and package cluster
// have their own tests. Runs without a violation are evidence, and not proof. The proof is in
// docs/internals/SPECIFICATION.md §2.2.
package sim

// Package node connects the log (wal), the state (db), consensus (cluster) and snapshots into one
// running node of a ledger. Every program that opens a ledger's directory does so through this
// package: juno server adds the network (package server), the shell and the gateway reach it
// through package backend, and package embedded gives applications a small part of it. A ledger of
// one node is a cluster of one voter, with the same consensus core, log and execution as a larger
// cluster.
//
// A change here reaches applications only if package embedded passes it on. The comments of that
// package state what applications rely on, above all that an acknowledged command is on disk and
// synced, and that a repeated request number executes nothing twice. This package must keep those
// guarantees. It opens no connections to other nodes, and has no rules of bookkeeping or consensus.
//
// # Concepts
//
// A directory holds one node of one ledger; package datadir lists its files. The log is the only
// source of truth. The state is computed from it, and may be deleted. That loses only the history
// of entries that the log has dropped.
//
// A [Ledger] is an open directory. [Open] locks the directory and starts its node, which orders and
// commits commands. With Options.ReadOnly it starts no node. [OpenReader] returns a reader, which
// has no node and takes no lock. A [Client] signs and submits the commands of one client. The head
// is the newest executed entry.
//
// The state is a set of keys with values, which are called elements. A snapshot is a file with all
// elements at one entry, and a signed manifest, which has the position and the hash of that state.
// docs/GLOSSARY.md defines the other terms of a ledger.
//
// A log is shortened if it does not begin with entry 1, because it has dropped entries or was
// imported with a snapshot. A new state then begins with a snapshot, which is called its base. An
// entry or a snapshot is proven if signatures show that it is committed.
//
// # Clusters
//
// datadir.CreateCluster makes a directory for each of several nodes, and Options.Transport connects
// them:
//
//	lines := cluster.NewSwitch()
//	dirs, err := datadir.CreateCluster(places, datadir.Options{})
//	ledger, err := node.Open(places[0].Path, node.Options{Transport: lines.Connect})
//
// Every healthy node answers queries and accepts commands. If a node stops, the others continue as
// long as a quorum is left. Draft, Propose, Halt and similar functions change members, keys and
// mode with the signatures of administrators. datadir.PrepareNode makes the directory of a node
// that joins, or that replaces one whose disk was lost.
//
// # The source
//
// Read ledger.go first, for the parts of a ledger, and assemble.go, which connects them. Then read
// open.go, for the order in which they are opened, and client.go.
//
// Three parts have no pointer to the Ledger. Each lists what it uses of the rest in fields, which
// assemble sets:
//
//   - stateCheck compares the state with the states of other nodes, and holds the quarantine. It
//     begins in state_check.go.
//   - backfill rebuilds a state's missing history from the archive or the log. It begins in
//     backfill.go.
//   - prover finds certificates and makes receipts. It begins in proofs.go.
//
// The other files are grouped by name:
//
//   - log*.go adapt the log to the node, and drop, repair and replace it.
//   - store.go and states.go adapt the state to the node. state_repair.go and state_replace.go
//     replace a damaged or rejected state, and interim.go one that lacks history.
//   - history.go reads entries from the log and the archive.
//   - export*.go, import*.go and update*.go write and read copies of the ledger.
//
// Labels such as H4 and X3 name rules in docs/internals/SPECIFICATION.md. The terms that only the
// source uses are defined in ledger.go, and for the log, the archive and copies in log.go,
// archive.go and import.go.
package node

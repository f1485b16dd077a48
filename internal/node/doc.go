// Package node runs a whole Juno ledger in one process and one directory, without a server.
//
//	dir, err := datadir.Create("books", datadir.Options{Open: true})
//	ledger, err := embedded.Open("books", embedded.Options{})
//	defer ledger.Close()
//	client, err := ledger.Client("operator")
//	outcome, err := client.Post(ctx, juno.JournalEntry{Reference: "order-17", Postings: postings})
//	rows, err := ledger.Query(ctx, juno.Query{Text: "SELECT * FROM accounts AS OF 12"})
//
// The package connects the log (wal), the state (db), consensus (cluster) and snapshots. So a
// program that embeds Juno runs the same code as the juno command: a cluster of one voter, with the
// same consensus core, log and execution as a larger cluster.
//
// This package is for applications (docs/develop/GO.md#go-packages).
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
//	ledger, err := embedded.Open(places[0].Path, embedded.Options{Transport: lines.Connect})
//
// Every healthy node answers queries and accepts commands. If a node stops, the others continue as
// long as a quorum is left. Draft, Propose, Halt and similar functions change members, keys and
// mode with the signatures of administrators. datadir.PrepareNode makes the directory of a node
// that joins, or that replaces one whose disk was lost.
//
// # Guarantees
//
// An acknowledged command is on disk and synced: killing the process, a crash of the machine or a
// full disk loses nothing that was acknowledged. The outcome of a command that was not acknowledged
// is unknown. Submitting it again with the same request number executes nothing twice, and normally
// returns the first result if there is one; [Client.SubmitEachAt] has the exceptions.
//
// # What it does not do
//
// A ledger of one voter detects damage to its log and its state, and proves its history to others
// by its own signature. It cannot protect against the holder of that signing key; that takes more
// voters. Without an archive, it does not notice if its whole directory is replaced by an older
// one.
//
// # The source
//
// Read ledger.go first, for the parts of a ledger. Then read open.go, for the order in which they
// are opened, and client.go. The other files are grouped by name:
//
//   - log*.go adapt the log to the node, and drop, repair and replace it.
//   - store.go and states.go adapt the state to the node, and state_*.go repair it and compare it
//     with the states of other nodes.
//   - history.go reads entries from the log and the archive. backfill.go and interim.go rebuild a
//     state's missing history from the archive.
//   - export*.go, import*.go and update*.go write and read copies of the ledger.
//
// Labels such as H4 and X3 name rules in docs/internals/SPECIFICATION.md. The terms that only the
// source uses are defined in ledger.go, and for the log, the archive and copies in log.go,
// archive.go and import.go.
package node

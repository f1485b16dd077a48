// Package embedded runs a whole Juno ledger in one process and one directory, without a server.
//
//	dir, err := datadir.Create("books", datadir.Options{Clients: []string{"shop"}})
//	ledger, err := embedded.Open("books", embedded.Options{})
//	defer ledger.Close()
//	shop, err := ledger.Client("shop")
//	outcome, err := shop.Post(ctx, juno.JournalEntry{Reference: "order-17", Postings: postings})
//	rows, err := ledger.Query(ctx, juno.Query{Text: "SELECT * FROM accounts AS OF 12"})
//
// A program that embeds Juno runs the same code as the juno command: a cluster of one voter, with
// the same consensus, log and execution as a larger cluster. To use a cluster of several nodes, see
// package client. For the tests of an application, package scratch starts a temporary ledger.
//
// This package is for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// Package datadir creates a ledger's directory, and lists its files. The log is the only source of
// truth. The state is computed from it, and may be deleted. That loses only the history of entries
// that the log has dropped.
//
// A [Ledger] is an open directory. [Open] locks the directory and starts its node, which orders and
// commits commands. [OpenReader] starts no node and takes no lock, so it can read beside the
// process that writes. A [Client] signs and submits the commands of one client. docs/GLOSSARY.md
// defines the other terms of a ledger.
//
// # Guarantees
//
// An acknowledged command is on disk and synced: killing the process, a crash of the machine or a
// full disk loses nothing that was acknowledged. The outcome of a command that was not acknowledged
// is unknown. Submitting it again with the same reference or the same request number executes
// nothing twice, and normally returns the first result if there is one; [Client.SubmitEachAt] has
// the exceptions.
//
// After a failed write to its disk, the node stops instead of trying again. A program that runs for
// long should watch [Ledger.Failed].
//
// # What it does not do
//
// A ledger of one voter detects damage to its log and its state, and proves its history to others
// by its own signature. It cannot protect against the holder of that signing key; that takes more
// voters. Without an archive, it does not notice if its whole directory is replaced by an older
// one.
package embedded

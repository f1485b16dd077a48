// Package embedded runs a whole Juno ledger in one process and one directory, without a server.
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
// This package is for applications (docs/CLIENTS.md#go-packages).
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
// The genesis is the file with which a ledger begins, and the ledger hash, which identifies the
// ledger, is its hash until a recovery gives the ledger a new one. A position is the index of an
// entry together with its chain hash, which covers that entry and all earlier ones. The members of
// a ledger are its nodes: voters, whose votes commit entries, and observers, which only replicate
// them.
//
// The state is a set of keys with values, which are called elements. A snapshot is a file with all
// elements at one entry, and a signed manifest, which has the position and the hash of that state.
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
// They use these further terms:
//
//   - A client numbers its commands with request numbers, each of which is executed at most once. A
//     client's batch is a head entry followed by commands under one signature. An atomic batch
//     applies all its commands or none.
//   - A proposal is a signed command, batch or change that is submitted to the node. The node
//     returns a ticket, on which the caller waits for the outcome.
//   - The validator (state.Prefix) has the keys, members and request numbers at the end of the log,
//     and checks each entry before it is appended.
//   - The rules version of a ledger says how it executes commands. The genesis names the first one
//     in its field Contracts, and an entry of the log can raise it.
//   - A term is a period with one leader. Its first entry is a term start.
//   - An epoch is a period with one fixed membership. The file of epochs keeps the changes between
//     them, so that the log may drop those.
//   - Besides its entries, the log has records, such as certificates and the hard state, which is
//     what a voter must not forget. A certificate has the votes of a quorum. A commit certificate,
//     also called a proof, shows that an entry and all before it are committed. It is detached if
//     it can be checked without the log.
//   - The log is stored in files called segments, and drops only whole segments. A torn tail is a
//     write that a crash has cut off, and that was never acknowledged. A log has lost its tail if
//     damage may have taken entries or records that were synced.
//   - A checkpoint is an entry at which the voters sign the hash of the state. A sync point is an
//     entry at which the state is durable, so that a snapshot can be made of it.
//   - The engine orders the commands. It is Juno's own, whose algorithm is called the core, or
//     another one such as CometBFT (engine.go). Labels such as H4 and X3 name rules in
//     docs/SPECIFICATION.md.
//   - The archive is a copy of the log in a folder or a bucket. The setting log_kept says which
//     entries the log must keep: all (datadir.KeepAll), the ones that are not archived
//     (datadir.KeepUnarchived), or just the ones that the node needs. The sources are the archive
//     and the copies in Options.RepairFrom.
//   - The archiver is the process that extends the archive, and a round is one pass of it. The
//     tracker (package coverage) remembers which entries the archive has. An operator can give up
//     entries that the archive has lost, so that the node stops waiting for them.
//   - An interim state begins with a snapshot, and serves while the backfill rebuilds the whole
//     history from the archive.
//   - A copy is a directory from a backup or an import, until a node first starts in it. A file
//     marks it as one (package copymark). An update (ImportOptions.Update) appends newer entries to
//     a copy, and a standby is a copy that updates keep current.
//   - An export is one file with entries and their certificates, possibly after a snapshot. An
//     import makes a directory from it. The audit verifies the export on the way, and its verdict
//     has a finding for each check.
//   - The guard (package takeover) compares the log with the archive, and decides whether the
//     directory may write. A directory is fenced, and writes nothing, once it has read in the
//     archive that another directory was promoted to be the writer. It is retired if a recovery has
//     continued the ledger under a new identity. The control files are the small files in which a
//     directory records such takeovers, its halt, and what it knows of the archive.
//   - The file "held" remembers a verified position of the log, which exposes a log that was
//     replaced by an older one (position.go).
//   - Administrators sign orders that change the membership or the mode. A halt, which stops all
//     commands of clients, is a change of the mode, and so is the resume that ends it. Such an
//     order has a number, its nonce, which must increase. In a copy of the only voter's directory,
//     a resume also makes that copy the writer. A revolution is an order that deposes the leader.
//   - A pending entry reserves money, and the node ends it at its deadline. That waits while the
//     ledger is halted, while a resume has held the deadlines, or while the guard defers them.
//   - A limited reader is a client that may see only some accounts. Its scope is in the context of
//     its calls (scope.go).
//   - A node is in quarantine, and refuses requests, if the other voters contradict its state or
//     its history. To find that out, nodes exchange samples: positions with the state hash there. A
//     state that the voters contradict is rejected.
//   - A scrub rereads the files to find damage.
//   - A receipt proves one entry, or the result of one query, to somebody without the ledger. An
//     answer in a receipt is a node's signature on the result of the entry.
//   - A witness is a third party that cosigns the history, so that a fork can be detected.
package embedded

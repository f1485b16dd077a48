// Package db applies the committed log to the state, keeps the state at every index, and supplies
// the rows of the SQL tables.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// Read ledger.go first, for the types. Then follow an entry through apply.go, projector.go,
// project.go and point.go. open.go has the start of a ledger, and its recovery after a crash.
//
// # Concepts
//
// Everything that this package stores is computed from the log and from the state at which the log
// begins: the genesis, or a snapshot. If its directory is lost, it is rebuilt by replaying the log,
// without the history of entries that the log no longer has.
//
// The state is a set of elements, which are keys with values (package state). Applying an entry
// changes some of them. The store keeps the value that each entry gave to an element as a version
// of that element, so the state after any retained entry can be read. The base is the oldest index
// whose state is stored: 0, or the index of an imported snapshot.
//
// Two kinds of elements are handled specially. Session elements are the progress, which says how
// much of the log the state includes, and the request windows, which say which request ids each
// client has used. They change with every entry or command, so they are stored only at sync points
// (see below). References are the elements that record which payment references and idempotency
// keys a client has used.
//
// The state hash is a set hash (state.SetHash): a sum over all elements, which can be updated for
// one changed element, and computed in parts that are added up. Its lanes are the vector of numbers
// that holds this sum.
//
// Package internal/store documents the format of the store. Most records are in the key-value store
// badger. Balances are in the history of balances (package internal/history), whose images each
// have the values of all balances at one entry. Four sets of sorted files (store.FileSet) hold the
// references, the pending entries, the daily sums with similar elements, and the index of tags.
//
// Package internal/views makes the rows of SQL from the store and the log. A view is such access to
// the state after one entry. Package internal/compare compares a store with a replay. These further
// structures only speed up queries:
//
//   - Column blocks are files with the transfers and postings of a long range of entries, which
//     long scans read (columns.go).
//   - The indexes of dates and tags find journal entries by accounting date and by tag. Like the
//     commit times, they are stored for blocks of 256 entries (store.BlockOf, index.go).
//   - The secondary indexes find pending entries, reversed entries, changes of accounts and
//     cosigned commands (secondary.go).
//
// Applying an entry and projecting it are separate steps. [Ledger.Apply] executes entries in memory
// and returns their results. One goroutine, the projector, writes their effects to the store
// afterwards, in order. An entry is projected once that is done, and a reader of an index waits
// until then. If the projector is lagEntriesMax entries or lagBytesMax bytes behind, not counting
// one large atomic batch, Apply waits for it.
//
// The word batch has two meanings. A client's batch is a group of commands that a client has
// submitted together, and an atomic batch is a client's batch whose commands apply all or not at
// all. The type batch is the unit in which effects are handed to the projector.
//
// The cache holds the values that are executed but not yet projected, and values that were read or
// written recently (cache.go). References and session elements are kept apart from it. Commands are
// decoded and the cache is filled ahead of execution (lookahead.go, prefetch.go). A slot is a
// cached balance together with the properties of its account that a payment checks (slots.go). An
// atomic batch changes the cache before it is known to apply (tentative.go). Views have their own
// cache of balances.
//
// A sync point ([Point]) is an index whose whole state is durable. To make one, the projector
// writes the session elements and the lanes of the state hash, saves the history of balances and
// the sorted files, syncs every file of badger, and then writes a record that names the point. Open
// begins at the newest sync point, and [Ledger.Replay] applies the log from there, through the same
// code as Apply.
//
// An overlay is the writes of uncommitted entries in memory, on top of the state at an index.
// Statements inside a SQL transaction read through one; nothing of it is written or cached.
//
// # Further terms
//
// A command is written in the journal language (Post, Capture and other statements), or is a
// built-in command such as a transfer, which the source also calls a verb, or is a program. A
// journal entry is a set of postings whose debits equal their credits. It is not an entry of the
// log, which can hold several journal entries. Moves are the journal entries of an executed
// command, in the encoding of decoded.Records. Gas is the measure of the work that a command has
// caused.
//
// A pending entry is a journal entry that reserves money until it is captured, is voided or
// expires. A capture pays that money. A daily sum is an element with the net change of one balance
// on one accounting date. A limited client or reader may see only the accounts in its scope. The
// rules version selects the behavior of the state machine, and an upgrade raises it. The mode says
// whether the ledger is halted, protects its clients' keys, or holds the deadlines of pending
// entries, so that none ends at its deadline.
//
// A reader's store is the temporary store of a program that reads a directory without writing to it
// (reader_state.go). A temporary ledger executes entries for an audit, and answers no queries
// (temporary.go). A scrub rereads the files of a running ledger to find damage (scrub.go). A log is
// shortened if it has dropped its oldest entries.
//
// # What a crash leaves
//
// After a process is killed, everything that it wrote is still there. After a power failure,
// everything that was synced is there, and any part of the rest. In both cases the state up to the
// newest sync point is complete. Versions above it may or may not exist. They come from entries of
// the log that will be applied again, and applying an entry always gives the same result, so
// writing them again changes nothing. Nothing reads these versions before then, because a reader
// names the version that it wants, and Apply reads at the version of the previous entry.
//
// This requires that the store is never ahead of the log, so callers apply only entries that are
// durable in the log. In each write of batches, the projector also records the position at which
// the last of them ends. Open compares that position and the sync point with the log. ErrDiverged
// means that they disagree, for example because the store or the log comes from a backup, or
// because the log has lost its end.
//
// # Guarantees
//
// The results, the state hash and the rows of the state and its history are functions of the log.
// They do not depend on how the entries were batched, on restarts, or on the size of the cache.
// Rows that describe the node itself, such as the rows of [Tables], differ between nodes, and so
// may the extent of the retained history. A failure of the store stops the ledger for good
// (ErrFailed). So does damage to the store that is found after Open, and the next Open then returns
// ErrDamaged if the file that marks the failure could be written. A damaged column block is only
// rebuilt, and a read such as [Ledger.Balance] only returns ErrDamaged for a record that it cannot
// decode.
//
// # What it does not do
//
// The package does not know what is committed, and does not verify the signature of a command's
// sender unless it is asked to ([Ledger.Audit]). Only [Rebuild] deletes history. A history that
// begins later is made by importing a snapshot ([Base]).
package db

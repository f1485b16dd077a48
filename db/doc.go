// Package db applies the committed log to the state, keeps the state at every index, and supplies
// the rows of the SQL tables.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Read ledger.go first, for the types. Then follow an entry through apply.go, projector.go,
// project.go and point.go. open.go has the start of a ledger, and its recovery after a crash.
//
// # Concepts
//
// Everything that this package stores is computed from the log. If its directory is lost, it is
// rebuilt by replaying the log.
//
// The state is a set of elements, which are keys with values (package state). Applying an entry
// changes some of them. Session elements are the progress and the request windows of clients. They
// change with every entry or command, so they are stored only at sync points. References are the
// elements that record which payment references and idempotency keys a client has used. The base is
// the oldest index whose state is stored: 0, or the index of an imported snapshot.
//
// Package internal/store keeps every version of every element, and documents the format. It uses
// the key-value store badger, and sorted files for references, pending entries, daily sums and the
// index of tags. Package internal/views makes the rows of SQL from the store and the log. Long
// scans read column blocks, which are files with the transfers and postings of a range of entries
// (columns.go). Package internal/compare compares a store with a replay.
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
// written recently (cache.go). Commands are decoded and the cache is filled ahead of execution
// (lookahead.go, prefetch.go). A slot is a cached balance together with the properties of its
// account that a payment checks (slots.go). An atomic batch changes the cache before it is known to
// apply (tentative.go). Views have their own cache of balances.
//
// A sync point ([Point]) is an index whose whole state is durable. To make one, the projector
// writes the session elements and the lanes of the state hash (its internal state, see
// state.SetHash), saves the history of balances, syncs every file of badger, and then writes a
// record that names the point. Open begins at the newest sync point, and [Ledger.Replay] applies
// the log from there, through the same code as Apply.
//
// An overlay is one uncommitted entry in memory, on top of the state at an index. Statements inside
// a SQL transaction read through one; nothing of it is written or cached.
//
// The comments use these further terms. An image has the values of all balances at one entry
// (package internal/history). A pending entry is a journal entry that reserves money until its
// deadline, and a capture pays that money. A daily sum is an element with the net change of one
// balance on one accounting date. Moves are the journal entries of an executed command, in the
// encoding of decoded.Records. A limited client or reader may see only the accounts in its scope. A
// reader's store is the temporary store of a program that reads a directory without writing to it
// (reader_state.go).
//
// The progress says how much of the log the state includes. A request window says which request ids
// a client has used. The rules version selects the behavior of the state machine, and an upgrade
// raises it. The mode says whether the ledger is halted, protects its clients' keys, or holds the
// deadlines of pending entries. Gas is the measure of the work that a command has caused.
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
// durable in the log. Before each batch, the projector records the position at which the batch
// ends. Open compares that position and the sync point with the log. ErrDiverged means that the
// store or the log comes from a backup.
//
// # Guarantees
//
// The results, the state hash and every row are functions of the log. They do not depend on how the
// entries were batched, on restarts, or on the size of the cache. A failure of the store stops the
// ledger for good (ErrFailed). So does damage to the store that is found after Open, and the next
// Open then returns ErrDamaged. A damaged column block is only rebuilt.
//
// # What it does not do
//
// The package does not know what is committed, and verifies no signature unless it is asked to
// ([Ledger.Audit]). Only [Rebuild] deletes history. A history that begins later is made by
// importing a snapshot ([Base]).
package db

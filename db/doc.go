// Package db applies the committed log to the state, keeps the state at every index, and supplies
// the rows of the SQL tables.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read ledger.go first, for the types and the terms of the source. Then follow an entry through
// apply.go, projector.go, project.go and point.go. open.go has the start of a ledger, and its
// recovery after a crash. docs/GLOSSARY.md defines the terms of a ledger.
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
// A sync point ([Point]) is an index whose whole state is durable. Open begins at the newest one,
// and [Ledger.Replay] applies the log from there, through the same code as Apply. The store must
// never be ahead of the log, so callers apply only entries that are durable in the log.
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

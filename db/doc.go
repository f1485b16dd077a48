// Package db applies the committed log to the state, keeps the state at every index, and supplies
// the rows of the SQL tables.
//
// # Concepts
//
// Everything that this package stores is computed from the log. If its directory is lost it is
// computed again.
//
// The state is a set of elements, which are keys with values (package state). Applying an entry
// changes some of them. Session elements change with every entry or command: they are the progress
// and the request windows of clients. Their past is not kept.
//
// Package internal/store keeps every version of every element, and has the format. Package
// internal/views makes the rows of SQL from the store and the log, and internal/compare compares a
// store with a replay.
//
// Applying and projecting are separate. [Ledger.Apply] executes entries in memory and returns their
// results. One goroutine, the projector, writes the changes to the store afterwards, in order. If
// it is lagEntriesMax entries or lagBytesMax bytes behind, Apply waits for it. One large atomic
// batch may come on top. A reader of an index waits until that index is projected.
// The cache holds what was executed and is not yet projected, and also what was
// read or written recently; prefetch.go fills it ahead of execution. Views have a cache of their
// own, of balances. A cached balance also has what a payment needs of its account (slots.go), and
// an atomic batch changes the cache before it is known to apply (tentative.go).
//
// A sync point ([Point]) is an index whose whole state is on the disk. The session elements and the
// lanes of the state hash are written at its version, the history of balances is saved, every file
// of badger is synced, and then a record says so. Open begins at the newest sync point, and
// [Ledger.Replay] applies the log from there, through the same Apply.
//
// An overlay is one uncommitted entry in memory, on top of the state at an index. Statements inside
// a SQL transaction read through one; nothing of it is written or cached.
//
// # What a crash leaves
//
// A killed process leaves everything that was written. A power failure leaves what was synced, and
// any part of the rest. In both cases everything up to the newest sync point is there. Versions
// above it may be there or not. Those that are there were written by entries of the log that will
// be applied again, with the same result: applying is a function of the log, so writing them again
// changes nothing. Until then nothing reads these versions, because a reader names the version that
// it wants, and Apply reads at the version of the entry before.
//
// This requires that the store is never ahead of the log. Callers apply only entries that are
// durable in the log. Before each batch the position that it reaches is noted. Open compares this
// note and the sync point with the log; ErrDiverged means that one of the two comes from a backup.
//
// # Guarantees
//
// The results, the state hash and every row are functions of the log. They do not depend on how
// the entries were batched, on restarts, or on the size of the cache. A failure of the store stops
// the ledger for good (ErrFailed). So does damage that is found after Open, and the next Open then
// returns ErrDamaged.
//
// # What it does not do
//
// The package does not know what is committed, and verifies no signature unless it is asked to
// ([Ledger.Audit]). The package never deletes history.
// A history that begins later is made by importing a snapshot ([Base]).
package db

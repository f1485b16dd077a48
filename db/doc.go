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
// The store is badger in managed mode. An element that entry i changed has version i+1, and no
// version is ever removed, so the state at index i is what the store shows at version i+1. Before
// the first entry that is version 1, because badger cannot read version 0 back. Balances change
// with every transfer, and are the exception: package history packs their changes into pages.
//
// Applying and projecting are separate. [Ledger.Apply] executes entries in memory and returns their
// results. One goroutine, the projector, writes the changes to the store afterwards, in order. If
// it is lagEntriesMax entries or lagBytesMax bytes behind, Apply waits for it. A reader of an index
// waits until that index is projected.
// The cache holds what was executed and is not yet projected, and also what was
// read or written recently; prefetch.go fills it ahead of execution. Views have a cache of their
// own, of balances (balance_cache.go).
//
// A sync point ([Point]) is an index whose whole state is on the disk. The session elements and the
// lanes of the state hash are written at its version, the history of balances is saved, every file
// of badger is synced, and then a record says so. Open begins at the newest sync point, and
// [Ledger.Replay] applies the log from there, through the same Apply.
//
// An overlay is one uncommitted entry in memory, on top of the state at an index. Statements inside
// a SQL transaction read through one (pending.go); nothing of it is written or cached.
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
// # Format
//
// Keys of the store. Numbers are big-endian, indexes eight bytes; the values are canonical bytes
// of the root package and of package state. Elements lie under their own keys, which begin with a
// lower-case letter:
//
//	a… c… e g h… j… k… m r… x…   the element, version of the entry that changed it
//	p w…             session elements, at sync points
//	A n(8) part(8)   what the entries 256n to 256n+255 that are not dated by their commit day add
//	                 to balances: groups of date, commit day (uvarints) and bytes, in which are
//	                 account 0 currency (length, bytes) and amount, for each balance
//	D n(8)           for each of those entries its offset (1), its first date, and the last less
//	                 the first (uvarints)
//	G key 0 h(8) n(8) offsets (1 each) of the entries with a tag whose value has the hash h; the
//	                 labels of transfers have the empty key; that of a Tag follows the byte 1
//	H key index      a change of an element that is overwritten often (spill.go)
//	I                A, D and G are complete, at sync points
//	L                lanes of the state hash, at sync points
//	M                version (1: 4; migrate.go has the older ones), cluster (32), base position
//	                 (40); written when all of it is
//	N                position up to which a batch is about to be written
//	@ O U            balances (package history)
//	Q client 0 n(8)  index (uvarint) of the first request with an id from 256n on; not there where
//	                 a client left out all 256
//	R index          a result, if it is more than OK without a value; after that of a program
//	                 what it did (its length and bytes, package db/hopper)
//	S                version (1), position (40), time (8), state hash (32) of a sync point
//	T n(8)           times of the entries 256n to 256n+255: the first (uvarint), and of each other
//	                 one the milliseconds since the one before (uvarint)
//	V version key n  a part of a long value (chunk.go)
//
// The rows of transfers, postings, commands and the log are made from the entries. Those of
// transfers and postings are also kept in column blocks, files beside the store that long scans
// read (columns.go). The history of an account's balances serves as the index of its transfers. A
// transfer is identified by its entry and its place in the entry, "4711.0".
//
// A, D and G are written with the last entry of their block, and only if it has such entries. The
// elements of references are the index by reference, and commit times that of all other dates.
//
// # Guarantees
//
// The results, the state hash and every row are functions of the log. They do not depend on how
// the entries were batched, on restarts, or on the size of the cache. A failed write, or any error
// that badger logs, stops the ledger for good (ErrFailed); the process must end. Every block that
// the store has when it is opened is verified before it is used, and in the background (damage.go),
// and again at every read (mismatch.go). Damage that is found after Open stops the ledger, and the
// next Open returns ErrDamaged. No read returns what it saw while a compaction had lost a table
// (store_audit.go).
//
// # What it does not do
//
// The package does not know what is committed, and verifies no signature unless it is asked to
// ([Ledger.Audit]). While a store is open, only [Ledger.Check] finds damage to the index of a
// table, or to the few bytes that locate the checksum of a block. The package never deletes
// history. A history that begins later is made by importing a snapshot ([Base]).
package db

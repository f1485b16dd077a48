// Package store keeps every version of the state on the disk. It is the only package that imports
// badger, and shows none of its types.
//
// # Concepts
//
// The store is badger in managed mode. An element that entry i changed has version i+1, and no
// version is ever removed, so the state at index i is what the store shows at version i+1. Before
// the first entry that is version 1, because badger cannot read version 0 back. Balances change
// with every transfer, and are the exception: package history packs their changes into pages.
// References and pending entries are another: package references keeps them in files beside
// badger's.
//
// A [Record] is one version of a key, as it is written, and a [Change] as it is read. An [Overlay]
// puts the records of uncommitted entries on top of a store, in memory. A reader's store is on top
// of a [Loan], which reads the files of another store in place.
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
//	C index          the last entry of an atomic batch; the value is the index of its head
//	D n(8)           for each of those entries its offset (1), its first date, and the last less
//	                 the first (uvarints)
//	E                as F, for the files of pending entries
//	F                how far the files of references reach, at sync points (references.go)
//	G key 0 h(8) n(8) offsets (1 each) of the entries with a tag whose value has the hash h; the
//	                 labels of transfers have the empty key; that of a Tag follows the byte 1
//	H key index      a change of an element that is overwritten often (spill.go)
//	H 0 a h(8) index the entry may have changed the existing account whose name has the hash h
//	H 0 c index      the entry is a command with cosigners
//	H 0 i            these secondary indexes are complete, at sync points (secondary.go)
//	H 0 n index      the entry made an account
//	H 0 o level(1) n(8) a node of the tree of open pending entries (package views)
//	H 0 p h(8) index reference 0 client: the entry placed that pending entry, with that account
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
//	~ version key n  the same with the version inverted, in stores from version 5 on
//
// A, D and G are written with the last entry of their block, and only if it has such entries. The
// elements of references are the index by reference, and commit times that of all other dates.
//
// # Guarantees
//
// A failed write, or any error that badger logs, fails the store for good, and the next [Open]
// returns ErrDamaged. Every read verifies the parts of tables that decide its result (damage.go),
// and none returns what it saw while a compaction had lost records (audit.go). A table that is not
// the one that was written is damage too (fingerprints.go). The package changes no variable of
// badger's, which the application may use too.
//
// # What it does not do
//
// The package knows no log and executes nothing. It never deletes history.
package store

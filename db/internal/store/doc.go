// Package store keeps every version of the state on the disk. It is the only package that imports
// badger, a key-value store, and it exposes none of badger's types.
//
// Read store.go first, then keys.go, write.go, read.go and elements.go. The other files extend the
// format, guard against badger's faults, or let another process read a store. docs/DECISIONS.md
// gives the reasons for both.
//
// # Concepts
//
// The state of a ledger results from executing the entries of its log, and an index is the number
// of an entry. An element is one key of the state with its value, such as an account or a balance
// (package state). A reference is a client's unique name for a command, and a pending entry is a
// payment that has reserved money without moving it. An entry is projected once the ledger has
// written its changes to the store. The ledger writes the changes of consecutive entries together,
// as a batch of records. An atomic batch is something else: consecutive entries that take effect
// together (atomic.go). A position is the index of an entry with the chain hash of the log up to
// it. A shortened log lacks its oldest entries, so it cannot rebuild the whole history.
//
// The store runs badger in managed mode, in which the caller chooses the version of each write. An
// element that entry i changed has version i+1, because badger cannot read version 0 back. The
// state at index i is what the store shows at version i+1, because no version is removed. Only a
// migration removes records, after it has converted them (migrate.go).
//
// Some elements are stored differently. Balances change with every transfer, so package history
// packs their changes into pages. References, pending entries and the elements of the books (daily
// sums, prices, assertions and a few settings) are in sorted files beside badger's files, which
// package references maintains. So is the index of tags. See [FileSet]. The column blocks (package
// columns), which serve SQL scans, are further files in the same directory.
//
// Two more forms keep badger's tables small. Once an element such as an account or a contract's row
// has been overwritten often, its changes are spilled: each gets a key of its own (spill.go). A
// long value is cut into chunks (chunk.go). Reads hide both forms.
//
// A sync point ([Point]) is an index whose whole state is durable. Session elements, which change
// with every entry or command, such as the request ids that a client has used, are written only at
// sync points. The base is the oldest index whose state is stored. A set hash (state.SetHash) is a
// sum over some elements, in 16-bit numbers called lanes. The state hash is derived from the set
// hash of all elements.
//
// Badger is a log-structured merge tree. It collects writes in a memtable, which has a log file of
// its own, and flushes a full memtable to a table, an immutable sorted file in level 0. A
// compaction merges tables into new ones, usually in a lower level. The manifest lists the current
// tables. A table consists of blocks with checksums, and of an index that has the first key of each
// block and a Bloom filter. A run is a sorted list of tables whose keys do not overlap. The word
// block is also used for 256 consecutive entries of the log ([BlockOf]).
//
// The store does not trust badger to report a loss. It verifies the checksums of the blocks that
// decide a read, audits each compaction for lost tables (audit.go), and keeps a fingerprint of each
// table and memtable file, which shows whether the file was exchanged (fingerprints.go). A scrub
// rereads the files from the disk in steps, to find damage early (scrub.go). To fail the store is
// to mark it as unusable, so that the ledger stops and the store must be rebuilt.
//
// A [Record] is one version of a key as it is written, and a [Change] is one version as it is read.
// An [Overlay] puts the records of uncommitted entries on top of a store, in memory. A [Loan] reads
// the files of another store in place, while that store's writer may be running. A reader in
// another process opens a temporary store on top of a loan, or else uses a [Copy].
//
// # Format
//
// The table lists the keys of the store. A number in parentheses is a length in bytes. Numbers are
// big-endian, and an index has eight bytes. The values are canonical encodings of the root package
// and of package state. Elements are stored under their own keys, which begin with a lower-case
// letter:
//
//	a… c… e g h… j… k… m r… s… x…   the element, version of the entry that changed it
//	l… n… o…         likewise the books, references and pending entries, but in sorted files;
//	                 only older stores have them in badger (migrate.go)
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
//	                 labels of transfers have the empty key; a Tag's key follows the byte 1; these
//	                 records are in sorted files, and in badger only before version 9
//	H key index      a change of an element that is overwritten often (spill.go)
//	H 0 a h(8) index the entry may have changed the existing account whose name has the hash h
//	H 0 c index      the entry is a command with cosigners
//	H 0 i            these secondary indexes are complete, at sync points (secondary.go)
//	H 0 n index      the entry made an account
//	H 0 o level(1) n(8) a node of the tree of open pending entries (package views)
//	H 0 p h(8) index reference 0 client: the entry placed that pending entry, with that account
//	H 0 r index      a journal entry or the group of that entry was reversed
//	I                A, D and G are complete, at sync points
//	J                as F, for the files of the books
//	K                as F, for the files of the index of tags
//	L                lanes of the state hash, at sync points
//	M                version (1; see identity.go), cluster (32), base position (40); written
//	                 when the whole base is durable
//	N                position up to which a batch is about to be written
//	@ O U            balances (package history)
//	Q client 0 n(8)  index (uvarint) of the first request with an id from 256n on; not there where
//	                 a client left out all 256
//	R index          a result, if it is more than OK without a value; for a program, followed by
//	                 what it did (its length and bytes, package db/hopper)
//	S                version (1), position (40), time (8), state hash (32) of a sync point
//	T n(8)           times of the entries 256n to 256n+255: the first (uvarint), and of each other
//	                 one the milliseconds since the one before (uvarint)
//	V version key n  a part of a long value (chunk.go)
//	~ version key n  the same with the version inverted, in stores from version 5 on
//
// A journal entry has an accounting date, which need not be the day on which it was committed. The
// records D list the dates of the entries for which the two differ, and the records A sum their
// amounts, so that a balance by date can be derived from a balance by commit time. The records G
// are the index of tags, the pairs of a key and a value that users attach to journal entries.
//
// The records A, D and G are written with the last entry of their block, and only if the block has
// entries of their kind. An entry that is dated by its commit day needs no record A or D, because
// the commit times find it. Likewise the elements of references serve as the index by reference.
//
// # Guarantees
//
// A failed sync of badger's files, damage to a table that is in use, or an error that badger logs
// (log.go has the exceptions) fails the store for good. The next [Open] returns ErrDamaged if the
// file that marks the failure could be written (sync.go). Every read verifies the parts of tables
// that decide its result (damage.go), except on Windows, where a table is verified only when it is
// opened. No read returns what it saw while a compaction had lost records (audit.go). A table that
// differs from its fingerprint counts as damage too. If a table has no fingerprint, the state hash
// is checked instead (fingerprints.go). The package changes none of badger's global variables,
// because the application may use badger too.
//
// # What it does not do
//
// The package knows no log and executes nothing. It never prunes history.
package store

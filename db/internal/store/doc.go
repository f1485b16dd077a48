// Package store keeps every version of the state on the disk. It is the only package that imports
// badger, a key-value store, and it exposes none of badger's types.
//
// Read store.go first, then keys.go, which has the format, write.go, read.go and elements.go. The
// other files extend the format, guard against badger's faults, or let another process read a
// store. docs/internals/DECISIONS.md gives the reasons for both. docs/GLOSSARY.md defines the terms
// of a ledger, and tables.go the terms of badger.
//
// # Concepts
//
// An element is one key of the state with its value, such as an account or a balance (package
// state). An entry is projected once the ledger has written its changes to the store. The ledger
// writes the changes of consecutive entries together, as a batch of records. An atomic batch is
// something else: consecutive entries that take effect together (atomic.go). A shortened log lacks
// its oldest entries, so it cannot rebuild the whole history.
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

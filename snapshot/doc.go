// Package snapshot stores signed copies of the whole replicated state, and exports and imports
// ledgers as single files.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// A snapshot is the state right after one entry of the log. The state is a set of elements, each a
// key with a value, and a snapshot stores them in key order in one bbolt file. Its [Manifest] holds
// the position of that entry, the state hash, and the SHA-256 of the bbolt file, and is signed by
// the node. The commit certificate in the manifest, if the node had one, ties the state to an entry
// that a quorum committed. Once a quorum has signed the state hash too, its checkpoint certificate
// is added.
//
// An export file is one portable file with a ledger's genesis, its entries and their proofs. If it
// leaves out the early history, it holds a snapshot, and the entries follow that snapshot. An
// incremental export has no snapshot, and begins where an earlier export ended (see [Continue]).
// The format's magic string calls an export file a "carrier". An attachment is a snapshot after the
// end of an export file, with which a restore can begin (attachment.go).
//
// The source calls the ledger hash the cluster. The proof of an epoch's end introduces the next set
// of voters. A record is a proof that the log stores beside its entries, such as a commit
// certificate. docs/GLOSSARY.md defines the other terms.
//
// In the source, read manifest.go and create.go first for snapshots, and export.go for export
// files. manifest.go and frame.go give the layouts. A comment that begins with "rule:" names a
// check for mutation tests; see package verify.
//
// # Files
//
// Two files make a snapshot, named after its index in 20 digits:
//
//	00000000000000250000.state     bbolt: bucket "elements", key to value
//	00000000000000250000.manifest  the signed manifest
//
// First the state is written, synced and renamed into place, then the manifest. A snapshot exists
// if and only if its manifest does; a crash at any step leaves at most files that the next Create
// removes. When a snapshot of the same index is replaced, its manifest is removed first. A crash in
// between loses that snapshot and no other.
//
// No byte of a state file is interpreted before its SHA-256 has been compared with the manifest, so
// a B+tree that was damaged before Open is never read. But a Byzantine node can sign a malformed
// one. For that reason bbolt only writes the file, and this package reads it with its own code
// (tree.go).
//
// # Guarantees
//
// The snapshot that Open returns is, byte for byte, what its manifest describes. List checks the
// node's signature on that manifest, unless it is given no keyring. Import delivers data as it
// reads, and the file may later turn out to be truncated or damaged, so a receiver must not rely on
// anything before End. Both need a bounded amount of memory, however large the file is. An error
// about a damaged state file names the file, and one about a faulty frame names its offset.
//
// # What it does not do
//
// The package does not know what elements mean: the caller supplies the Hasher that computes the
// state hash (Snapshot.Verify). It does not decide which keys to trust: the caller supplies them.
// Import checks only the form of an export file, not the chain, the signatures or the state hash of
// its contents. A snapshot by itself does not prove that its node computed the state correctly; the
// checkpoint certificate of a quorum does, and so does replaying the log.
package snapshot

// Package snapshot stores signed copies of the whole replicated state, and exports and imports
// ledgers as single files.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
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
// The format's magic string calls an export file a "carrier".
//
// The genesis is the document with which a ledger begins. Unless the ledger has been recovered, its
// hash is the ledger's id, which the source calls the cluster. An epoch is a range of entries with
// one set of voters; the proof of its end introduces the next set. A record is a proof that the log
// stores beside its entries, such as a commit certificate.
//
// In the source, read manifest.go and create.go first for snapshots, and export.go for export
// files. A comment that begins with "rule:" names a check for mutation tests; see package verify.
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
// # Manifest, to the byte
//
//	size    field
//	1       version, 1
//	32      cluster
//	40      position: index (8, big-endian), chain hash (32)
//	8       term of that entry
//	8       time of that entry, milliseconds since 1970
//	32      state hash
//	8       number of elements
//	8       length of the state file in bytes
//	32      SHA-256 of the state file
//	4       node that made it
//	uvarint length of the commit certificate, then the certificate (0: none)
//	uvarint length of the checkpoint certificate, then the certificate (0: none)
//	8       key id
//	64      signature, as juno.KindSnapshot, over everything before the key id
//
// # Export file, to the byte
//
// The 16 bytes "juno carrier 2\n\x00" (3 in place of 2 in the cases that [Cargo.Fenced] describes),
// then one zstd stream. If there are checkpoints, it begins with a skippable frame: 0x184D2A5A and
// the length of the rest (4 each, little-endian), version 1 (1), certificates (each uvarint length
// and juno.AppendCheckpointCertificate), CRC-32C over all that (4).
//
// The contents of the stream are frames. A frame is type (1), length
// of the body (4, big-endian), body, CRC-32C over all that (4). In this order:
//
//	type  body
//	1     genesis (juno.AppendGenesis)
//	7     end of an epoch (juno.AppendEpochChange); one frame for each, in order
//	2     manifest; only where the entries do not begin with 1
//	3     elements: each uvarint length and key, uvarint length and value; many frames
//	4     entries: juno.AppendEntry, one after the other; many frames
//	5     record: kind (1), index (8), bytes; commit certificates and epochs, among the
//	      entries, each after the entry that it concerns
//	6     end: number of elements (8), of entries (8), SHA-256 over all frames before it (32)
//
// Version 1, "juno carrier 1\n\x00", is still read: it has no frames of type 7, and all records
// come after all entries.
//
// No frame is empty. Elements ascend by key, across frames too, and their number equals the
// manifest's. Entries begin right after the position in the manifest, after the export that this
// one continues, or with 1, and have no gaps. Nothing follows the end. The writer chooses how it
// divides the contents into frames, and the level of compression.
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

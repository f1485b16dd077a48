// Package witness lets third parties check that a ledger has only one history. Read witness.go
// first for the witness's side, and ask.go for the ledger's.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// A witness is a process that somebody else runs. A node of the ledger signs the ledger's head,
// which is the position of its last committed entry, and sends it to the witness. The witness
// cosigns it, which means that it adds its own signature, if that head continues the one that it
// cosigned before. It stores the new head durably before it answers. So a reader who requires the
// cosignatures of enough witnesses sees the same history as every other such reader, even if all
// keys of the ledger's nodes were stolen. Package verify says what cosignatures prove.
//
// The head is sent as a checkpoint: the number of entries, and the root of the Merkle tree over
// their chain hashes ([Tree]). The chain hash of an entry covers that entry and all earlier ones.
// Leaf i, counted from 0, is the chain hash of entry i+1. A witness sees no entry, and needs only a
// few hashes, the consistency proof, to verify that a tree continues an older one.
//
// [Ledger] is the ledger's side: it makes checkpoints, asks witnesses, and keeps what they answer.
// [Witness] is the other side. A monitor is anyone who fetches a witness's newest cosigned
// checkpoint, to compare it with the history that they were shown.
//
// A comment that begins with "rule:" names a check for mutation tests; see package verify.
//
// # Formats
//
// The protocol and formats come from transparency logs, so that other people's witnesses and tools
// can be used: signed-note, tlog-checkpoint, tlog-cosignature with Ed25519 or ML-DSA-44, and
// tlog-witness, all from c2sp.org. In their terms a ledger is a "log", and its name is its
// "origin": "juno/" followed by the ledger's hash.
//
// # Guarantees
//
// A witness that answers has the head on its disk. If its disk is rolled back, it may cosign one
// other history from that older state on. The ledger's next request usually shows that
// ([Answer.Alarm]), but not if the witness has meanwhile caught up through another node, or has
// cosigned more entries than the asking node has. A reader is not deceived if it also requires a
// witness that still remembers the first history.
//
// # What it does not do
//
// A witness does not check what the entries say, nor that voters committed them: a receipt has the
// proof of that beside the cosignatures. It cannot say that nothing newer exists.
package witness

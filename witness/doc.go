// Package witness lets others watch that a ledger has one history.
//
// # Concepts
//
// A witness is somebody else's process. It cosigns the head of a ledger if that continues the head
// that it cosigned before, and keeps the new one durably before it answers. So whoever wants the
// cosignatures of enough witnesses is shown the same history as everybody else, even by a thief of
// all keys that the ledger's nodes have. Package verify says what cosignatures prove.
//
// What is cosigned is a checkpoint: how many entries there are, and the root of the Merkle tree
// over their chain hashes ([Tree]). Leaf i, from 0, is the chain hash of entry i+1. A witness sees
// no entry, and needs a few hashes to be sure that a tree continues an older one.
//
// [Ledger] is the ledger's side: it makes checkpoints, asks witnesses, and keeps what they answer.
// [Witness] is the other side.
//
// # Formats
//
// Protocol and formats are those of transparency logs, so that witnesses and tools of others can be
// used: signed-note, tlog-checkpoint, tlog-cosignature with Ed25519 or ML-DSA-44, and
// tlog-witness, all of c2sp.org. The origin of a ledger is "juno/" and its hash.
//
// # Guarantees
//
// A witness that answers has the head on its disk. One whose disk was set back to an older state
// may cosign another history from there on, once; the ledger notices at the next question, and
// whoever wants more than one witness is not deceived.
//
// # What it does not do
//
// A witness does not check what the entries say, nor that voters committed them: a receipt has the
// proof of that beside the cosignatures. It cannot say that nothing newer exists.
package witness

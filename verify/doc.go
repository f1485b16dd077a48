// Package verify checks receipts offline, and decides what any signed evidence proves about a
// ledger. The source of the evidence, such as a file, a disk or a node, may be faulty or malicious.
//
// This package is for applications (docs/develop/GO.md#go-packages). docs/GLOSSARY.md defines the
// terms of a ledger.
//
// # Names for applications
//
// [Receipt] checks that a command was committed and applied, and returns a [Report]. It needs only
// the receipt's file, and the ledger's cluster id from a source that you trust:
//
//	receipt, err := juno.ParseReceipt(file)
//	if err != nil {
//		return err
//	}
//	report, err := verify.Receipt(receipt, clusterID)
//	if err != nil {
//		return err // verify.ErrNotApplied if the command was refused
//	}
//	fmt.Println(report) // Check that this is the payment that you expect.
//
// [ReceiptAnyResult] also accepts a refused command; check [Report.Verified] after it.
// [Report.InheritedBy] returns [ErrLost] if a recovery has lost the entry. [QueryReceipt] checks
// the signed rows of a query, and returns a [QueryReport]. A [Verdict] is the result of
// [juno/verify/files], which checks a whole ledger. docs/books/RECEIPTS.md explains the verdicts.
//
// To give the cluster id is to pin the ledger. With [Unpinned] in its place, the evidence may be
// about any ledger, since anyone can create one, and every report says so. A zero id gives
// [ErrNoPin].
//
// # Names for Juno's own packages
//
// The remaining names may change in any release. They are the rules that validate directories,
// exports, snapshots, imports, transferred states and the reads of a client. Outside of the
// consensus engines (cluster/consensus and engines/cometbft), nothing else decides which voters a
// certificate needs. The types whose names end in Record are the JSON forms of reports. In the
// source, read membership.go first, then position.go and receipt.go.
//
// The cluster id is the hash of the genesis or, for a recovered ledger, the chain hash of its last
// recovery (recovery.go). A Config entry ends an epoch. A commit certificate proves that a position
// is committed, and a prepare certificate only that a quorum accepted it in one term. A detached
// certificate carries the entry headers that are needed to check it without the log.
//
// A checkpoint certificate holds a quorum's signatures on the state hash after an entry. A
// [Checkpoint] is something else: a statement of the log's size and Merkle root, which witnesses
// cosign.
//
// Each of the following proven facts has a type of its own, with no exported field and no encoding.
// Only the rule that proves the fact can construct it:
//
//   - [Memberships]: who votes in each epoch. The genesis gives the membership of epoch 0. Unless a
//     recovery begins it, the membership of epoch e+1 is proven from epoch e alone: by the Config
//     entry, enough approvals of the administrators of epoch e, the proofs of possession, and the
//     entry's commit certificate by the voters of epoch e. A membership is never taken from a state
//     or an entry that it would itself have to validate.
//   - [ProvenPosition]: an entry that is committed, and everything before it. It is proven by a
//     commit certificate of the epoch in which the position lies: after the entry that began the
//     epoch, and at or before the entry that ended it. The entry of a recovery has no votes; the
//     genesis proves it.
//   - [ProvenState]: the hash of the ledger's state after an entry. It is proven by a checkpoint
//     certificate of the epoch in which that entry lies, or by the signature of the epoch's only
//     voter. The state of the genesis needs no proof. A sandbox's only voter can also vouch for the
//     states that the sandbox has copied, which proves nothing about the original.
//
// A [QueryReport] is the result of a statement that f+1 voters of the newest proven epoch signed.
// Here and below, f is the number of Byzantine voters that an epoch tolerates.
//
// The result in a receipt needs f+1 voters too, and a [WitnessedTree] needs enough of the caller's
// witnesses. Everything else is a claim, and never counted as proven. A state that is only claimed
// is reported with the name of the node that claims it (see [ClaimError]). A [Verdict] says what is
// proven, up to which entry, what was found wrong, what is only claimed, and what was not checked.
//
// Each rule has a name, in a comment after its condition in the code ("// rule: …"). A test removes
// the rules one by one, and requires for each that a forgery then passes, or crashes the verifier.
//
// # Guarantees
//
// The package is pure: equal evidence gives equal verdicts. What is proven is true as long as no
// attacker has the keys of a third or more of the voters of an epoch, however old that epoch is.
// With the keys of a quorum, an attacker can write another history from that epoch on. With fewer,
// but at least a third, it can prove false results, and commit entries that were abandoned after
// honest voters had voted for them. Pinning the ledger does not prevent that. A position that the
// verifier has kept protects the entries up to it (files.Options.Known), but not the results in
// receipts.
//
// # What it does not do
//
// It reads no files (verify/files does) and executes no commands (db/audit does). It cannot tell
// whether a history is complete: entries that were cut off at the end leave no trace in the rest.
package verify

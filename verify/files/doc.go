// Package files verifies a ledger's directory, an export or a snapshot. It needs no key, no running
// node, and no trust in whoever kept the files.
//
// This package is for applications (docs/develop/GO.md#go-packages).
//
// # Names for applications
//
// [Directory], [Export] and [Snapshot] each return a [verify.Verdict], which has a finding for each
// check. [Options.Pinned] is the ledger's cluster id, from a source that you trust. Damaged or
// forged files give a verdict that is not verified, so check both results:
//
//	verdict, err := files.Directory(ctx, "books", files.Options{Pinned: clusterID})
//	if err != nil {
//		return err // The files could not be checked, or belong to another ledger.
//	}
//	if !verdict.Verified() {
//		return errors.New(verdict.Problem())
//	}
//
// # Names for Juno's own packages
//
// The remaining names let a node check what it imports or recovers, and may change in any release.
// An [ExportAudit] checks an export while its caller reads it, an [Attachment] is the snapshot in
// an export, and [States] proves the states of snapshots.
//
// This package reads the files, and passes their contents to package verify, which alone decides
// what they prove, and to db/audit, which replays the log. In the source, read options.go and
// directory.go first.
//
// # Concepts
//
// Every verification begins with the genesis in the files, and proves every membership from there,
// whatever else is checked or skipped.
//
// The base is the state from which the log is replayed. It is the genesis if the log begins with
// entry 1, and otherwise the oldest snapshot that the log continues and whose state is proven. If
// no such snapshot is proven, the base is the oldest one that is only claimed, and the verdict says
// so. The entries before that snapshot are checked only against the chain and the certificates.
//
// A snapshot stores a state as elements, each a key with a value. Its manifest is signed by one
// node, and names the position and the state hash. That state is only a claim until it is proven,
// usually by a checkpoint certificate, in which a quorum has signed the state hash. Beside its
// entries, a log stores records: commit certificates (proof records), checkpoint certificates, and
// the proofs that end an epoch, which is a period with one membership.
//
// The head of a verdict is the newest entry that is proven to be committed. If the caller's
// witnesses confirm the history, it is no later than the entry that they have seen. Verdict.Held is
// the last entry in the files, proven or not. A known position is one that the caller trusts, and
// the history must pass through it. A witness is a third party that cosigns the Merkle root of the
// log, if it extends the log that the witness saw before.
//
// Package verify defines what is proven and what is only claimed. It also explains the comments
// that begin with "rule:", which name checks for mutation tests.
//
// # Guarantees
//
// The verified files are neither written nor locked. A ledger may be open in another process, and
// then its newest writes are left out. Entries are executed as in a node, on a state in the
// directory for temporary files, so memory holds only a cache and the elements that admit commands,
// such as the clients' keys. If that directory cannot be used, the state is kept in memory instead.
//
// # What it does not do
//
// It does not repair anything, and it cannot tell whether a newer copy exists elsewhere. It reads
// state/, from which an open ledger answers queries, only with [Options.CompareState]; otherwise
// the verdict says that state/ was not checked.
package files

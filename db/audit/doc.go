// Package audit verifies a log without trusting the node that kept it. The same code serves the
// verify functions of SQL and juno verify, which checks a directory, an export or a snapshot
// offline. Read auditor.go first.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Concepts
//
// A position is the index of a log entry with its chain hash, which covers all entries up to it. An
// epoch is a period with one membership, a fixed set of voting nodes; a Config entry ends it. A
// commit certificate is the votes of a quorum for a position. A membership is proven if it is in
// the genesis, the file with which a ledger begins, or if a quorum of the previous, proven
// membership has committed the Config entry that names it.
//
// The state is what executing the log gives: a set of elements, each a key and a value. A
// checkpoint is a state hash that the voters have signed. A posting is one debit or one credit of
// an account. A client's batch is a head entry, which carries the signature, followed by commands.
// In an atomic batch these commands are all applied or all refused.
//
// A [Finding] is the outcome of one check over a range of entries: how many items were checked,
// and, if something is wrong, the first wrong entry, what was expected there and what was found.
//
// An [Auditor] is given entries in order and commit certificates in any order, and checks what
// [Options] asks for:
//
//   - chain: every entry hashes, with the one before it, to the hash that the log has for it, and
//     the chain contains the positions that the caller knows from elsewhere, as far as the given
//     entries reach. Terms and times must not go back.
//   - signatures: every entry was valid at its place in the log (state.Prefix), and every client
//     signature verifies, for a batch over all its commands. Signatures are verified by the
//     thousand, on all cores. A key counts for the entries at which it was valid. The signatures of
//     cosigners are left to execution, which refuses a command with a wrong one.
//   - proofs: every commit certificate holds votes of a quorum of its epoch for its position or a
//     later one on the same chain, each signed by its node. A certificate that is given at least
//     131,072 entries late is skipped. The certificate of a disaster recovery has no votes, because
//     the genesis proves it.
//   - state: the entries, executed again, give the state hashes that were recorded.
//   - balances: the balances are what the postings of all commands add up to, and the balances of
//     every currency add up to zero.
//
// Options.From, To and StateAt can limit these checks to a part of the log. [Chain] checks only the
// hashes and the known positions, not terms and times. It takes ranges of entries in any order and
// concurrently, as fast as they can be read.
//
// # Guarantees
//
// If the chain, signatures and proofs pass, the checked commands were signed by their clients. That
// is not shown for a batch whose end was not given, which the finding notes. The entries up to
// [Auditor.Proven] were also committed, in that order, by quorums of the memberships that follow
// from the genesis or the state that the caller trusts. The exception is a disaster recovery: its
// own entry, and possibly the last entries before it, rest on the genesis instead. Later entries
// are no fault, but nothing proves that they were committed. A check reports only its first fault,
// which does not stop the other checks, except that an entry that cannot be executed also fails the
// balances.
//
// # What it does not do
//
// The package reads no files. It cannot tell that the log is complete: entries may have been cut
// off at its end, with or without the last certificate, and only a position known from elsewhere
// shows that. The caller must then set Options.To beyond that position, because Options.Known alone
// reports no missing entry.
package audit

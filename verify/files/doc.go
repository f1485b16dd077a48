// Package files verifies what lies on a disk: the directory of a ledger, an export, a snapshot. It
// reads files and shows what is in them to package verify, which alone decides what they prove,
// and to db/audit, which executes the log again.
//
// # Concepts
//
// [Directory], [Export] and [Snapshot] each give a verify.Verdict. All begin with the genesis that
// the files bring, and prove every membership from there, whatever else is checked or skipped. A
// log that does not begin with entry 1 is executed from the oldest snapshot whose state is proven;
// the entries before that snapshot are covered by the chain and the certificates.
//
// # Guarantees
//
// Nothing is written or locked there: a ledger may be open elsewhere, and then what was
// written last is left out. Entries are executed as in a node, on a state in the directory for
// temporary files, so memory does not grow with the history.
//
// # What it does not do
//
// It does not repair anything, and it cannot tell whether something newer exists elsewhere. It
// reads state/, from which an open ledger answers, only with [Options.CompareState]; otherwise
// verdicts say that it was not checked.
package files

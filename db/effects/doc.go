// Package effects derives what a logged command did from its text and its result: the statements
// that applied, their postings, and the payments among them. The tables and the state machine share
// it, and the feed reads those tables. The package is pure.
//
// It is separate from package journal because it reads the operations of programs, and a client
// that only writes commands must not link the contract language.
//
// An operation (hopper.Op) is one recorded action, such as a debit. The effects of a result are the
// operations that the ledger stores with it, for whatever does not follow from the command's text.
// A place is an index from 0, in a command's statements or in a list of postings. A line is a
// posting, and a side is the debits or the credits of one account in one currency. A payment pairs
// a debit with a credit, and is a row of the table transfers.
//
// Package journal defines the statements. A Post makes a journal entry, and a Reverse takes back
// all or part of one, which is also called a refund. A pending entry only reserves money, until a
// Capture pays it, a Void releases it, or the ledger ends it at its deadline. A Do wraps a command
// of another language, such as a program. The target of a statement is the earlier entry that it
// acts on. The state keeps an entry under a stored name, which is its reference. Without a
// reference, the ledger may derive a name from the entry's id or, for a Capture, from its pending
// entry; other entries have no stored name.
//
// Money is issued from, and redeemed to, the pseudo-account hopper.Issuance. journal.Transit is the
// pseudo-account that stands for the other party if several accounts pay several others, and their
// postings are not paired with each other (match.go). Constants such as juno.RulesHold are rules
// versions; results that were stored under earlier versions must stay readable.
//
// Read applied.go first, then entry.go and movements.go.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package effects

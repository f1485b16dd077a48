// Package effects derives what a logged command did from its text and its result: the statements
// that applied, their postings, and the payments among them. The tables, the feed and the state
// machine share it. The package is pure.
//
// It is separate from package journal because it reads the operations of programs, and a client
// that only writes commands must not link the contract language.
//
// An operation (hopper.Op) is one recorded action, such as a debit. The effects of a result are the
// operations that the ledger stores with it, for whatever does not follow from the command's text.
// A place is an index from 0, in a command's statements or in a list of postings. A line is a
// posting, and a side is the debits or the credits of one account in one currency. Read applied.go
// first, then entry.go and movements.go.
package effects

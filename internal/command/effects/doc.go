// Package effects derives what a logged command did from its text and its result: the statements
// that applied, their postings, and the payments among them. The tables, the feed and the state
// machine share it. The package is pure.
//
// It is separate from package journal because it reads the operations of programs, and a client
// that only writes commands must not contain the contract language.
package effects

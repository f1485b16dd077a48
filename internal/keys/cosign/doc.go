// Package cosign collects the signatures of commands and changes that need more than one. Read
// sender.go first for commands, and party.go for changes.
//
// The sender of a command (a [Sender]) begins it by signing bytes that name all signers. The
// cosigners sign those bytes, in any order and on any machine. The sender then signs the whole and
// submits it. A deal is such a command with a deadline in place of the request number, so that it
// can wait for its signatures.
//
// A change of the membership or of the mode needs a threshold of administrators, and a new key
// countersigns the change that enrols it. A [Party] is one of these signers. Every party states the
// change itself, and signs one that was begun elsewhere only if the two are equal.
//
// The package reads keys from a data directory. Carrying an unfinished command or change to the
// next signer is the caller's task.
package cosign

// Package cosign collects the signatures of commands and changes that need more than one. Read
// sender.go first for commands, and party.go for changes.
//
// The sender of a command (a [Sender]) begins it by signing bytes that name all signers. The
// cosigners sign those bytes, in any order and on any machine. The sender then signs the whole
// and submits it. Every command has a request number, which the ledger executes at most once
// for each client. A deal is a command whose cosigners sign a deadline in place of that number,
// so that it can wait for its signatures.
//
// The membership is the list of nodes and administrators, and each change of it begins a new epoch.
// The mode is the set of switches for the whole ledger, such as a halt of writes. A change of
// either normally needs a threshold of administrators, and a new key countersigns the change that
// enrols it, as a proof of possession. A [Party] is one of these signers. Every party states the
// change itself, and signs one that was begun elsewhere only if the two are equal.
//
// The package reads keys from a data directory. There, a key that is to replace the present key of
// a name is stored beside it as the next key. Carrying an unfinished command or change to the next
// signer is the caller's task.
package cosign

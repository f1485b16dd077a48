// Package cosign collects the signatures of commands and changes that need more than one.
//
// The sender begins a command with bytes that name all signers. The cosigners sign those bytes, in
// any order and on any machine. The sender then signs the whole and submits it.
//
// The package reads keys from a data directory. Carrying an unfinished command to the next signer
// is the caller's task.
package cosign

// Package cosign collects the signatures of commands and changes that need more than one.
//
// The sender of a command begins it with bytes that name all signers. The cosigners sign those
// bytes, in any order and on any machine. The sender then signs the whole and submits it. In a
// deal those bytes have a deadline in place of the request number, so they can wait.
//
// A change of the membership or of the mode needs a threshold of administrators, and a new key
// countersigns the change that enrols it. Every [Party] states the change itself, and signs one
// that was begun elsewhere only if the two are equal.
//
// The package reads keys from a data directory. Carrying an unfinished command or change to the
// next signer is the caller's task.
package cosign

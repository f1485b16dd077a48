// Package compare checks a ledger's store by comparing it with the replay, a new store that is
// built by executing the log again. It compares every version of every element of the state, the
// results, the times, the indexes, the sync points and the column blocks. Read compare.go first.
//
// It works on copies of the store, and drives each copy, and the replay, as a [Ledger]. The base of
// a store is the log entry at which its history begins. A sync point is an entry up to which the
// store was made durable; its records hold the state hash and the log position. The log does not
// determine everything in a store, for example where sync points lie or which changes of an element
// are stored under keys of their own (see store.Spiller). Such records are checked for their
// content, and not for their location. The history before the later of the two bases is not
// compared. A comparison reports at most one difference.
//
// A stored ledger is such a copy, opened as a Ledger. An atomic batch is a range of log entries
// that take effect together, so a replay cannot stop inside it. A result is the outcome of a
// command, and a refusal is the result of a command that was not applied. A pending entry is a
// payment that has reserved money without moving it; it is open until it is paid, voided or
// expired.
//
// An element is a key of the state with its value. A store keeps each change of a key with the log
// index at which it was made. Session elements, the progress of the log and each client's window of
// recent requests, change all the time, and are written only at sync points. The first byte of a
// key names its space (store.SpaceTime and others). Commit times and some indexes are stored by
// block, a fixed number of consecutive log entries (store.BlockOf); column blocks are something
// else (package columns). In the code, want is from the replay and got is from the store.
package compare

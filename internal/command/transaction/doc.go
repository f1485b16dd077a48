// Package transaction implements SQL statements that write, inside and outside transaction blocks.
// The shell and the PostgreSQL server parse statements and format results; a [Session] decides what
// is sent to the ledger, when, and what counts as an error. Read session.go first, then write.go,
// trial.go and commit.go.
//
// # Terms
//
// A block is the statements between BEGIN and COMMIT. An item is one command that a statement
// produces: a CALL, a row, or the postings of one journal entry. A plain item is one whose whole
// effect follows from its text, such as an ordinary payment. A trial executes items on the nodes
// without logging them, and reports a finding for each item that needs attention. A replay is a
// command that repeats a used reference with the same content, and gets the first outcome. An
// entry, where it is a juno.Index, is an entry of the log. A key is a statekey.Key. To pin a
// program is to require that it moves the same money at COMMIT as in its trial.
//
// # Blocks
//
// The writes of a block are buffered. Each is normally tried first, after the writes before it: a
// payment needs only their net changes of its own accounts, and for other commands the nodes keep
// the writes of a long block. Queries read a snapshot plus the buffered writes (package query).
// COMMIT sends them as one Group if they fit, and otherwise as an atomic batch. [Mode] says which
// writes are not buffered. Each rules version has a protocol for these steps; rules.go chooses it.
//
// # Isolation
//
// A trial reports the keys (package statekey) that a command reads and writes, and package reach
// finds the keys that a query reads. The ledger enforces every level by preconditions on keys, so
// the levels hold among any number of servers:
//
//   - A command applies only if it moves the money that its trial moved.
//   - At REPEATABLE READ, the keys that the block overwrites, or changes and could have read, are
//     as in its snapshot.
//   - A block at SERIALIZABLE, or one that asked for a lock, records its queries. COMMIT runs them
//     again at the newest entry, and fails if a result differs. Otherwise it expects their keys to
//     be as they are at that entry, or the whole ledger if package reach cannot name them. If
//     another command gets in between, the check is repeated.
//
// A [Coordinator] only helps the sessions of one server to make progress. It holds their locks on
// keys, and holds back their writes while a commit expects the whole ledger to be unchanged. Such a
// commit is called exclusive.
package transaction

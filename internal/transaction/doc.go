// Package transaction has the rules for SQL statements that write, inside and outside transaction
// blocks. The shell and the PostgreSQL server parse statements and format results; a [Session]
// decides what is sent to the ledger, when, and what counts as an error.
//
// # Blocks
//
// The writes of a block are buffered, and COMMIT sends them as one Group. Each is first tried in
// the table trial, after the writes before it. Queries read a snapshot plus the buffered writes
// (package pending). At READ COMMITTED a write or a lock moves the snapshot to the newest entry; at
// higher levels it never moves. [Mode] says which writes are not buffered.
//
// # Serializability
//
// Nothing is locked. A block at SERIALIZABLE, or one that asked for a lock, records its queries.
// COMMIT runs them again at the newest entry H, and fails if a result differs. Otherwise the group
// is sent with "expect unchanged since H", so it applies to exactly the state that was checked. If
// another command gets in between, the check is repeated a bounded number of times.
//
// The ledger enforces the precondition, so it holds among any number of servers. A [Coordinator]
// only helps progress: it holds back the writes of one server during these attempts.
package transaction

// Package transaction implements SQL statements that write, inside and outside transaction blocks.
// The shell and the PostgreSQL server parse statements and format results; a [Session] decides what
// is sent to the ledger, when, and what counts as an error. Read session.go first, then write.go,
// trial.go and commit.go.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of the product. The ledger has no transactions of its own. It
// executes signed commands, each in an entry of its log, and either applies or refuses each. An
// entry, where it is a juno.Index, is an entry of the log, and not a journal entry. A Group can
// have preconditions, such as "this account is unchanged". A program is a command in the contract
// language, whose payments may depend on the state.
//
// A block is the statements between BEGIN and COMMIT. An implicit block is one that the front end
// has opened around statements that a driver sent together. The snapshot of a block is the entry as
// of which its queries read. A write in a block is buffered until COMMIT. A write outside a block
// is sent at once.
//
// An item is one command that a statement produces: a CALL, a row, or the postings of one journal
// entry. A plain item is one whose whole effect follows from its text, such as an ordinary payment.
// An item is incomplete while its postings do not balance, and live until it is dropped from the
// block. A verdict is the ledger's answer to items that were sent together.
//
// A trial executes items on the nodes without logging them, and reports a finding for each item
// that needs attention. Its input is a list of steps (query.Step), each of which is a command or a
// list of net changes of balances. To admit items is to try them and act on the findings. To pin a
// program is to require that it moves the same money at COMMIT as in its trial; the precondition
// "expect moves" does that with a digest of its payments.
//
// A key is a statekey.Key, which names a part of the ledger's state, such as one balance. A query
// is confined if package reach can list the keys that its result depends on. A limited session is
// one with a scope.
//
// The application may choose a request number, and can then send the same writes again, which is
// called a resend. A replay is a command that repeats a used reference or request number with the
// same content, and gets the first outcome.
//
// # Blocks
//
// The writes of a block are buffered. Each is normally tried first, after the writes
// before it. A plain payment needs only their net changes of its own accounts, as long as they are
// plain too (summary.go). For the other trials, the nodes keep the earlier writes of a long block
// in memory (trial_kept.go). Queries read a snapshot plus the buffered writes (read_buffered.go).
// COMMIT normally sends them as one command, a Group, if they fit, and otherwise as an atomic batch
// of commands. What RETURNING can show before then is described in returning.go.
//
// On a ledger whose rules are older than typed.RulesMin, a session only reads, and sends single
// command texts outside a block (rules.go).
//
// # Isolation
//
// A trial reports the keys (package statekey) that a command reads and writes, and package reach
// finds the keys that a query reads. The ledger enforces every level by preconditions, so the
// levels hold among any number of servers. This list describes how the buffered writes are
// committed after a BEGIN:
//
//   - A command that was tried when it was buffered applies only if it moves the money that its
//     trial moved. A sweep is pinned only once a query has shown its effects (pin.go).
//   - At REPEATABLE READ, the keys that the block overwrites, or changes and could have read, are
//     as in its snapshot. Such keys are called guarded. If the snapshot has moved since the block
//     read such a key, only the block itself may have changed the key after that read.
//   - A block at SERIALIZABLE records its queries, and so does any block once it has asked for a
//     lock. If the block has writes to send, COMMIT runs them again at the newest entry, and fails
//     if a result differs. If none differs, it expects their keys to be as they are at that entry,
//     or the whole ledger if package reach cannot name them or they are too many. If another
//     command gets in between, the check is normally repeated (see sendChecked). If the queries are
//     too many to record, COMMIT instead expects the whole ledger to be unchanged since the first
//     of them.
//
// A [Coordinator] only helps the sessions of one server to make progress. It holds their locks on
// keys, and normally holds back their writes while a commit expects the whole ledger to be
// unchanged. Such a commit is called exclusive. It waits at most holdMax for earlier ordinary
// writes, and then holds back later ones for at most holdMax more.
package transaction

// Package views builds the rows of the SQL tables from the store and the log. Read view.go and
// ledger.go first, then scan.go for reading the log, and plan.go for choosing the entries to read.
//
// A [View] is the ledger right after one log entry, and serves one SQL statement. All views of a
// ledger share a [Ledger], which has the caches for reads. The writer of the store keeps the Ledger
// up to date, and is known here only through [Options].
//
// The rows of transfers, postings, commands and the log are built from the log entries. The rows of
// transfers, postings and journal are also kept in column blocks, files beside the store that long
// scans read (package columns). The history of an account's balances serves as the index of its
// transfers. A transfer is identified by its log entry and its position in that entry, "4711.0".
//
// Views write nothing to the store. The package computes the records of the indexes for the writer,
// and writes them itself only in [Ledger.BuildSecondary].
//
// A reference is the name that a client gives to a journal entry or to a group, a command with
// several statements. The state records each use of a reference (journal.Reference). A journal
// entry has postings, each of which debits or credits one account. Its transfers, also called
// payments, pair those debits with those credits.
//
// The package uses these terms:
//   - An element is one key of the state with its value. An entry is projected once the store has
//     its changes. A walk iterates over elements in key order. A sync point is a log index up to
//     which the store is durable.
//   - The base is the oldest log index whose state the store has. A log entry is held, or retained,
//     if it can be read and its result is known; otherwise it is lost. A field named held, of type
//     budget.Buffer, is something else: memory that is counted against the statement's budget.
//   - A chunk is consecutive log entries that are read and decoded together. The moves of a decoded
//     entry are its journal entries, and its actor is the client that sent it. The place of a
//     journal entry is the position of its statement in the command, from 0.
//   - A verb is a command of the earlier languages, which is neither a journal command nor a
//     program; "the verb Tag" is the journal statement Tag, whose constant is journal.Annotate.
//     Outside the journal language, a result with gas marks a program.
//   - An index block is store.TimeBlock log entries, for which the indexes of dates and tags are
//     written together (index.go). It is unrelated to a column block. In a column block, a name is
//     stored as a code, its number in a dictionary. A span is a range of log entries.
//   - The accounting date of a journal entry is the date that it names, or else its commit day. A
//     shift corrects a balance for the entries whose two days differ (index.go, shifts.go).
//   - A limited reader has a scope, and sees only the accounts in it. It gets the filter of
//     limited.go in place of a View.
//   - A pending entry is a journal entry that reserves money until it is captured, voided or
//     expires. The pending sums of an account are the totals that are reserved (journal.Held, and
//     names such as heldRows). A scheduled payment is a pending entry that the ledger itself
//     captures at its deadline.
//   - A trial executes commands without committing them. A statement inside a SQL transaction reads
//     the transaction's uncommitted writes through an overlay (pending.go); names such as
//     pendingLog and pendingSource refer to those writes. A step is one command of the
//     transaction, or the changes of balances that stand in for commands.
//
// Fields of a scan such as NoDetails or NoTags say what the caller does not read, so that a view
// need not fill it in.
package views

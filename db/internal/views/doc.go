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
// # The books
//
// A journal entry has postings, each of which debits or credits one account. A debit lowers a
// balance, and a credit raises it. The entry's transfers, also called payments, pair those debits
// with those credits. A reference is the name that a client gives to a journal entry or to a group,
// a command with several statements. The state records each use of a reference (journal.Reference).
//
//   - A reversal is a journal entry that takes back all or part of an earlier one, as a refund
//     does.
//   - A pending entry is a journal entry that reserves money until it is captured (paid), voided or
//     expires. The client that sent it has placed it, and its holder may capture or void it. The
//     pending sums of an account are the totals that are reserved (journal.Held, and names such as
//     heldRows). A scheduled payment is a pending entry that the ledger itself captures at its
//     deadline. The ledger acts on deadlines in log entries without a command.
//   - The accounting date of a journal entry is the date that it names, or else its commit day. A
//     scheduled payment that is captured late may get a date before its commit day. A shift
//     corrects a balance for the entries whose two days differ (index.go, shifts.go).
//   - A close (CloseBooks) closes the books up to a date. A closing entry has the tag closing, and
//     moves income and expenses to equity, so the income statement leaves it out. The tag counts
//     only if its author may speak for those accounts (closing_authors.go).
//   - Later tags, or annotations, are set on an entry after it was posted, by a Tag statement.
//   - The terms of an account include its status, kind, tags, currencies and limits. Its floor is
//     the lowest balance that a payment may leave, unless that is forced. A guard is a rule that
//     says whose signatures authorize an action, such as a debit. An operator is a client with
//     further rights, such as issuing money.
//   - The issuance account pays out the money that is issued. The transit account stands for money
//     that a program has taken from one account and not yet put into another, and has no stored
//     balance. In an open ledger, a payment creates the accounts that it names; before
//     juno.RulesAtomic, only the verb transfer does.
//
// # Commands
//
// The rules version decides how a ledger executes commands. Most commands are in the journal
// language. A program is a command in the language Hopper, in which contracts are deployed as
// modules. A verb is a command of the earlier languages, which is neither a journal command nor a
// program; its transfer can have a label in place of a reference. But "the verb Tag" is the journal
// statement Tag, whose constant is journal.Annotate. Gas counts the work of a command. Outside the
// journal language, a result with gas marks a program.
//
// A trial executes commands without committing them. A statement inside a SQL transaction reads the
// transaction's uncommitted writes through an overlay (pending.go). Names such as pendingLog and
// pendingSource refer to those writes, and not to pending entries. A step is one command of the
// transaction, or the changes of balances that stand in for commands.
//
// # Reading
//
//   - An element is one key of the state with its value. An entry is projected once the store has
//     its changes. A walk iterates over elements in key order. A sync point is a log index up to
//     which the store is durable.
//   - The base is the oldest log index whose state the store has. It is 0 unless the store began
//     with a snapshot. A log entry is held, or retained, if it can be read and its result is known;
//     otherwise it is lost.
//   - A chunk is consecutive log entries that are read and decoded together, to a depth that says
//     how much of them is parsed. The moves of a decoded entry are its journal entries, and its
//     actor is the client that sent it. The place of a journal entry is the position of its
//     statement in the command, from 0. A span is a range of log entries.
//   - A column block is read as a batch of the requested columns, and its summary has their bounds.
//     A name is stored there as a code, its number in a dictionary. An index block is unrelated: it
//     is store.TimeBlock log entries, for which the indexes of dates and tags are written together
//     (index.go). secondary.go lists the other indexes.
//   - A limited reader has a scope, and sees only the accounts in it. It gets the filter of
//     limited.go in place of a View.
//   - A statement has a budget of memory. A field named held, of type budget.Buffer, is memory that
//     is counted against that budget, and the function hold sets its size. Data that only saves
//     time is kept while the budget has memory to spare.
//
// Fields of a scan such as NoDetails or NoTags say what the caller does not read, so that a view
// need not fill it in. The field Entry of a scan is the wanted place plus 1, or 0 for any place.
package views

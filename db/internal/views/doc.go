// Package views builds the rows of the SQL tables from the store and the log. Read view.go and
// ledger.go first, then decoder.go and scan.go for reading the log, and plan.go for choosing the
// entries to read.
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
// docs/GLOSSARY.md defines the terms of a ledger. journal.go adds the terms that this package uses
// for the books and for commands.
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

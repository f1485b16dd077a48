// Package views makes the rows of the SQL tables from the store and the log.
//
// A [View] is the ledger at one index. All views of a ledger share a [Ledger], which has the caches
// of reads. The writer of the store keeps that up to date, and is known here only through
// [Options]. A reader with a scope gets the filter of limited.go in the place of a view, and a
// statement inside a SQL transaction reads through an overlay (pending.go).
//
// The rows of transfers, postings, commands and the log are made from the entries. Those of
// transfers and postings are also kept in column blocks, files beside the store that long scans
// read (package columns). The history of an account's balances serves as the index of its
// transfers. A transfer is identified by its entry and its place in the entry, "4711.0".
//
// The package writes nothing to the store. It computes the records of the indexes for its writer.
package views

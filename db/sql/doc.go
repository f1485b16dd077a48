// Package sql executes SQL queries over the ledger: over every table, at any point in time,
// with exact arithmetic.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// The tables read a [Source]. SQLite (modernc.org/sqlite/lib) serves as a library of functions.
// Read engine.go first, then table.go, which shows how a table is defined. In the files tables*.go,
// each call of f defines one column.
//
// # Dialects
//
// A statement is in the dialect [juno.DialectJuno] and the time zone UTC, unless the fields of its
// [juno.Query] or the prefix SET STATEMENT dialect = '…', timezone = '…' FOR choose others.
// docs/reference/SQL.md lists the differences. What PostgreSQL has and the engine lacks is a
// [juno.QueryError] with the code 0A000.
//
// # How a statement is executed
//
// A statement is parsed and resolved by the packages of internal/sql (plan.go), and bound to one
// log index, its head (run.go). Package db/internal/execute runs it, and calls back for scans
// (scan*.go), which return columns one by one (table*.go), and for native functions (natives.go).
// The conditions that a scan can use are pushed down to it as bounds.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of a ledger. The engine adds these:
//   - An entry is held if the node still has it; a ledger that begins with a snapshot lacks the
//     earlier ones. An answer that needs those is refused, or records that it lacks them.
//   - A limited reader is a client with a scope, which sees only some accounts (access.go).
//   - A column block stores a range of the log column by column (package columns). Long scans read
//     blocks instead of the log. Package vector computes over them.
//
// A statement:
//   - Its answer is its result, and a run is one execution of it.
//   - It is pinned if the caller has chosen its head, as when several nodes must agree.
//   - A moment is a log index at which a table is read, and a view is the ledger at one moment.
//   - In a SQL transaction it also reads that transaction's uncommitted writes, as entries after
//     the head. Its present is the last of these, or else the head. Their log indexes are
//     provisional, because another writer may take them. The tables of evidence, such as log and
//     commands, vouch for a commit and never show them.
//   - In the files pending*.go, except pending_due.go, "pending" means those uncommitted writes. In
//     pending_due.go and tables_pending.go it means a pending entry, a journal entry that reserves
//     money until it is captured (paid), is voided or expires at its deadline.
//   - It computes only while it has a slot, and a lane is a set of such slots (lane.go).
//
// The engine:
//   - A bound is a condition on one column that narrows a scan. A scan may return more rows, since
//     the executor checks the condition again.
//   - A page is the first rows in some order, as for ORDER BY … LIMIT (execute.Page).
//   - A hidden column is one that * leaves out.
//   - A native scalar function is one that the resolver only declares, and that this package
//     computes, in Go or by calling SQLite.
//   - The catalog in catalog_tables.go is PostgreSQL's system catalog, which its clients query.
//   - The substitute is a simple executor that tests compare the engine with (substitute.go).
//
// # Writing
//
// INSERT and CALL are not queries, and the engine refuses them. [ParseWrite] turns them into
// commands, which the caller has to sign and submit ([juno.Write]). Its result depends only on the
// text and the arguments. The rows of an INSERT … SELECT, and values that have to be computed, are
// a query that the caller runs first, so they are read at one index.
//
// # Safety
//
// Queries only read. The parser refuses statements that are not queries, and the resolver refuses
// unknown tables and functions. The length of texts, the depth of expressions, rows, run time,
// memory, disk and the number of running statements are limited (see [Options]). A panic inside the
// engine becomes an error of the statement. That does not cover goroutines that the Source starts
// itself.
//
// # What it does not do
//
// The engine keeps no views defined by users; the shell replaces its temporary views by WITH
// queries (package expand). There is no way to change a row. Transactions are kept by the shell and
// the PostgreSQL server.
package sql

// Package dialect reads what a PostgreSQL client writes. It says what kind of statement a text is,
// and of a query, whether it is for the ledger (package juno/db/sql) or for juno/postgres/catalog,
// and what types it takes and returns.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// [Split] cuts a text into statements, and [Read] reads one. Queries are parsed and resolved by the
// front end that juno/db/sql uses too; this package adds the statements of a session, such as SET,
// COPY and DECLARE. A prefix with its settings selects the dialect of a query. Only one that
// PostgreSQL refuses for a form of SQLite is translated, into the dialect juno.
// What Juno does not support is an [Error] with a SQLSTATE, a position in the text and, where there
// is one, another way to write it.
//
// The package is pure: the same text gives the same result. It executes nothing.
package dialect

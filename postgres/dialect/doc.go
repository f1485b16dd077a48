// Package dialect reads what a PostgreSQL client writes. It says what kind of statement a text is,
// and of a query, whether it is for the ledger (package juno/db/sql) or for juno/postgres/catalog,
// and what types it takes and returns.
//
// [Split] cuts a text into statements, [Read] reads one. Both know PostgreSQL's own tokens: strings
// with escapes, in dollar quotes and in Unicode, comments inside of comments, parameters $1, casts
// x::type. What Juno does not support is an [Error] with a SQLSTATE, a place in the text and, where
// there is one, another way to write it.
//
// The package is pure: the same text gives the same result. It executes nothing.
package dialect

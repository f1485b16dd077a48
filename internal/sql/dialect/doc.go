// Package dialect parses the statements that a PostgreSQL client sends, and says what kind each is.
// For a query it also finds the types of the parameters and results, and whether it is for the
// ledger (package juno/db/sql) or for juno/internal/serve/postgres/catalog.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read statement.go first, and then read.go. To read a statement, in this package, is to parse it.
// An oid is PostgreSQL's number for a type or another object. To resolve a query is to look up its
// names and infer its types. A contract is a program that a client has deployed in the ledger, and
// may have tables of its own. The catalog is pg_catalog and information_schema.
//
// [Read] parses one statement of those that parse.Split finds. Queries are parsed and resolved by
// the front end that juno/db/sql uses too; this package adds the statements of a session, such as
// SET, COPY and DECLARE. A query may begin with a prefix, SET STATEMENT … FOR, whose settings
// select its dialect, postgres or juno.
//
// Unsupported SQL gives an [Error] with a SQLSTATE, a position in the text and, where there is one,
// another way to write it. The package is pure: the same text gives the same result, given the same
// tables of contracts. It executes nothing.
package dialect

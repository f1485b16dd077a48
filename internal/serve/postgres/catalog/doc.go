// Package catalog answers the queries with which PostgreSQL clients inspect a database: it builds
// pg_catalog and information_schema from a [juno.Schema]. A client that lists tables, columns and
// keys gets the rows that it would get from a PostgreSQL server with the same tables.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read catalog.go first, and then ledger.go, which fills the relations. As in PostgreSQL, a
// relation is a table, view or index, an attribute is a column, and an oid is the number of an
// object. A contract is a program that a client has deployed in the ledger, as a module. Its tables
// have names of the form module.table.
//
// The relations are kept in memory. A separate instance of the ledger's SQL engine reads them as
// tables, so a statement has the same meaning for both.
//
// A Catalog is built once for a schema and shared between sessions. It cannot be written to. The
// time and memory of a query, and the number of rows, are limited.
package catalog

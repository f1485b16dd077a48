// Package catalog answers what PostgreSQL clients ask about a database: pg_catalog and
// information_schema, made of a [juno.Schema]. A client that lists tables, columns and keys gets
// the rows that it would get from a PostgreSQL server with the same tables.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// The relations are kept in memory. The SQL engine that reads the ledger reads them too, as virtual
// tables of an instance of its own, so a statement has the same meaning for both.
//
// A Catalog is made once for a schema and shared by all sessions. It cannot be written to. The time
// and memory of a query, and the number of rows, are limited.
package catalog

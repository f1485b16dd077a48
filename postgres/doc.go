// Package postgres serves a ledger to the drivers and tools of PostgreSQL: protocol 3.0, as
// https://www.postgresql.org/docs/15/protocol.html describes it.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// # How a statement is executed
//
// A session (session.go) is one connection whose client has said who it is. It reads messages
// (wire.go) one by one and answers them in their order. Package juno/postgres/dialect reads the
// text, says what kind of statement it is, and translates a query into the SQL of the ledger or of
// package juno/postgres/catalog, which knows what clients ask about a database. A portal
// (portal.go) is a statement with its arguments; a cursor is one with a name. Cells become
// PostgreSQL's types in text or binary form (cells.go), and arguments the ledger's (args.go).
//
// # What a statement sees
//
// A statement sees the newest entry of the log. Those of a transaction see its snapshot and its own
// writes. SET juno.as_of makes an earlier entry or time the newest one for all that follows, also
// as an option of the connection.
//
// An answer that is read in parts goes on where it was, however long the client takes: the rows are
// given back meanwhile, and asked for again at the same entry (answer.go).
//
// # What is written
//
// INSERT and CALL become commands that the server signs, if it has a key and the user may submit.
// Those of a transaction are buffered, and sent as one command at COMMIT (transaction.go).
//
// # What is exact
//
// An amount is numeric. One without an end in decimal digits, such as 1%3, is an error, or a text
// after SET juno.exact = 'text'. Nothing is rounded.
//
// # Strangers
//
// Whoever reaches the port can send anything. Lengths are checked before memory is taken for them,
// and it is taken as the bytes come. A client has StartWithin to say who it is, and StuckAfter to
// go on with a message or to take an answer; between messages it may wait for ever. Portals,
// prepared statements, settings and savepoints of a session are limited in number. Who listens for
// connections limits those.
package postgres

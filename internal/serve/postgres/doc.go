// Package postgres serves a ledger to the drivers and tools of PostgreSQL, by protocol 3.0 as
// https://www.postgresql.org/docs/15/protocol.html describes it.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Read session.go first: it has the loop that reads a client's messages and responds to them.
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of the product. This package also uses these:
//
//   - A session is one connection after its startup message.
//   - A portal is a statement bound to its arguments. A cursor is a portal that DECLARE has made.
//   - An answer is the result of a portal's query.
//   - A block is a transaction that the client has begun with BEGIN. Outside a block, statements of
//     one simple query, or before one Sync, form an implicit transaction.
//   - The index of a log entry is also called a position here.
//   - The mode is the setting juno.transactions. In the mode strict, the default, a transaction's
//     writes are buffered and applied atomically. The mode immediate sends each row at once, and
//     refuses writes in a block.
//   - A client chooses a request number with SET juno.request, so that it can retry a write safely.
//   - The catalog is pg_catalog and information_schema, as opposed to the tables of the ledger.
//   - A limited login may see only some accounts, which are its scope; see Login.Limit.
//   - The budget is the memory that the sessions of all books share (package budget); a session
//     reserves memory there before use.
//   - A server is unfit if clients should try another one; see health.Verdict.
//   - The setting juno.read chooses the read consistency; see Reading.
//   - The name of a token is the user name, and its secret is the password.
//   - The caller (package caller) stands for a session in the access log, and can revoke it. The
//     registry (package activity) lists the sessions for pg_stat_activity.
//   - A kind is the type of a value in the ledger (juno.ValueKind). An oid is the number of a type
//     in PostgreSQL.
//   - The dialect of a query is postgres, or juno, which follows SQLite.
//   - The prefix of a query is SET STATEMENT … FOR, which this package puts before the client's
//     text to pass on the session's settings, such as the dialect and the time zone.
//   - A deferred write is an INSERT that has not been validated yet, and to settle is to validate
//     such writes (pipeline.go). Held rows wait in the output for a commit (returning.go).
//
// Five-character strings such as "42601" are SQLSTATEs. Letters are the protocol's message types. A
// client sends Q (Query), P (Parse), B (Bind), D (Describe), E (Execute), C (Close), S (Sync), H
// (Flush) and X (Terminate), and in a COPY d (CopyData), c (CopyDone) and f (CopyFail).
//
// # How a statement is executed
//
// A session reads messages (wire.go) one by one and responds in their order. Package
// juno/internal/sql/dialect parses the text, and says what kind of statement it is. A query goes to
// the ledger or to package juno/internal/serve/postgres/catalog, through a portal (portal.go).
// Result cells are converted to PostgreSQL's types in text or binary format (cells.go), and
// arguments to the ledger's values (args.go).
//
// # What a statement sees
//
// A statement sees the newest executed entry. In a cluster, a local read (juno.read) may lag
// behind. The statements of a transaction see what its isolation level allows, and its own writes.
// SET juno.as_of makes the following queries of the ledger read at an earlier entry or time, and
// refuses writes; it also works as an option of the connection.
//
// A result that is fetched in parts continues where it stopped, however long the client takes. If
// the client pauses for long, the query is closed, and later run again at the same entry
// (answer.go). A query of the catalog is not tied to an entry, so its portal keeps the rows instead
// (kept_rows.go).
//
// # What is written
//
// INSERT, CALL and COPY FROM become commands that the server signs, if it has a key and the user
// may submit. The writes of a transaction are buffered, and submitted at COMMIT (transaction.go).
//
// # What is exact
//
// An amount is a numeric. A fraction without a finite decimal form, such as 1%3 (one third), is
// shown rounded as PostgreSQL rounds a quotient. After SET juno.exact = 'text' it is shown exactly,
// as text.
//
// # Untrusted clients
//
// Whoever reaches the port can send anything. Lengths are checked before memory is allocated, and
// the buffer of a long message grows only as its bytes arrive. A client has StartWithin to log in,
// and StuckAfter to finish a message or to read a response. Between messages it may wait for ever,
// unless an idle timeout is set, or its connection or memory is needed for others. A session's
// portals, prepared statements and settings are limited in number. Limiting the connections is the
// job of the listener.
package postgres

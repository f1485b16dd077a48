// Package sql executes SQL queries over the ledger: over every table, at any point in time,
// with exact arithmetic.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// The tables read a [Source]. SQLite (modernc.org/sqlite/lib) serves as a library of functions.
// Read engine.go first, then table.go, which shows how a table is defined. In the files tables*.go,
// each call of f defines one column.
//
// # Dialects
//
// A statement is in the dialect [juno.DialectJuno] and the time zone UTC, unless the fields of its
// [juno.Query] or the prefix SET STATEMENT dialect = '…', timezone = '…' FOR choose others.
// docs/SQL.md lists the differences. What PostgreSQL has and the engine lacks is a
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
// The ledger (docs/GLOSSARY.md has more):
//   - An entry is one record of the log, and mostly holds one command of a client. The state is the
//     accounts, balances and other tables that result from executing the entries.
//   - A journal entry is a set of postings, debits and credits, with an accounting date that its
//     sender chooses. One log entry can hold several. A reference is the name that a client gives
//     to a journal entry, and a tag is a key and a value on it.
//   - An atomic batch is a run of entries that apply all or none.
//   - A contract is code in the ledger. It is deployed as a module, which can declare tables.
//   - The rules version is the version of the rules by which a ledger executes commands.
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
// # Time
//
// Every table of the ledger has a hidden column as_of, the log index at which it is read. "FROM
// accounts AS OF 1200" and "FROM accounts AS OF TIMESTAMP '2026-03-31 23:59:59'" set it. Without AS
// OF a table is read at the statement's head, which is usually the newest entry that existed when
// the statement began. An index may be any integer expression, also over tables further left in the
// FROM clause, so moments can be joined. A moment that does not exist yet, or whose history is not
// held, is an error, never an empty answer.
//
// A time names the last entry that was committed at or before it, and its answer stays the same for
// ever. An entry gets its time before it is final, so the present moment can still get entries: the
// engine waits for them, or says that it cannot (moment.go). The exception is a pinned statement
// that reads its clock: there, every time from the head's up to the clock's names the head. The
// clocks of a statement, such as now() and CURRENT_DATE, stand still while it runs.
//
// A result has times in UTC, as 2026-03-31T23:59:59.000Z, and accounting dates as the text
// 2026-03-31. The reports by date are functions whose column as_of follows their arguments
// (tables_books.go). Package db/internal/books computes them from a view (report*.go).
//
// # Parameters
//
// A statement has parameters of one style, ? or ?1 and $1 or :name, @name and $name, wherever an
// expression may stand, after AS OF too. But the default dialect refuses a parameter as a whole key
// of GROUP BY, ORDER BY or DISTINCT ON. PostgreSQL's dialect has only $1. Each parameter needs an
// argument ([juno.Arg]). Each argument needs a parameter, unless the statement's settings declare
// its type. The error names the one that is missing or left over. A value never becomes a part of
// the text or of a plan, but an error or a warning may quote it.
//
// An argument has a kind. A plan is made, and cached, for a text and the shape of its arguments:
// their kinds, and whether a text looks like a number, a date or a time. Values are bound per
// execution. Like a literal, a text or an integer that meets an amount is read as an amount, and
// one that meets a time as a time. A text that looks like a date or a time is read as one after AS
// OF and, in the default dialect, in + and -. In that dialect, a log index and a LIMIT must be
// integers, and not texts that look like one, unless the settings declare the parameter as a text.
// After AS OF, an argument of the kind time needs no TIMESTAMP. An amount or a time is bound as its
// canonical text, which is how the engine represents both. Only a Float is floating point.
//
// # Kinds
//
// The kind of every column is known before the first row, from its type. It is Null, "any", for
// a value out of JSON, for a mixture, and for NULL by itself.
//
// # Exactness
//
// An amount is a decimal or a fraction ("12.5", "1%3"). In the default dialect:
//
//   - + - * / and % are exact functions in Go. Integers stay integers (7/2 is 3, as in SQL), and
//     an overflow is an error.
//   - Decimal literals are exact: 0.1 + 0.2 is 0.3.
//   - sum, total, avg, median and percentile are exact, as window functions too. min, max,
//     ORDER BY, comparisons, CASE, COALESCE and UNION compare and mix amounts as amounts.
//   - Expressions that would read an amount as a floating-point number are refused, with the
//     function to write instead: CAST AS REAL, sqrt, printf('%f'), an amount as a condition, and
//     others.
//   - Floating point comes from a Float argument, a cast, or a function such as approx, sqrt,
//     julianday or json_extract. An amount becomes floating point only through approx(x). exact(x)
//     converts back.
//   - Finally, a floating-point number in a column of the answer that cannot hold one ends the
//     statement with an error.
//
// # Meaningless results
//
// SQLite shows a column beside an aggregate although it differs within the group, and adds up
// amounts in different currencies. The resolver refuses the first. But in a query without grouping
// sets, the default dialect allows it with *, min or max, and in HAVING, ORDER BY, subqueries and
// windows. The resolver passes the currency of the amounts to sums and additions, so that they
// refuse the second. It does not know the currency of every expression: sum(exact(amount)), for
// example, is not checked. Where the result is not certain to be wrong, as in a comparison, the
// statement only gets a warning. An account statement whose movements do not lead from its opening
// to its closing balance is an error, too (books.MismatchError).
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
// # Memory and disk
//
// The memory that a statement keeps, in SQLite and in Go, counts against three limits: the
// statement's, the process's and, if the context names a client, that client's (package budget). It
// counts while the statement is planned (meter.go) and while it runs (budget.go). The statements of
// one client are scheduled on that client's share of the cores (lane.go).
//
// An operator that has a quarter of the statement's memory spills to temporary files on the [Disk]
// of the engine, within quotas (temporary.go). It spills earlier while the operators of all the
// engine's statements together have more than half of that memory. Without a Disk, or if it has no
// free space, the rows take the rest of the memory, and a statement that needs more is refused.
//
// # What it does not do
//
// The engine keeps no views defined by users; the shell replaces its temporary views by WITH
// queries (package expand). There is no way to change a row. Transactions are kept by the shell and
// the PostgreSQL server.
package sql

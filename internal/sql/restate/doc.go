// Package restate rewrites a query for a node or resolver that lacks some of its settings.
//
// The settings of a query, such as its dialect, its time zone, the types of its parameters and the
// caller's clock, are sent in a prefix of its text (package query). The dialect postgres is
// PostgreSQL's SQL. The dialect juno is the default, and resembles SQLite, which executed the
// queries of the first releases.
//
// [ForNode] is for nodes of earlier releases, which refuse a prefix that they do not know: it
// writes the clock into the statement itself. For example, now() becomes a literal with the
// caller's time. For a node that accepts no settings at all, it also translates the dialect, and
// converts the arguments to the types of their parameters. [InJuno] is the part that translates the
// dialect postgres. The PostgreSQL server also uses it for the forms of SQLite that only the
// dialect juno resolves. [Receipt] asks for a signed result, and adds what a human reader needs to
// the query.
//
// Only listed forms are translated, and every other one is an error. A translation can still differ
// in details: for example, a cast may cut a time to milliseconds, and the precision of a numeric is
// not checked. Inside the package an error is a panic, which parse.Catch recovers. The package is
// pure, and needs no resolver, so that network clients stay small. The type of an expression is
// therefore known only as far as its form shows it, and the type 0 means unknown. Whether a column
// is a time or a date is guessed from its name.
//
// A template is SQL text of the dialect juno in which $1, $2 … stand for translated operands; fill
// puts them in. Besides SQLite's functions, the templates mainly use these of that dialect:
// exact(x) converts to an exact number, approx(x) to a float, to_integer(x) to an integer, and
// instant(x) to a time. Profile.SQLiteTokens and Profile.LooseTypes are set in the dialect juno and
// clear in the dialect postgres.
//
// AS OF reads a table as it was at an earlier entry of the ledger's log. Its moment is the log
// index or the time that follows those words. The rules version of a ledger is the version of its
// state machine. A scope limits a query to some accounts.
//
// Read node.go first. An editor (editor.go) changes pieces of a statement in place, and a writer
// (query.go) translates a whole one.
package restate

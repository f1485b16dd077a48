// Package restate rewrites a query for a node or resolver that lacks some of its settings.
//
// [ForNode] is for nodes of earlier releases, which refuse a prefix that they do not know: it
// writes the clock, the dialect and the types of parameters into the statement itself. [InJuno] is
// the part that translates the dialect postgres. The PostgreSQL port also uses it for the forms of
// SQLite that only the dialect juno resolves.
//
// Only listed forms are translated, and every other one is an error: a query never gets another
// meaning. The package is pure, and needs no resolver, so that network clients stay small. Read
// node.go first, then query.go for the translation.
package restate

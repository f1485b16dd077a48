// Package restate asks for the receipt of a query on behalf of a human reader. A receipt is a
// query's result, signed by the nodes together with the query's text. [Receipt] adds to that text
// what the reader needs to interpret the result: the query's warnings, and the version of the time
// zone data. The nodes then sign both with the result, so that nobody can remove them.
//
// The package is pure: its caller passes the function that sends a query to the nodes.
package restate

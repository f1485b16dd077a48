// Package replay writes and reads the result of a command that repeats a reference. A reference is
// a name that a client gives to a command, so that a retry is not executed again. The retry is an
// entry of the log that executes no statement, and its result names the entry that used the
// reference first.
//
// Nodes sign and store that result as it is. Clients turn it into the first outcome ([Resolve]), so
// the package is pure and imports nothing of the database.
package replay

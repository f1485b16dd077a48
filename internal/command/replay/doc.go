// Package replay writes and reads the result of a command that repeats a reference. Such a command
// is an entry of the log that changes nothing, and its result names the entry that used the
// reference first.
//
// Nodes sign and store that result as it is. Clients turn it into the first outcome ([Resolve]), so
// the package is pure and imports nothing of the database.
package replay

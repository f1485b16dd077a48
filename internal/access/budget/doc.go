// Package budget divides the memory and the CPU time of a process among queries and writes.
//
// Read shares.go first, and then account.go.
//
// [Divide] splits a node's memory into shares, one of which is for queries.
//
// An [Account] counts the memory of one statement, in SQLite (see package heap) and in Go. Every
// byte counts against three limits: the statement's, its [Client]'s, and the total for all
// statements of the process. Go's memory is estimated by the code that keeps it.
//
// A [Cache] holds data that statements share. It may use memory of the total that no statement
// needs.
//
// A [Client] also has the slots that bound how many of its statements execute at once. The Account
// and the Client travel in the context of a query. A query whose context lacks one of them is not
// subject to its limits.
//
// [Buffers] is the memory that a server keeps for its callers, such as their open transactions.
// Each ledger of the server is a [Book], and a [Share] says which book and token gives way. A token
// is the credential of a caller. To give way is to be evicted: the caller's session or request is
// ended, so that others can have its memory or its connection.
package budget

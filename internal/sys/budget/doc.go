// Package budget divides the memory and the CPU time of a process among queries.
//
// [Divide] gives the shares of a node's memory, of which that of queries is one.
//
// An [Account] counts the memory of one statement, in SQLite (see package heap) and in Go. Every
// byte counts against three limits: that of the statement, that of its [Client], and that of all
// statements of the process. Go's memory is counted by estimate, by the code that keeps it.
//
// A [Client] also has the slots that bound how many of its statements execute at once. Both travel
// in the context of a query. A nil *Account or *Client has no limits.
package budget

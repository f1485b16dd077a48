// Package typed implements journal entries, accounts, balances and lookups without command text or
// SQL, for the Go clients and the gateway's JSON routes alike.
//
// A write is checked, built as a journal.Command and formatted by package journal, so no value is
// ever read as syntax. Invalid input is a *juno.RefusalError, and nothing is sent. A read runs its
// queries at one log index. Read command.go and send.go first for writes, and read.go for reads.
//
// The life of a payment is the list of all its events, such as being placed, captured and refunded.
// A limited reader is a client or token that has a scope.
package typed

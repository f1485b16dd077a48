// Package typed implements journal entries, accounts, balances and lookups without command text or
// SQL, for the Go clients and the gateway's JSON routes alike.
//
// A write is checked, built as a journal.Command and formatted by package journal, so no value is
// ever read as syntax. Invalid input is a *juno.RefusalError, and nothing is sent. A read runs its
// queries at one log index, which is its parameter at; 0 stands for the newest. Read command.go and
// send.go first for writes, and read.go for reads.
//
// The life of a payment is the list of its events, such as being placed as a pending entry,
// captured and refunded. It is empty for a payment that was only posted. A limited reader is a
// client or token that has a scope, and so sees only some accounts.
package typed

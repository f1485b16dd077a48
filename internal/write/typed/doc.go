// Package typed implements journal entries, accounts, balances and lookups without command text or
// SQL, for the Go clients and the gateway's JSON routes alike.
//
// A write is checked, built as a journal.Command and formatted by package journal, so no value is
// ever read as syntax. Call and Text are the exceptions: they parse a given text. Invalid input is
// a *juno.RefusalError, and nothing is sent. A read returns the state at one log index, which is
// normally its parameter at; 0 stands for the newest. Read command.go and send.go first for writes,
// and read.go for reads.
//
// A reference is a name that a client gives to a journal entry or to a group, which is one command
// with several statements. The ledger answers a repeated reference with the first outcome, which is
// called a replay. A payment id is a name that is unique among all clients. A pending entry
// reserves money until it is captured, which pays all or part of it, or is voided or expires. The
// funds of a balance include the sums that are pending on it. A reversal takes back all or part of
// an entry. The rules version of a ledger decides which commands it accepts. Reads work under every
// version, and writes need RulesMin (rules.go).
//
// The life of a payment is the list of its events, such as being placed as a pending entry,
// captured and refunded. It is empty for a payment that was only posted. A limited reader is a
// client or token that has a scope, and so sees only some accounts. A ledger that begins with a
// snapshot lacks the earlier entries of its log, and a query that needs them fails with an error
// that names the missing range.
package typed

// Package service implements api.Methods, once for the clients of packages client and embedded. It
// has the code for batches of any commands, cosigned commands, deals, dry runs, and the lists of an
// account, and leaves single journal commands and the other reads to package typed.
//
// Every command has a request number, under which the ledger executes at most one command of its
// sender. A cosigner is a signer other than the sender. A trial executes a command on the newest
// state without logging it; it is a query of the table trial. A limited client is one whose scope
// hides some accounts and the keys of other clients.
//
// A deal is a command that its sender proposes in a file, that other parties cosign, and that the
// sender submits before a deadline. It is executed at most once, because it uses up a reference of
// the sender, and optionally a payment id, which is unique in the whole ledger. To withdraw a deal
// is to use up one of these with a command that does nothing else. docs/develop/DEALS.md defines
// the states of a deal.
//
// The package keeps no state. A batch is checked whole before any of it is sent, and all pages of a
// list are read at one log index. Numbering and resending are left to the [Sender], except that
// this package signs a cosigned command again if its number proves unusable (cosign.go). Read
// methods.go first, and then write.go.
package service

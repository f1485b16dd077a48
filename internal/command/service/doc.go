// Package service implements the methods that take or return the types of package client/api, once
// for the clients of packages client and embedded: batches of any commands, cosigned commands,
// deals, dry runs, and the lists of an account.
//
// It keeps no state. A batch is checked whole before any of it is sent, and all pages of a list are
// read at one log index. Numbering and resending are left to the [Sender]. Read write.go first.
// docs/DEALS.md defines a deal and its states.
package service

// Package ownnode lets Juno's own programs use a member's cluster node in ways that package
// embedded does not export. That package sets the functions; a ledger is an *embedded.Ledger.
//
// The caller trusts that node: nothing here verifies its results. The package opens no connection;
// package backend reaches the node through the socket of its directory.
package ownnode

import (
	"juno"
	"juno/cluster"
	"juno/db/state"
)

// Submitter is the part of embedded.Node that a client needs. It is safe for concurrent use.
type Submitter interface {
	// Submit takes a proposal. After an error nothing was taken.
	Submit(p *cluster.Proposal) (*cluster.Ticket, error)
	// Highest returns the highest request number of a client that is in the log.
	Highest(client string) (juno.RequestID, error)
}

// Of returns the embedded.Node of a ledger; nil if it runs none.
var Of func(ledger any) Submitter

// Client returns an *embedded.Client of a ledger that is open for reading, which submits commands
// to the directory's node in another process. It cannot change keys.
var Client func(ledger any, name string, key juno.PrivateKey, node Submitter) any

// Follow brings a ledger that is open for reading up to a position that the directory's node has
// executed. The log may have no certificate of it yet (N9c).
var Follow func(ledger any, executed juno.Pos) error

// Prefix returns the keys and request numbers of a ledger that has just been opened for reading.
var Prefix func(ledger any) (*state.Prefix, error)

// CheckWritable returns why a ledger runs no node, or nil.
var CheckWritable func(ledger any) error

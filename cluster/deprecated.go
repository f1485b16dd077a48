package cluster

import "juno"

// This file keeps the names of the first release, commit 5d3b088, working. See docs/UPGRADING.md.

// Deprecated: use [TransportConfig].
type Link = TransportConfig

// Deprecated: use [juno.Outcome].
type Outcome = juno.Outcome

var (
	// Deprecated: use [juno.ErrBusy].
	ErrBusy = juno.ErrBusy
	// Deprecated: use [juno.ErrUnknown].
	ErrUnknown = juno.ErrUnknown
	// Deprecated: use [juno.ErrReused].
	ErrRequestReused = juno.ErrReused
	// Deprecated: use [juno.ErrRefused].
	ErrInvalid = juno.ErrRefused
)

// AddKey gives the node another key, which it signs with as soon as a membership names it.
//
// Deprecated: set [Config.Keys] or [Config.FindKey].
func (n *Node) AddKey(key juno.PrivateKey) { n.keys.add(key) }

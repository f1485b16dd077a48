package wire

// This file keeps the names of release 5d3b088 working. See docs/UPGRADING.md.

// Deprecated: use [Endpoint.Inbound].
func (n *Endpoint) Refused() uint64 { return n.Inbound().Refused() }

package wire

// Names of release 5d3b088. See docs/UPGRADING.md.

// Deprecated: use [Endpoint.Inbound].
func (n *Endpoint) Refused() uint64 { return n.Inbound().Refused() }

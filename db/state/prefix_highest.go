package state

import "juno"

// Highest returns the highest request id that a client has used, or 0. A client that has lost count
// continues from there.
func (p *Prefix) Highest(client string) juno.RequestID {
	if r := p.clients[client]; r != nil {
		return r.window.Highest()
	}
	return 0
}

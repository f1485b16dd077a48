package cluster

import "juno"

// arrivals holds the result of Transport.Incomplete for each peer at the previous check.
type arrivals map[juno.NodeID]uint64

// grows reports whether a frame of the peer was incomplete at the previous check and has more bytes
// now. Frames that arrive entirely between two checks do not count, because they delay no other
// frame.
func (a *arrivals) grows(t Transport, peer juno.NodeID) bool {
	before, now := (*a)[peer], t.Incomplete(peer)
	if now == 0 {
		delete(*a, peer)
		return false
	}
	if *a == nil {
		*a = make(arrivals)
	}
	(*a)[peer] = now
	return before > 0 && now > before
}

// noteArrivals tells the core which peers are in the middle of sending a large message, so that it
// does not take them for silent. It also keeps the node from resting (see Node.pace), which would
// delay its next sync request.
func (n *Node) noteArrivals() {
	if n.transport == nil {
		return
	}
	config := n.newestConfig()
	for _, members := range [2][]juno.Member{config.Voters, config.Observers} {
		for i := range members {
			if id := members[i].ID; id != n.cfg.ID && n.arrivals.grows(n.transport, id) {
				n.core.Arriving(id)
				n.lastWork, n.idle = n.ticks, false
			}
		}
	}
}

package cluster

import (
	"juno"
	"juno/internal/sys/optional"
)

// incompleteBytes returns how much has come of a peer's next frame on the lanes of entries and
// commands; 0 if the transport cannot tell.
func incompleteBytes(t Transport, peer juno.NodeID) uint64 {
	if t, ok := t.(optional.ProgressTransport); ok {
		return t.Incomplete(peer)
	}
	return 0
}

// arrivals is the incomplete bytes of each peer at the last look.
type arrivals map[juno.NodeID]uint64

// grows reports whether a frame that was incomplete at the last look is longer now. Frames that
// come between two looks do not count: nothing waits behind them.
func (a *arrivals) grows(t Transport, peer juno.NodeID) bool {
	before, now := (*a)[peer], incompleteBytes(t, peer)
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

// noteArrivals tells the core whose messages are arriving. Meanwhile the node does not rest, which
// would delay its next request.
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

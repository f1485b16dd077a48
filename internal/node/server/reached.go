package server

import (
	"fmt"
	"time"

	"juno"
	"juno/cluster/wire"
)

// reachedWithin is how long a running voter may take to connect to a node that has just started. It
// allows for several attempts to connect.
const reachedWithin = 20 * time.Second

// reachedBy logs, once for each voter, whether that voter can connect to this node. Each node sends
// over connections that it has opened itself. So a node behind a firewall reaches all others, and
// looks healthy to its owner although nothing reaches it.
type reachedBy struct {
	journal
	reached, warned map[juno.NodeID]bool
}

func newReachedBy(j journal) *reachedBy {
	return &reachedBy{j, map[juno.NodeID]bool{}, map[juno.NodeID]bool{}}
}

// observe logs which voters have newly reached this node, or have failed to. id is this node, and
// listens is the address on which it listens.
func (r *reachedBy) observe(
	id juno.NodeID, listens string, config *juno.EpochConfig, links map[juno.NodeID]wire.PeerStatus,
) {
	own, _, _ := config.Member(id)
	for _, m := range config.Voters {
		switch link := links[m.ID]; {
		case r.reached[m.ID]:
		case link.FramesIn > 0:
			r.reached[m.ID] = true
			r.info(eventReached, fmt.Sprintf("%s reaches this node", m.ID), "peer", m.ID.String())
		case link.Connected && time.Since(link.Since) > reachedWithin && !r.warned[m.ID]:
			// The voter runs and admits this node, so it would connect if it could.
			r.warned[m.ID] = true
			r.warn(eventNotReached, fmt.Sprintf("%s is running, but has not connected to this "+
				"node: check that its machine can connect to %s, and that this address leads to "+
				"%s, where the node listens", m.ID, own.Address, listens), "peer", m.ID.String())
		}
	}
}

package server

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/cluster/wire"
)

// readinessEvery is how often a node checks its own readiness.
const readinessEvery = time.Second

// watchReadiness checks the node's readiness until ctx ends, so that the duration of an outage is
// known even if nobody requests /readyz.
func (s *Server) watchReadiness(ctx context.Context) {
	reached := newReachedBy(s.journal)
	for tick := time.Tick(readinessEvery); ; {
		r, links := s.Ledger.Internal().ReadinessReport(), linksOf(s.net.Endpoint())
		s.observeReadiness(r, links)
		reached.observe(r.Node, s.Address(), s.Ledger.Membership(), links)
		select {
		case <-tick:
		case <-ctx.Done():
			return
		}
	}
}

// observeReadiness completes r.Stalled, the reason why writes cannot complete at this node, with
// the causes that only this package knows: missing recovered entries, a refused key, or too few
// outgoing connections. It then passes the report to the ledger.
func (s *Server) observeReadiness(r *juno.NodeReport, links map[juno.NodeID]wire.PeerStatus) {
	switch waits := s.awaitsHistory(r.Last); {
	case waits != "":
		r.Stalled = waits
	case r.Stalled == unfit.Removed:
		// The others refuse the key of a removed node too, but the removal is the cause.
	case !r.Reachable && s.net.keyRefused.Load():
		r.Stalled = unfit.KeyRefused
	case r.Reachable && r.Stalled == "":
		r.Stalled = unheard(r, s.Ledger.Membership(), links)
	}
	s.Ledger.Internal().ObserveReadiness(r)
}

// linksOf returns the connections of an endpoint by member. A nil endpoint has none.
func linksOf(e *wire.Endpoint) map[juno.NodeID]wire.PeerStatus {
	links := make(map[juno.NodeID]wire.PeerStatus)
	if e != nil {
		for _, p := range e.Status() {
			links[p.ID] = p
		}
	}
	return links
}

// unheard returns a reason if a node's outgoing connections reach no quorum, and otherwise "".
// Received votes show only that a node hears the others. Behind a one-way partition, an idle node
// has no other sign that they do not hear it.
func unheard(
	r *juno.NodeReport, config *juno.EpochConfig, links map[juno.NodeID]wire.PeerStatus,
) string {
	reached := 0
	for _, m := range config.Voters {
		if m.ID == r.Node || links[m.ID].Connected {
			reached++
		}
	}
	if reached >= r.Quorum {
		return ""
	}
	return fmt.Sprintf("the node reaches %d of %d voters, %d are needed", reached, r.Voters,
		r.Quorum)
}

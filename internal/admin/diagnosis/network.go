package diagnosis

import (
	"context"
	"errors"
	"slices"
	"time"

	"juno"
	"juno/client"
	"juno/internal/node/health"
)

const (
	// answerRoundTrips is how many round trips a new connection and a report take, with a retry.
	answerRoundTrips = 16
	// assumedRoundTrip is the round trip of a slow path. TimeToAnswer assumes it for a peer that is
	// heard but has no measured round trip. It also raises a measured one to this value if the
	// caller's request has timed out, because the caller may be further from a member than the
	// other members are.
	assumedRoundTrip = 660 * time.Millisecond
	// votedLately is two intervals between the votes of an idle node.
	votedLately = 2 * time.Second
)

// TimeToAnswer returns how much time the members that have not answered the caller may need. It
// estimates that from the round trips to those members that the other nodes report. It returns
// 0 unless some node is connected to such a member, and has measured a round trip or heard it
// lately.
func TimeToAnswer(all []client.NodeStatus) (longest time.Duration) {
	// silent has each member's error, which is nil if the member has answered.
	silent := make(map[juno.NodeID]error)
	for i := range all {
		silent[all[i].Node.ID] = all[i].Err
	}
	for i := range all {
		for _, p := range all[i].Report.Peers {
			trip := time.Duration(p.RoundTripMicros) * time.Microsecond
			connecting := errors.Is(silent[p.Node], context.DeadlineExceeded)
			// Assume a slow path if a peer is heard but has no measured round trip, or if it has
			// one and the caller's own request to it has timed out.
			if trip == 0 && heardLately(&p) || trip > 0 && connecting {
				trip = max(trip, assumedRoundTrip)
			}
			if silent[p.Node] != nil && p.Connected {
				longest = max(longest, answerRoundTrips*trip)
			}
		}
	}
	return longest
}

// heardLately reports whether a node has received a vote, or on CometBFT another sign of life, from
// its peer within votedLately.
func heardLately(p *juno.PeerReport) bool {
	return p.HeardMillis >= 0 && p.HeardMillis < votedLately.Milliseconds()
}

// quorumOutOfReach reports whether too few voters answer the caller, while the members that do
// answer all work with a quorum. A firewall that admits only nodes has that effect.
func (s *Cluster) quorumOutOfReach() bool {
	answering, voters := s.answering(), 0
	for _, n := range answering {
		if n.Voter {
			voters++
		}
	}
	return len(answering) > 0 && !slices.ContainsFunc(answering, func(n *Node) bool {
		return voters >= n.Report.Quorum || !health.Works(&n.Report)
	})
}

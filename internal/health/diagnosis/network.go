package diagnosis

import (
	"slices"
	"time"

	"juno"
	"juno/client"
	"juno/internal/health"
)

const (
	// answerRoundTrips is how many round trips a new connection and a report take, with a retry.
	answerRoundTrips = 16
	// assumedRoundTrip stands in for that of a member that votes, and is not measured.
	assumedRoundTrip = 400 * time.Millisecond
	// votedLately is two intervals between the votes of a node at rest.
	votedLately = 2 * time.Second
)

// TimeToAnswer returns how long the members that have not answered may need, by what the others
// measure; 0 if nobody hears them.
func TimeToAnswer(all []client.NodeStatus) (longest time.Duration) {
	silent := make(map[juno.NodeID]bool)
	for i := range all {
		silent[all[i].Node.ID] = all[i].Err != nil
	}
	for i := range all {
		for _, p := range all[i].Report.Peers {
			trip := time.Duration(p.RoundTripMicros) * time.Microsecond
			if trip == 0 && p.HeardMillis >= 0 && p.HeardMillis < votedLately.Milliseconds() {
				trip = assumedRoundTrip
			}
			if silent[p.Node] && p.Connected {
				longest = max(longest, answerRoundTrips*trip)
			}
		}
	}
	return longest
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
	// Releases that report no quorum size do not report a stall either.
	return len(answering) > 0 && !slices.ContainsFunc(answering, func(n *Node) bool {
		return voters >= n.Report.Quorum || !health.Works(&n.Report)
	})
}

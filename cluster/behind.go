package cluster

import (
	"slices"

	"juno"
)

// behindTicks is how long a node that has kept up may take to execute the entries that others have
// committed before it reports that it is behind.
const behindTicks = 300

// lagTracker distinguishes a node that is behind from one that keeps up with a busy ledger. Both
// lack some entries at any moment, but only the first lacks the same entries for long. So the node
// sets itself a target, the commit index of the others, and measures how long it takes to get
// there. Only the loop uses it.
type lagTracker struct {
	target juno.Index // an index that the other voters had committed
	since  uint64     // the tick at which target was set
	// current says that the node has a quorum and keeps up: it reached its previous target within
	// behindTicks, or had nothing to catch up with.
	current bool
}

// behind updates the target, and reports whether the node is behind. applied is the newest executed
// entry, and now is the current tick. It returns false while no quorum is reachable, because the
// node then cannot know.
func (p *lagTracker) behind(s *Status, applied juno.Index, now uint64) bool {
	if !s.Reachable {
		*p = lagTracker{}
		return false
	}
	late := now-p.since > behindTicks
	if applied >= p.target {
		// A target of 0 means that there was none to reach, as after the quorum was lost.
		inTime := p.target != 0 && !late
		p.target, p.since = committedByOthers(s), now
		p.current = inTime || applied >= p.target
	} else if late {
		p.current = false
	}
	return !p.current
}

// committedByOthers returns the highest commit index that the other voters report, after discarding
// the n-q highest reports, which may come from faulty voters. n is the number of voters and q the
// quorum.
func committedByOthers(s *Status) juno.Index {
	claims := make([]juno.Index, 0, juno.VotersMax)
	for i := range s.Peers {
		if s.Peers[i].Voting {
			claims = append(claims, s.Peers[i].Committed)
		}
	}
	slices.Sort(claims)
	if at := len(claims) - 1 - (len(s.Config.Voters) - s.Config.Quorum()); at >= 0 {
		return claims[at]
	}
	return 0
}

package cluster

import (
	"slices"

	"juno"
)

// behindTicks is how long a node may take to execute what others have committed.
const behindTicks = 300

// pursuit tells a node that is behind from one that follows a busy ledger: both lack entries at any
// moment, but only the first lacks the same ones for long. It belongs to the loop.
type pursuit struct {
	target juno.Index // a correct voter had committed it at the tick since
	since  uint64
	// current says that the node has reached a target in time since it last lacked a quorum.
	current bool
}

// behind reports whether the node has not executed what others committed a while ago.
func (p *pursuit) behind(s *Status, applied juno.Index, now uint64) bool {
	if !s.Reachable {
		*p = pursuit{}
		return false
	}
	late := now-p.since > behindTicks
	if applied >= p.target {
		inTime := p.target != 0 && !late
		p.target, p.since = committedByOthers(s), now
		p.current = inTime || applied >= p.target
	} else if late {
		p.current = false
	}
	return !p.current
}

// committedByOthers ignores as many of the highest claims as voters may be faulty.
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

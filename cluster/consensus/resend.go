package consensus

import (
	"slices"

	"juno"
	"juno/internal/sys/transit"
)

// appendsInTransit are the appends that a voter has not answered, and that may still be on the
// connection to it. They are not sent again (N11; package transit has the rule).
type appendsInTransit struct {
	appends []sentAppend // oldest first
	nonce   uint64       // of the voter's newest sync request
}

type sentAppend struct {
	last  juno.Index
	bytes int // 0 once it is known to have left the connection
	// followed says that the reply to the voter's newest sync request was sent after it.
	followed bool
}

func (c *Core) noteInTransit(to []juno.NodeID, ae *Append) {
	sent := sentAppend{last: ae.Last.Index, bytes: entriesBytes(ae.Entries)}
	for _, id := range to {
		if ae.Count > 0 && c.epoch.voter(id) >= 0 {
			t := &c.leading.peers[c.peer(id)].transit
			t.appends = append(t.appends, sent)
		}
	}
}

// forget removes the appends up to an index.
func (t *appendsInTransit) forget(index juno.Index) {
	t.appends = slices.DeleteFunc(t.appends, func(a sentAppend) bool { return a.last <= index })
}

// noteRequest is how a leader learns of a loss, wherever it happened. A follower that lacks entries
// asks for them, and draws a new nonce only once it has the reply. Replies and appends share a
// connection, so all appends before that reply have left it.
func (c *Core) noteRequest(m *SyncRequest) {
	i := c.peer(m.Node)
	if c.role != Leader || i < 0 || c.leading.peers[i].transit.nonce == m.Nonce {
		return
	}
	t := &c.leading.peers[i].transit
	t.nonce = m.Nonce
	for j := range t.appends {
		a := &t.appends[j]
		if a.followed {
			a.bytes = 0
		}
		a.followed = true
	}
}

// sending records that entries are sent to the peer now.
func (p *progress) sending(now uint64) {
	p.sent = now
	if p.next == p.accepted+1 || p.since == 0 {
		p.since = now
	}
}

// answered records that the peer has accepted more than before.
func (p *progress) answered(now uint64) {
	p.latency = max(now-min(p.since, now), p.latency-p.latency/4)
	p.since, p.resent = now, 0
	p.transit.forget(p.accepted)
}

// lost reports whether entries for the peer are sent again: the oldest is not in transit, and has
// been unanswered for two heartbeats, or longer if the peer is slow, and longer every time. In a
// busy cluster every copy makes all peers slower.
func (c *Core) lost(p *progress) bool {
	l := &c.limits
	patience := min(max(2*l.HeartbeatTicks, 2*p.latency), l.ElectionTicks)
	due := p.sent + patience<<min(p.resent, resentShiftMax)
	if all := p.transit.appends; len(all) > 0 {
		takes := transit.Ticks(all[0].bytes, p.resent+c.timers.overruns)
		if takes > 0 {
			due = max(due, p.since) + takes
		}
	}
	return c.ticks >= due
}

// resentShiftMax is how often the resend timeout of a peer doubles. A peer that really lacks
// entries sends a sync request long before (N10).
const resentShiftMax = 3

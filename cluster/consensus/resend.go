package consensus

import (
	"slices"

	"juno"
	"juno/internal/sys/transit"
)

// appendsInTransit lists the appends that a voter has not answered, and that may still be on the
// connection to it. The leader keeps one for each voter, and allows for their estimated transit
// time before it sends them again (N11, N17). An answer is a vote that accepts the entries.
type appendsInTransit struct {
	appends []sentAppend // oldest first
	nonce   uint64       // the nonce of the voter's newest sync request
}

// sentAppend is one append in appendsInTransit.
type sentAppend struct {
	last  juno.Index // the index of its last entry
	bytes int        // the size of its entries; 0 once it is known to have left the connection
	// followed says that the reply to the voter's newest sync request was sent after it.
	followed bool
}

// noteInTransit records an append with entries for each voter that it is sent to. Observers are
// left out, because they send no answers.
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

// noteRequest lets a leader conclude from a sync request that appends are no longer in transit,
// wherever they were lost. A follower that lacks entries asks for them, and draws a new nonce for
// that only once it has the reply. Replies and appends share one connection. So a new nonce usually
// shows that all appends that were sent before the previous reply have left the connection. A
// request with a nonce of its own, such as a recall, may only cause an early retransmission.
func (c *Core) noteRequest(m *SyncRequest) {
	i := c.peer(m.Node)
	if c.role != Leader || i < 0 || c.leading.peers[i].transit.nonce == m.Nonce {
		return
	}
	t := &c.leading.peers[i].transit
	t.nonce = m.Nonce
	for j := range t.appends {
		a := &t.appends[j]
		// An append with followed set was sent before the previous reply, which the follower now
		// has. With a size of 0 it adds no transit time to the timeout; see Core.lost. The other
		// appends precede the reply to this request.
		if a.followed {
			a.bytes = 0
		}
		a.followed = true
	}
}

// sending records that entries are sent to the peer now. An answer becomes due now, unless the peer
// still owes one for earlier entries.
func (p *progress) sending(now uint64) {
	p.sent = now
	// The peer owes no answer if it has accepted all entries that were sent so far.
	if p.next == p.accepted+1 || p.since == 0 {
		p.since = now
	}
}

// answered records that the peer has accepted more than before. The latency rises at once after a
// slow answer, and falls by at most a quarter with each fast one.
func (p *progress) answered(now uint64) {
	p.latency = max(now-min(p.since, now), p.latency-p.latency/4)
	p.since, p.resent = now, 0
	p.transit.forget(p.accepted)
}

// lost reports whether the peer's unanswered entries should be sent again. The timeout is two
// heartbeats, or twice the peer's latency if that is longer, but at most Te. It doubles with each
// retransmission, up to resentShiftMax times, and the transit time of the oldest unanswered append
// is added. The caution is needed because in a busy cluster every needless copy slows all peers
// down.
func (c *Core) lost(p *progress) bool {
	l := &c.limits
	timeout := min(max(2*l.HeartbeatTicks, 2*p.latency), l.ElectionTicks)
	due := p.sent + timeout<<min(p.resent, resentShiftMax)
	if all := p.transit.appends; len(all) > 0 {
		// The transit time doubles with each retransmission too, and with each recent term that
		// timed out during a slow batch, up to the limit of package transit.
		takes := transit.Ticks(all[0].bytes, p.resent+c.timers.overruns)
		if takes > 0 {
			due = max(due, p.since) + takes
		}
	}
	return c.ticks >= due
}

// resentShiftMax is how often the resend timeout of a peer doubles. A long timeout does little
// harm, because a peer that really lacks entries sends a sync request much sooner (N10).
const resentShiftMax = 3

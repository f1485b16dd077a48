package cluster

import (
	"errors"
	"sync"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/sys/optional"
	"juno/internal/sys/transit"
)

// ErrNotLeader ends a proposal that another node forwarded here, when the term or the role of this
// node changes. The other node forwards it again.
var ErrNotLeader = errors.New("not the leader")

const (
	// forwardRoundBytes bounds the proposals that are forwarded at a time; the rest follows.
	forwardRoundBytes = 8 << 20
	// forwardShiftMax is how often the pause between two copies of a proposal doubles.
	forwardShiftMax = 2
	// forwardedMax bounds the waiting commands of one peer, so that no peer can fill the pool.
	forwardedMax = 1 << 16
	// forwardedUnitBytes of payload count as one more command, which makes that 32 MiB.
	forwardedUnitBytes = 512
)

// Receive takes a frame from another member. The transport calls it, from any goroutine.
func (n *Node) Receive(from juno.NodeID, frame []byte) { n.inbox.put(from, frame) }

// route is the way of proposals to the leader. When it changes, those in transit may be lost.
type route struct {
	term        juno.Term
	leader, via juno.NodeID // via is another voter while there is no connection to the leader
	connection  uint64      // to via; see optional.ReconnectingTransport
}

// findRoute returns the zero route if this node leads, or knows no leader.
func (n *Node) findRoute() route {
	s := n.status.Load()
	if !s.TermKnown || s.Leader == n.cfg.ID {
		return route{}
	}
	direct := route{term: s.Term, leader: s.Leader, via: s.Leader}
	t, tells := n.transport.(optional.ReconnectingTransport)
	if !tells {
		return direct
	}
	if direct.connection = t.Connection(s.Leader); direct.connection != 0 {
		return direct
	}
	for _, m := range s.Config.Voters {
		if connection := t.Connection(m.ID); connection != 0 {
			return route{s.Term, s.Leader, m.ID, connection}
		}
	}
	return direct
}

// forwardNew forwards proposals at once: the new ones, or all of them if the route is new.
func (n *Node) forwardNew() {
	all, r := n.unforwarded, n.findRoute()
	if r != n.route && r.via != 0 {
		all = n.pool.oldestWaiting(forwardRoundBytes)
	}
	n.route, n.unforwarded = r, nil
	if r.via != 0 {
		for _, p := range all {
			p.resent = 0
		}
		n.forward(r.via, all)
	}
}

// forwardSoon has forwardNew forward a proposal, unless this node leads.
func (n *Node) forwardSoon(p *Proposal, now *consensus.Status) {
	if now.Role != consensus.Leader {
		n.unforwarded = append(n.unforwarded, p)
	}
}

// forwardOverdue sends proposals to all voters that are not in transit (see package transit), and
// not in the log either. If the link to the leader is broken, the others get them there. If the
// leader ignores them, enough voters notice that to replace it (P3).
func (n *Node) forwardOverdue() {
	var overdue []*Proposal
	queued := 0
	for _, p := range n.pool.oldestWaiting(forwardRoundBytes) {
		queued += p.size
		patience := n.cfg.Limits.ForwardTicks << min(p.resent, forwardShiftMax)
		if p.inTransit {
			patience += transit.Ticks(queued, p.resent)
		}
		if n.ticks-p.sent >= patience {
			p.resent++
			overdue = append(overdue, p)
		}
	}
	for _, m := range n.config.Voters {
		if m.ID != n.cfg.ID {
			n.forward(m.ID, overdue)
		}
	}
}

// forward sends waiting proposals to a voter. Those that came from another node go to the leader
// only, so that none goes round in a circle (L7).
func (n *Node) forward(to juno.NodeID, all []*Proposal) {
	var send []*Proposal
	for _, p := range all {
		if p.stage == stageWaiting && (p.from == 0 || to == n.route.leader) {
			send = append(send, p)
		}
	}
	queued := true
	for _, frame := range proposalFrames(send) {
		n.work.messages.Add(1)
		if !n.transport.Send(to, LaneCommands, frame) {
			n.peers.lost(to)
			queued = false
		}
	}
	for _, p := range send {
		p.sent, p.shared = max(n.ticks, 1), true
		if to == n.route.via {
			p.inTransit = queued
		}
	}
}

// takeForwarded submits proposals that another node has forwarded. No client waits for them here:
// the other node sees them in the log.
func (n *Node) takeForwarded(from juno.NodeID, all []*Proposal) {
	if !n.status.Load().votes() {
		return
	}
	for _, p := range all {
		count := len(p.commands()) + p.bytes()/forwardedUnitBytes
		if !n.forwarded.take(from, count) {
			return
		}
		p.from, p.shared = from, true
		p.ticket.finished = func() { n.forwarded.give(from, count) }
		select {
		case n.admission.in <- p:
		default:
			p.ticket.finished()
			return
		}
	}
}

// quotas count the waiting commands of each peer.
type quotas struct {
	mu   sync.Mutex
	used map[juno.NodeID]int
}

func (q *quotas) take(from juno.NodeID, n int) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.used == nil {
		q.used = make(map[juno.NodeID]int)
	}
	if q.used[from] > 0 && q.used[from]+n > forwardedMax {
		return false
	}
	q.used[from] += n
	return true
}

func (q *quotas) give(from juno.NodeID, n int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.used[from] -= n
}

// dropForwarded drops forwarded proposals because another node leads now. The nodes of their
// clients forward them again, and one copy is enough.
func (p *pool) dropForwarded() {
	for _, q := range p.known {
		if (q.stage == stageHeld || q.stage == stageWaiting) && q.from != 0 {
			p.drop(q)
			q.ticket.finish(nil, ErrNotLeader)
		}
	}
}

package cluster

import (
	"errors"
	"sync"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/sys/transit"
)

// ErrNotLeader ends a proposal that another node forwarded here, when this node takes a role other
// than leader, as it does in a new term. The other node forwards it again.
var ErrNotLeader = errors.New("not the leader")

const (
	// forwardRoundBytes bounds the payload bytes that are forwarded again in one round, except that
	// its last proposal may exceed it. Later rounds send the rest.
	forwardRoundBytes = 8 << 20
	// forwardShiftMax is how often the pause between two copies of a proposal doubles.
	forwardShiftMax = 2
	// forwardedMax bounds the unfinished commands that one peer has forwarded to this node, so that
	// no peer can fill the pool.
	forwardedMax = 1 << 16
	// forwardedUnitBytes is the amount of payload that counts as one more command towards
	// forwardedMax. A peer can thus occupy about 32 MiB.
	forwardedUnitBytes = 512
)

// Receive takes a frame from another member. The transport calls it, from any goroutine.
func (n *Node) Receive(from juno.NodeID, frame []byte) { n.inbox.put(from, frame) }

// route is the path on which proposals are forwarded to the leader. When the route changes, the
// proposals in transit may have been lost.
type route struct {
	term        juno.Term
	leader, via juno.NodeID // via is the leader, or another voter if the leader is unreachable
	connection  uint64      // identifies the connection to via; see Transport.Connection
}

// findRoute returns the current route to the leader. It returns the zero route if this node leads,
// or if the term has no elected leader yet.
func (n *Node) findRoute() route {
	s := n.status.Load()
	if !s.TermKnown || s.Leader == n.cfg.ID {
		return route{}
	}
	direct := route{term: s.Term, leader: s.Leader, via: s.Leader}
	t := n.transport
	if t == nil {
		return direct
	}
	if direct.connection = t.Connection(s.Leader); direct.connection != 0 {
		return direct
	}
	// There is no connection to the leader. Any connected voter can pass the proposals on.
	for _, m := range s.Config.Voters {
		if connection := t.Connection(m.ID); connection != 0 {
			return route{s.Term, s.Leader, m.ID, connection}
		}
	}
	return direct
}

// forwardNew forwards the newly admitted proposals to the leader. If the route has changed, it
// forwards the oldest waiting proposals instead, because their earlier copies may be lost.
func (n *Node) forwardNew() {
	all, r := n.unforwarded, n.findRoute()
	if r != n.route && r.via != 0 {
		all = n.pool.oldestWaiting(forwardRoundBytes)
	}
	n.route, n.unforwarded = r, nil
	// Without a route the proposals stay in the pool, and are forwarded when one is found.
	if r.via != 0 {
		for _, p := range all {
			p.resent = 0
		}
		n.forward(r.via, all)
	}
}

// forwardSoon queues a proposal for the next call of forwardNew, unless this node leads.
func (n *Node) forwardSoon(p *Proposal, now *consensus.Status) {
	if now.Role != consensus.Leader {
		n.unforwarded = append(n.unforwarded, p)
	}
}

// forwardOverdue sends the waiting proposals that should have reached the log by now to all voters.
// If the link to the leader is broken, the other voters pass them on. If the leader ignores them,
// enough voters notice that to replace it (P3). A proposal that may still be in transit (N17) is
// not overdue.
func (n *Node) forwardOverdue() {
	var overdue []*Proposal
	queued := 0
	// queued sums the bytes up to the end of p, which must all travel before p has arrived.
	for _, p := range n.pool.oldestWaiting(forwardRoundBytes) {
		queued += p.size
		timeout := n.cfg.Limits.ForwardTicks << min(p.resent, forwardShiftMax)
		if p.inTransit {
			timeout += transit.Ticks(queued, p.resent)
		}
		if n.ticks-p.sent >= timeout {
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

// forward sends waiting proposals to a voter. A proposal that came from another node (p.from is not
// 0) is sent only to the leader, so that it cannot travel in a circle (L7).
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
		// sent must not be 0, which means that the proposal was never forwarded.
		p.sent, p.shared = max(n.ticks, 1), true
		if to == n.route.via {
			p.inTransit = queued
		}
	}
}

// takeForwarded submits proposals that another node has forwarded. No client waits for them here:
// the other node learns the outcome from the log. If the sender's quota or the admission queue is
// full, the remaining proposals are dropped, and the sender forwards them again later. A node that
// does not vote drops them all.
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

// quotas counts the unfinished commands that each peer has forwarded. It is safe for concurrent
// use.
type quotas struct {
	mu   sync.Mutex
	used map[juno.NodeID]int
}

// take charges n commands to a peer, and reports whether its quota allows that. A peer that has
// nothing charged may exceed the quota, so that a proposal of any size can be forwarded.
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

// give undoes take.
func (q *quotas) give(from juno.NodeID, n int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.used[from] -= n
}

// dropForwarded drops the proposals that other nodes have forwarded and that are not in the log
// yet. The nodes of their clients forward them again to the new leader, and one copy is enough.
func (p *pool) dropForwarded() {
	for _, q := range p.known {
		if (q.stage == stageHeld || q.stage == stageWaiting) && q.from != 0 {
			p.drop(q)
			q.ticket.finish(nil, ErrNotLeader)
		}
	}
}

package wire

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// peer is another node: the two connections to it, and counts of the frames from it.
type peer struct {
	Peer
	links    [2]*Link // urgent, bulk
	outbound [2]Outbound
	onChange func(PeerStatus)
	framesIn atomic.Uint64
	bytesIn  atomic.Uint64
	bulk     atomic.Pointer[Session] // its inbound connection for entries and commands, or nil
	rivals   rivals                  // belongs to the executor

	mu        sync.Mutex // guards the fields that the executor writes and Status reads
	connected bool
	since     time.Time
	problem   error
	software  string
	twice     time.Time
}

// newPeer returns a peer whose connections are not started.
func (n *Endpoint) newPeer(p Peer) *peer {
	cfg := &n.listener.cfg
	q := &peer{Peer: p, onChange: cfg.OnChange, since: time.Now()}
	for i, purpose := range []Purpose{PurposeUrgent, PurposeBulk} {
		q.links[i] = &Link{
			name: fmt.Sprintf("%s at %s", p.ID, p.Address), node: p.ID, Address: p.Address,
			Server: n.listener.allowlist.lookup(p.Key).proof, onChange: q.update,
			Hello: Hello{
				Purpose: purpose, Cluster: cfg.Cluster, From: cfg.ID, To: p.ID,
				Key: cfg.Key.Public(), Software: cfg.Software,
			},
			Outbox: Outbox{BytesMax: cfg.LaneBytesMax},
		}
		q.links[i].connecting()
		q.outbound[i] = n.transport.Connect(q.links[i])
		q.links[i].out = q.outbound[i]
	}
	q.problem = q.links[0].problem
	return q
}

// link returns the connection that carries a lane.
func (p *peer) link(lane Lane) *Link {
	if lane < LaneEntries {
		return p.links[0]
	}
	return p.links[1]
}

// start is called by the executor.
func (p *peer) start() {
	for _, c := range p.outbound {
		c.Start()
	}
}

// close is called by the executor.
func (p *peer) close() {
	for _, c := range p.outbound {
		c.Close(ErrClosed)
	}
}

// update combines the states of the two connections. The executor calls it.
func (p *peer) update() {
	connected, problem := true, error(nil)
	for _, l := range p.links {
		connected = connected && l.up
		// Prefer an actual error to ErrConnecting, which only says that an attempt is still
		// running.
		if problem == nil || (errors.Is(problem, ErrConnecting) && l.problem != nil) {
			problem = l.problem
		}
	}
	p.mu.Lock()
	changed := connected != p.connected || fmt.Sprint(problem) != fmt.Sprint(p.problem)
	if connected != p.connected {
		p.since = time.Now()
	}
	p.connected, p.problem, p.software = connected, problem, p.links[0].software
	p.mu.Unlock()
	if changed && p.onChange != nil {
		p.onChange(p.status())
	}
}

func (p *peer) status() PeerStatus {
	p.mu.Lock()
	s := PeerStatus{
		Peer: p.Peer, Connected: p.connected, Since: p.since, Problem: p.problem,
		Software: p.software, Twice: p.twice, FramesIn: p.framesIn.Load(),
		BytesIn: p.bytesIn.Load(),
	}
	p.mu.Unlock()
	for _, l := range p.links {
		s.FramesOut += l.framesOut.Load()
		s.BytesOut += l.bytesOut.Load()
		s.Dropped += l.Outbox.AddCounts(&s.Queued, &s.QueuedBytes)
	}
	return s
}

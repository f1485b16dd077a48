package cluster

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"juno"
)

// A probe measures the round trip to a peer, and asks for the peer's bound. That is an index at or
// after every committed entry for which the peer has voted that it holds a prepare certificate. A
// quorum has cast such a vote for every committed entry, so ReadIndex needs the bounds of a quorum
// (docs/internals/SPECIFICATION.md §3.9). The answer to a probe is its echo. Neither frame is
// signed, because the transport authenticates them and no third node sees them.
//
//	kind  body
//	5     a probe: run (8), stamp (8)
//	6     its echo: the same, and the sender's bound (8)
const (
	frameProbe frameKind = 5
	frameEcho  frameKind = 6
)

const (
	// probeEvery is the interval between probes while no read waits. It equals the interval between
	// the votes of an idle node.
	probeEvery = time.Second
	// probeAgain is the interval between probes while a read waits, because a probe may have been
	// lost.
	probeAgain = 250 * time.Millisecond
	// probePause bounds the rate of probes and echoes. Reads that begin meanwhile share a probe.
	probePause = time.Millisecond
	// echoLasts is how long after its last echo a peer counts as responsive.
	echoLasts = 5 * time.Second
)

// probe identifies one probe, and its echo repeats it. run is a random number of this process, so
// that an echo to an earlier process is ignored. stamp is the time since prober.began.
type probe struct {
	run   uint64
	stamp time.Duration
}

func (p probe) frame(kind frameKind) []byte {
	return juno.AppendU64(juno.AppendU64([]byte{byte(kind)}, p.run), uint64(p.stamp))
}

// prober holds the state of the probes that a node sends and answers. It is safe for concurrent
// use.
type prober struct {
	run   uint64
	began time.Time
	wake  chan struct{} // wakes runProbes; its capacity is 1

	mu     sync.Mutex
	sent   time.Duration         // the stamp of the newest probe
	wanted bool                  // a read has begun since the newest probe
	asked  map[juno.NodeID]probe // the newest unanswered probe from each peer
	peers  map[juno.NodeID]*probed
	reads  map[*quorumRead]struct{} // the calls of ReadIndex that are waiting
}

// probed is the state of the probes sent to one peer. Its times count from prober.began.
type probed struct {
	sent, echoed time.Duration    // the stamps of the newest probe sent, and the newest echoed
	heard        time.Duration    // when the newest echo arrived
	roundTrips   [4]time.Duration // the newest first; 0 if not measured yet
}

// answers reports whether the peer is responsive: its newest echo arrived less than echoLasts ago.
func (q *probed) answers(now time.Duration) bool { return q.echoed != 0 && now-q.heard < echoLasts }

func newProber() *prober {
	return &prober{
		run: rand.Uint64(), began: time.Now(), wake: make(chan struct{}, 1),
		peers: make(map[juno.NodeID]*probed), reads: make(map[*quorumRead]struct{}),
	}
}

// deliver takes a frame from the transport. Probes bypass the inbox, where many reads could
// displace a term change.
func (n *Node) deliver(from juno.NodeID, frame []byte) {
	forProber := len(frame) > 0 &&
		(frameKind(frame[0]) == frameProbe || frameKind(frame[0]) == frameEcho)
	if !forProber {
		n.Receive(from, frame)
	} else if n.prober.take(from, frame) {
		n.watchers.wake()
	}
}

// take processes a probe or an echo from a peer, and reports whether a waiting read may now be
// complete.
func (p *prober) take(from juno.NodeID, frame []byte) bool {
	d := juno.NewDecoder(frame[1:])
	of := probe{d.U64(), time.Duration(d.U64())}
	p.mu.Lock()
	defer p.mu.Unlock()
	if frameKind(frame[0]) == frameProbe {
		if p.asked == nil {
			p.asked = make(map[juno.NodeID]probe)
		}
		if d.Done() == nil {
			// A newer probe replaces an unanswered one, because its echo serves the peer's older
			// reads too.
			p.asked[from] = of
			p.ring()
		}
		return false
	}
	bound, q := juno.Index(d.U64()), p.peers[from]
	// Ignore an echo that is malformed, old or duplicated, or whose probe was never sent.
	if d.Done() != nil || q == nil || of.run != p.run || of.stamp <= q.echoed || of.stamp > q.sent {
		return false
	}
	q.echoed, q.heard = of.stamp, time.Since(p.began)
	copy(q.roundTrips[1:], q.roundTrips[:])
	q.roundTrips[0] = max(q.heard-of.stamp, time.Microsecond)
	// The bound counts for the reads that began before the probe was sent.
	for r := range p.reads {
		if of.stamp > r.after {
			r.note(from, bound)
		}
	}
	return len(p.reads) > 0
}

// ring wakes runProbes.
func (p *prober) ring() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// runProbes sends probes and echoes until the node ends.
func (n *Node) runProbes() {
	ticker := time.NewTicker(probeAgain)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-n.prober.wake:
		case <-n.quit:
			return
		}
		asked := n.prober.takeAsked()
		// Load the status after takeAsked, because a bound must not be older than the probe that it
		// answers.
		s := n.status.Load()
		for from, of := range asked {
			echo := juno.AppendU64(of.frame(frameEcho), uint64(s.bound()))
			n.transport.Send(from, LaneVotes, echo)
		}
		next, peers := n.prober.due(s)
		for _, to := range peers {
			n.transport.Send(to, LaneVotes, next.frame(frameProbe))
		}
		<-time.After(probePause)
	}
}

// takeAsked removes and returns the probes that await this node's echo.
func (p *prober) takeAsked() (asked map[juno.NodeID]probe) {
	p.mu.Lock()
	defer p.mu.Unlock()
	asked, p.asked = p.asked, nil
	return asked
}

// due returns the next probe and the peers to which it must be sent now. Observers do not probe
// each other, because there may be a thousand of them.
func (p *prober) due(s *Status) (_ probe, peers []juno.NodeID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	// Stamps must increase strictly, even if the clock has not advanced.
	now := max(time.Since(p.began), p.sent+1)
	_, voter := s.Config.Voter(s.ID)
	for i := range s.Peers {
		peer := &s.Peers[i]
		q := p.peers[peer.Node]
		if q == nil {
			// The negative time makes the first probe due at once.
			q = &probed{sent: -probeEvery}
			p.peers[peer.Node] = q
		}
		every := probeEvery
		switch {
		case !peer.Voting && !voter:
			continue
		// A new read probes the voters at once, except for silent ones, whose probes would pile up.
		case peer.Voting && p.wanted && q.answers(now):
			every = 0
		case peer.Voting && len(p.reads) > 0:
			every = probeAgain
		}
		if now-q.sent >= every {
			q.sent, peers = now, append(peers, peer.Node)
		}
	}
	p.sent, p.wanted = now, false
	return probe{p.run, now}, peers
}

// addRoundTrips sets the RoundTrip of each responsive peer to the shortest of its recent round
// trips. The longer ones may include a wait for a connection or for CPU time.
func (p *prober) addRoundTrips(peers []PeerStatus) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i := range peers {
		if q := p.peers[peers[i].Node]; q != nil && q.answers(time.Since(p.began)) {
			known := q.roundTrips[:]
			if at := slices.Index(known, 0); at > 0 {
				known = known[:at]
			}
			peers[i].RoundTrip = slices.Min(known)
		}
	}
}

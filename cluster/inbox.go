package cluster

import (
	"sync"
	"time"

	"juno"
	"juno/cluster/consensus"
)

// These constants limit the frames of one peer that wait in the inbox. At a limit a frame is
// dropped, which is safe because the protocol repeats the messages that matter.
const (
	// inboxVotesMax is how many of a peer's newest votes are kept. Votes are cumulative, but one
	// would not be enough: the newest vote may name entries that have not arrived yet (F11).
	inboxVotesMax = 4
	// inboxUrgentMax bounds everything else on the lanes of votes and evidence.
	inboxUrgentMax = 64
	// inboxFramesMax and inboxBytesMax bound the frames with entries or commands. They allow for
	// several batches in flight and one sync reply.
	inboxFramesMax = 256
	inboxBytesMax  = 32 << 20
	// inboxPeersMax bounds the peers: the highest possible number of voters and observers.
	inboxPeersMax = 1100
)

// arrival is a received frame with its authenticated sender.
type arrival struct {
	from  juno.NodeID
	frame []byte
}

// inbox holds the received frames that no checker has decoded yet. Each peer has its own limits, so
// that no peer can displace the frames of another. It is safe for concurrent use.
type inbox struct {
	mu     sync.Mutex
	peers  map[juno.NodeID]*mailbox
	order  []*mailbox    // the values of peers, in the order of their first frames
	urgent chan struct{} // one token while votes or evidence may be waiting
	bulk   chan struct{} // the same for entries and commands
}

// mailbox holds the waiting frames of one peer.
type mailbox struct {
	from     juno.NodeID
	votes    [][]byte
	evidence [][]byte // all other frames on LaneVotes and LaneEvidence
	entries  [][]byte
	commands [][]byte
	bytes    int    // the total size of the frames in entries and commands
	dropped  uint64 // the number of frames that were dropped
}

func newInbox() *inbox {
	return &inbox{
		peers:  make(map[juno.NodeID]*mailbox),
		urgent: make(chan struct{}, 1), bulk: make(chan struct{}, 1),
	}
}

// put adds a frame, or drops it.
func (b *inbox) put(from juno.NodeID, frame []byte) {
	lane, vote, ok := laneOfFrame(frame)
	b.mu.Lock()
	m := b.peers[from]
	if m == nil && len(b.order) < inboxPeersMax {
		m = &mailbox{from: from}
		b.peers[from] = m
		b.order = append(b.order, m)
	}
	ok = ok && m != nil && m.put(lane, vote, frame)
	if m != nil && !ok {
		m.dropped++
	}
	b.mu.Unlock()
	if !ok {
		return
	}
	wake := b.urgent
	if lane >= LaneEntries {
		wake = b.bulk
	}
	select {
	case wake <- struct{}{}:
	default:
	}
}

// put queues a frame, and reports whether there was space for it. A vote always fits, because it
// displaces the oldest one.
func (m *mailbox) put(lane Lane, vote bool, frame []byte) bool {
	switch {
	case vote:
		if len(m.votes) == inboxVotesMax {
			m.votes = append(m.votes[:0], m.votes[1:]...)
			m.dropped++
		}
		m.votes = append(m.votes, frame)
		return true
	case lane <= LaneEvidence:
		if len(m.evidence) >= inboxUrgentMax {
			return false
		}
		m.evidence = append(m.evidence, frame)
		return true
	}
	full := len(m.entries)+len(m.commands) >= inboxFramesMax
	// An empty mailbox accepts a frame of any size. That matters only if FrameBytesMax ever exceeds
	// inboxBytesMax.
	if (full || m.bytes+len(frame) > inboxBytesMax) && m.bytes > 0 {
		return false
	}
	m.bytes += len(frame)
	if lane == LaneEntries {
		m.entries = append(m.entries, frame)
	} else {
		m.commands = append(m.commands, frame)
	}
	return true
}

// takeUrgent removes and returns all votes, followed by all other urgent frames. The votes of each
// peer stay in the order in which it sent them. An older vote after a newer one would look as if a
// second process used the peer's key, and the core would send the peer its newest vote (H3).
func (b *inbox) takeUrgent() []arrival {
	b.mu.Lock()
	defer b.mu.Unlock()
	var all []arrival
	for _, m := range b.order {
		for _, f := range m.votes {
			all = append(all, arrival{m.from, f})
		}
	}
	for _, m := range b.order {
		for _, f := range m.evidence {
			all = append(all, arrival{m.from, f})
		}
		m.votes, m.evidence = nil, nil
	}
	return all
}

// takeBulk removes and returns at most one frame of each peer: its oldest frame with entries or, if
// there is none, its oldest frame on the lane of commands.
func (b *inbox) takeBulk() []arrival {
	b.mu.Lock()
	defer b.mu.Unlock()
	var all []arrival
	for _, m := range b.order {
		from := &m.entries
		if len(*from) == 0 {
			from = &m.commands
		}
		if len(*from) == 0 {
			continue
		}
		f := (*from)[0]
		(*from)[0] = nil
		*from = (*from)[1:]
		m.bytes -= len(f)
		all = append(all, arrival{m.from, f})
	}
	return all
}

// dropped returns how many frames of all peers were dropped.
func (b *inbox) dropped() uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	n := uint64(0)
	for _, m := range b.order {
		n += m.dropped
	}
	return n
}

// voteSampling supports Node.addsNothing, which skips the verification of redundant votes. Only the
// goroutine that verifies votes uses it.
type voteSampling struct {
	// last is when a redundant vote of each peer was last chosen for verification.
	last map[juno.NodeID]time.Time
	// skipped is the newest vote of each peer, if it was not verified. It is kept because the peer
	// may restart from an old copy of its log, and then asks what it has signed (H3).
	skipped map[juno.NodeID]*consensus.Vote
}

// sampleEvery is how often a vote is verified although it adds nothing: every few heartbeats.
const sampleEvery = 200 * time.Millisecond

// due reports whether a redundant vote of a peer should be verified anyway, and if so starts the
// next interval.
func (h *voteSampling) due(from juno.NodeID) bool {
	now := time.Now()
	if h.last == nil {
		h.last = make(map[juno.NodeID]time.Time)
	}
	if now.Sub(h.last[from]) < sampleEvery {
		return false
	}
	h.last[from] = now
	return true
}

// skip keeps a vote that is not going to be verified. It ignores a vote that names another node
// than its sender, because any peer can send such a vote.
func (h *voteSampling) skip(from juno.NodeID, v *consensus.Vote) {
	if v.Node != from {
		return
	}
	if h.skipped == nil {
		h.skipped = make(map[juno.NodeID]*consensus.Vote)
	}
	h.skipped[from] = v
}

// take removes and returns the newest vote of a peer if it was skipped. Otherwise it returns nil.
func (h *voteSampling) take(from juno.NodeID) *consensus.Vote {
	v := h.skipped[from]
	delete(h.skipped, from)
	return v
}

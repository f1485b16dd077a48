package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
)

// lying puts a byzantineTransport between a node and its real transport.
func lying(connect cluster.Connector) cluster.Connector {
	return func(config cluster.TransportConfig) (cluster.Transport, error) {
		l := &byzantineTransport{
			link: config, config: config.Config, rng: rand.New(rand.NewPCG(1, 1)),
			stop: make(chan struct{}), done: make(map[string]int),
		}
		deliver := config.Deliver
		config.Deliver = func(from juno.NodeID, frame []byte) {
			l.remember(frame)
			deliver(from, frame)
		}
		honest, err := connect(config)
		if err != nil {
			return nil, err
		}
		l.honest = honest
		l.group.Go(l.misbehave)
		return l, nil
	}
}

const (
	frameMessage = 1   // cluster's first byte of a frame with a message of the consensus
	memoryFrames = 256 // to be replayed
	floodFrames  = 3000
	// accusationsAtOnce is more than a node that hears them remembers.
	accusationsAtOnce = 300
)

// byzantineTransport is a transport that sends other messages than its node asks it to.
type byzantineTransport struct {
	honest cluster.Transport
	link   cluster.TransportConfig
	stop   chan struct{}
	group  sync.WaitGroup
	// accusations counts what accuse has made; only misbehave uses it.
	accusations uint32

	mu     sync.Mutex
	config *juno.EpochConfig
	rng    *rand.Rand
	silent bool
	memory [][]byte
	done   map[string]int
}

// SetMembers implements cluster.Transport.
func (l *byzantineTransport) SetMembers(config *juno.EpochConfig) {
	l.mu.Lock()
	l.config = config
	l.mu.Unlock()
	l.honest.SetMembers(config)
}

// Incomplete implements cluster.Transport. The node is told of no frame that is arriving.
func (*byzantineTransport) Incomplete(juno.NodeID) uint64 { return 0 }

// Connection implements cluster.Transport. The node is told of no connection, so it sends
// its proposals directly to the leader.
func (*byzantineTransport) Connection(juno.NodeID) uint64 { return 0 }

// Close implements cluster.Transport.
func (l *byzantineTransport) Close() error {
	close(l.stop)
	l.group.Wait()
	return l.honest.Close()
}

// Send implements cluster.Transport.
func (l *byzantineTransport) Send(to juno.NodeID, lane cluster.Lane, frame []byte) bool {
	l.remember(frame)
	l.mu.Lock()
	silent := l.silent
	l.mu.Unlock()
	if silent {
		return true
	}
	for _, other := range l.lies(to, frame) {
		l.honest.Send(to, lane, other)
		if l.draw(2) == 0 { // instead of the truth, not only beside it
			return true
		}
	}
	return l.honest.Send(to, lane, frame)
}

func (l *byzantineTransport) remember(frame []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.memory) == memoryFrames {
		l.memory[l.rng.IntN(memoryFrames)] = frame
		return
	}
	l.memory = append(l.memory, frame)
}

func (l *byzantineTransport) draw(n int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.rng.IntN(n)
}

func (l *byzantineTransport) count(what string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.done[what]++
}

// Sign implements consensus.Signer with the node's own key.
func (l *byzantineTransport) Sign(kind juno.Kind, body []byte) (juno.KeyID, juno.Signature) {
	l.mu.Lock()
	me, _, _ := l.config.Member(l.link.ID)
	l.mu.Unlock()
	key, ok := l.link.Secret(me.Public)
	if !ok {
		key = l.link.Keys()[0]
	}
	e := juno.Seal(key, l.link.Cluster, kind, body)
	return e.Key, e.Signature
}

// lies returns what else the node says to some in the place of a frame.
func (l *byzantineTransport) lies(to juno.NodeID, frame []byte) [][]byte {
	if len(frame) < 2 || frame[0] != frameMessage || l.draw(8) > 0 {
		return nil
	}
	m, err := consensus.Decode(frame[1:])
	if err != nil {
		return nil
	}
	switch m := m.(type) {
	case *consensus.Append:
		if to%2 == 0 && m.Leader == l.link.ID {
			return l.secondChain(m)
		}
	case *consensus.Vote:
		if m.Node == l.link.ID {
			return l.falseVotes(m)
		}
	}
	return nil
}

// secondChain is other entries at the same places: the last one is later by a millisecond.
func (l *byzantineTransport) secondChain(m *consensus.Append) [][]byte {
	if len(m.Entries) == 0 {
		return nil
	}
	other := &consensus.Append{
		AppendHeader: m.AppendHeader, Election: m.Election,
		Entries: slices.Clone(m.Entries),
	}
	last := &other.Entries[len(other.Entries)-1]
	last.Time++
	hash := other.Prev.Hash
	for i := range other.Entries {
		hash = other.Entries[i].ChainHash(hash)
	}
	other.Last.Hash = hash
	l.count("chains forked")
	return [][]byte{l.signed(other)}
}

// falseVotes are votes for what nobody has: of the same length, or longer, and prepared, too.
func (l *byzantineTransport) falseVotes(m *consensus.Vote) [][]byte {
	if m.Accepted == nil {
		return nil
	}
	var all [][]byte
	for i := range juno.Index(2) {
		v := &consensus.Vote{SignedVote: m.SignedVote}
		at := *m.Accepted
		at.Index += i * 3
		at.Hash[0] ^= 1
		v.Accepted = &at
		if i == 1 {
			v.Prepared = &at
		}
		all = append(all, l.signed(v))
	}
	l.count("votes forged")
	return all
}

func (l *byzantineTransport) signed(m consensus.Message) []byte {
	return append([]byte{frameMessage}, consensus.Encode(consensus.Sign(m, l).Message())...)
}

// misbehave does by the clock what no frame asks for.
func (l *byzantineTransport) misbehave() {
	ticker := time.NewTicker(400 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-l.stop:
			return
		case <-ticker.C:
		}
		l.mu.Lock()
		l.silent = l.silent && l.rng.IntN(3) > 0 || l.rng.IntN(12) == 0
		if l.silent {
			l.done["stalls"]++
		}
		frames := 4
		if l.rng.IntN(10) == 0 {
			frames = floodFrames
			l.done["floods"]++
		}
		storm := l.rng.IntN(6) == 0
		l.mu.Unlock()
		l.replay(frames)
		if storm {
			l.accuse()
		}
		l.mu.Lock()
		fmt.Fprintln(os.Stderr, "byz:", l.done)
		l.mu.Unlock()
	}
}

// accuse sends evidence against this node itself, which is valid and always new: votes for two
// chains in terms that never existed.
func (l *byzantineTransport) accuse() {
	l.mu.Lock()
	config := l.config
	l.mu.Unlock()
	for range accusationsAtOnce {
		l.accusations++
		v := juno.SignedVote{}
		v.Node = l.link.ID
		v.Term = juno.TermOf(config.Epoch, l.accusations)
		e := &consensus.Evidence{What: consensus.EvidenceTwoVotes}
		for chain := range byte(2) {
			v.Accepted = &juno.Pos{Index: 1, Hash: juno.Hash{chain}}
			vote := consensus.Sign(&consensus.Vote{SignedVote: v}, l).Message().(*consensus.Vote)
			e.Votes = append(e.Votes, vote.SignedVote)
		}
		frame := append([]byte{frameMessage}, consensus.Encode(e)...)
		for _, m := range config.Voters {
			if m.ID != l.link.ID {
				l.honest.Send(m.ID, cluster.LaneEvidence, frame)
			}
		}
	}
	l.count("storms of evidence")
}

// replay sends old frames to everybody, whoever they were of and for, and bytes that are none.
func (l *byzantineTransport) replay(n int) {
	for range n {
		l.mu.Lock()
		var frame []byte
		if len(l.memory) > 0 {
			frame = slices.Clone(l.memory[l.rng.IntN(len(l.memory))])
		}
		if len(frame) > 0 && l.rng.IntN(4) == 0 {
			frame[l.rng.IntN(len(frame))] ^= 1 << l.rng.IntN(8)
		}
		to := l.config.Voters[l.rng.IntN(len(l.config.Voters))].ID
		lane := cluster.Lane(l.rng.IntN(int(cluster.LaneCommands) + 1))
		l.done["replays"]++
		l.mu.Unlock()
		if to != l.link.ID && len(frame) > 0 {
			l.honest.Send(to, lane, frame)
		}
	}
}

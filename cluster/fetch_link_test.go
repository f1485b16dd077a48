package cluster

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"iter"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/cluster/consensus"
)

// fetchLink is the link of a node that fetches a state from three peers. It runs in virtual time.
// The connections of the peers are FIFO queues, and share its bandwidth.
type fetchLink struct {
	rate    int // bytes per second
	loss    int // percent of the steps after which a connection pauses, as TCP does for a loss
	peers   []*fetchSource
	states  *wantedState
	fetcher *fetcher
	accused []juno.NodeID // by themselves

	mu       sync.Mutex
	received int
}

// fetchSource is a peer: a real stateServer behind a connection.
type fetchSource struct {
	Transport
	server stateServer
	states heldState
	// rate limits its bytes per second, and down drops its frames.
	rate   int
	down   func() bool
	change func(*piece) // nil: it is correct

	queue  [][]byte
	passed int // bytes of the first frame
	paused time.Time
}

const (
	linkStep  = 20 * time.Millisecond
	linkDelay = 80 * time.Millisecond // there and back
)

// testState returns a state of so many elements of 1,000 bytes.
func testState(elements int) (state []Element) {
	value := make([]byte, 995)
	for i := range uint32(elements) {
		state = append(state, Element{binary.BigEndian.AppendUint32([]byte("s"), i), value})
	}
	return state
}

// newFetchLink must be called in a bubble of package synctest.
func newFetchLink(t *testing.T, kilobits int, state []Element) *fetchLink {
	l := &fetchLink{rate: kilobits * 1000 / 8, states: &wantedState{want: state}}
	config := &juno.EpochConfig{Voters: []juno.Member{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}}
	for range 3 {
		s := &fetchSource{states: heldState{elements: state}, down: func() bool { return false }}
		s.server = newStateServer(&Node{transport: s, cfg: Config{States: &s.states}})
		l.peers = append(l.peers, s)
		t.Cleanup(func() { s.server.close(4) })
	}
	k := &juno.CheckpointCertificate{Index: 7}
	l.fetcher = newFetcher(&Node{transport: l, cfg: Config{States: l.states}},
		&consensus.SnapshotRequest{Checkpoint: k, Config: config}, []juno.NodeID{1, 2, 3})
	l.fetcher.accuse = func(peers []juno.NodeID, err error) {
		t.Logf("%v: %v", peers, err)
		if len(peers) == 1 {
			l.accused = append(l.accused, peers[0])
		}
	}
	return l
}

// fetch runs the fetcher and the link, and returns the time that it took.
func (l *fetchLink) fetch(t *testing.T) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	var group sync.WaitGroup
	defer group.Wait()
	defer cancel()
	group.Go(func() {
		rng := rand.New(rand.NewPCG(1, 2))
		for ; ctx.Err() == nil; pause(ctx, linkStep) {
			l.step(rng)
		}
	})
	began := time.Now()
	_, err := l.fetcher.run(ctx)
	return time.Since(began), err
}

// step passes the bytes of one linkStep.
func (l *fetchLink) step(rng *rand.Rand) {
	l.mu.Lock()
	defer l.mu.Unlock()
	busy := slices.DeleteFunc(slices.Clone(l.peers), func(s *fetchSource) bool {
		if s.down() {
			s.queue, s.passed = nil, 0
		}
		return len(s.queue) == 0 || time.Now().Before(s.paused)
	})
	shared, sharing := l.rate, len(busy)
	for _, s := range busy {
		if s.rate > 0 {
			shared, sharing = shared-s.rate, sharing-1
		}
	}
	for _, s := range busy {
		rate := cmp.Or(s.rate, shared/max(sharing, 1))
		n := min(max(rate/int(time.Second/linkStep), 1), len(s.queue[0])-s.passed)
		l.received, s.passed = l.received+n, s.passed+n
		if rng.IntN(100) < l.loss {
			s.paused = time.Now().Add(200 * time.Millisecond << rng.IntN(4))
		}
		if s.passed == len(s.queue[0]) {
			p, _ := parsePiece(s.queue[0])
			p.from, s.queue, s.passed = juno.NodeID(slices.Index(l.peers, s)+1), s.queue[1:], 0
			l.fetcher.asker.deliver(p)
		}
	}
}

func (l *fetchLink) Send(to juno.NodeID, _ Lane, frame []byte) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.peers[to-1]
	if !s.down() {
		s.server.answer(arrival{4, frame})
	}
	return true
}

func (l *fetchLink) Incomplete(from juno.NodeID) uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return uint64(l.peers[from-1].passed)
}

func (*fetchLink) Connection(juno.NodeID) uint64 { return 0 }
func (*fetchLink) SetMembers(*juno.EpochConfig)  {}
func (*fetchLink) Close() error                  { return nil }

// Send takes a piece from the server.
func (s *fetchSource) Send(_ juno.NodeID, _ Lane, frame []byte) bool {
	if s.change != nil {
		p, _ := parsePiece(frame)
		s.change(p)
		frame = pieceFrame(p)
	}
	if len(s.queue) == 0 {
		s.paused = time.Now().Add(linkDelay)
	}
	s.queue = append(s.queue, frame)
	return true
}

// heldState is a States that serves one state.
type heldState struct {
	States
	elements []Element // nil: it is not held
}

func (s *heldState) Elements(juno.Index) (iter.Seq2[Element, error], error) {
	if s.elements == nil {
		return nil, errOtherState
	}
	return func(yield func(Element, error) bool) {
		for _, e := range s.elements {
			if !yield(e, nil) {
				return
			}
		}
	}, nil
}

// wantedState is a States that takes one state, and no other.
type wantedState struct {
	States
	want []Element
	got  []Element
	most int // elements that ever came in one attempt
}

var errOtherState = errors.New("another state")

func (s *wantedState) Receive(*consensus.SnapshotRequest) (Incoming, error) {
	s.got = nil
	return s, nil
}

func (s *wantedState) Put(e Element) error {
	s.got = append(s.got, e)
	s.most = max(s.most, len(s.got))
	return nil
}

func (s *wantedState) Finish() (Validator, error) {
	if len(s.got) != len(s.want) {
		return nil, errOtherState
	}
	for i, e := range s.got {
		if !bytes.Equal(e.Key, s.want[i].Key) || !bytes.Equal(e.Value, s.want[i].Value) {
			return nil, errOtherState
		}
	}
	return nil, nil
}

func (*wantedState) Abort() {}

package cluster

import (
	"bytes"
	"context"
	"sync"
	"time"

	"juno"
)

const (
	// pieceTime is the intended transfer time of one piece. It is long enough that the round trips
	// between pieces waste little of the link's capacity.
	pieceTime = time.Second
	// pieceSilence is how long a peer may send no byte before another one is asked.
	// fetcher.timeouts may lengthen it, and pieceOverdue too.
	pieceSilence = 2 * time.Second
	// pieceOverdue is how long a peer may take for a whole piece. Without it, a Byzantine peer
	// could delay the fetch by sending one byte at a time.
	pieceOverdue = 8 * time.Second
	// arrivalLook is the interval at which a waiting fetcher checks whether bytes are arriving.
	arrivalLook = 100 * time.Millisecond
	// piecesOwedMax is how many unanswered requests to one peer are remembered, and so how many
	// pieces are accepted from that peer without another request.
	piecesOwedMax = 2
)

// asker requests the pieces of a state, one at a time.
type asker struct {
	transport Transport
	index     juno.Index // the checkpoint whose state is fetched
	peers     []juno.NodeID
	pieces    chan *piece   // the answers, from deliver to ask
	size      int           // the size to request for the next piece, in bytes
	took      time.Duration // how long the last piece took to arrive
	announced time.Time     // when the fetch was last announced to all peers

	mu sync.Mutex // guards owed
	// owed has the requests that each peer has not answered yet.
	owed map[juno.NodeID]openRequests
}

// openRequests describes the unanswered requests to one peer.
type openRequests struct {
	pieces int       // the number of unanswered requests
	after  []byte    // the key after which the newest request starts
	asked  time.Time // when the newest request was sent
}

// pieceTimeouts holds the two timeouts of a request: how long the peer may send no byte, and how
// long it may take for the whole piece.
type pieceTimeouts struct{ silence, whole time.Duration }

func newAsker(t Transport, index juno.Index, peers []juno.NodeID) *asker {
	return &asker{
		transport: t, index: index, peers: peers, size: pieceBytesFirst,
		pieces: make(chan *piece, piecesOwedMax*len(peers)),
		owed:   make(map[juno.NodeID]openRequests),
	}
}

// deliver takes a piece, if its sender was asked for one. Any goroutine may call it.
func (a *asker) deliver(p *piece) {
	a.mu.Lock()
	defer a.mu.Unlock()
	d := a.owed[p.from]
	if d.pieces == 0 || p.index != a.index {
		return
	}
	d.pieces--
	p.took = time.Since(d.asked)
	a.owed[p.from] = d
	select {
	case a.pieces <- p:
	default:
	}
}

// ask requests from a peer the piece that follows the key after, and waits for it. p is nil if the
// piece does not arrive in time. late holds the answers to earlier requests that arrived meanwhile.
func (a *asker) ask(
	ctx context.Context, peer juno.NodeID, after []byte, within pieceTimeouts,
) (p *piece, late []*piece) {
	a.announce()
	if !a.request(peer, after) {
		return nil, nil
	}
	look := time.NewTicker(arrivalLook)
	defer look.Stop()
	var seen arrivals
	began := time.Now()
	for heard := began; time.Since(heard) < within.silence && time.Since(began) < within.whole; {
		select {
		case p := <-a.pieces:
			if p.from == peer && bytes.Equal(p.after, after) {
				a.resize(p)
				return p, late
			}
			late, a.took = append(late, p), max(a.took, p.took)
		// While bytes of a large frame keep arriving, the peer does not count as silent.
		case <-look.C:
			if a.announce(); seen.grows(a.transport, peer) {
				heard = time.Now()
			}
		case <-ctx.Done():
			return nil, nil
		}
	}
	// The link may be too slow for a piece of this size.
	a.size = max(a.size/4, pieceBytesMin)
	return nil, late
}

// request sends the request for a piece, unless the same piece is already arriving. It returns
// false if the transport has dropped the request.
func (a *asker) request(peer juno.NodeID, after []byte) bool {
	incomplete := a.transport.Incomplete(peer) > 0
	a.mu.Lock()
	d := a.owed[peer]
	arriving := incomplete && d.pieces > 0 && bytes.Equal(d.after, after)
	if !arriving {
		a.owed[peer] = openRequests{min(d.pieces+1, piecesOwedMax), after, time.Now()}
	}
	a.mu.Unlock()
	if arriving {
		return true
	}
	// The size frame says how large the piece should be, and the ask frame where it starts.
	return a.transport.Send(peer, LaneCommands, sizeFrame(a.index, a.size)) &&
		a.transport.Send(peer, LaneCommands, askFrame(a.index, after))
}

// resize adjusts the size of the next piece to the rate of p, so that it takes about pieceTime.
func (a *asker) resize(p *piece) {
	if p.what != pieceMore || !p.usable() {
		return
	}
	fits := int64(p.bytes()) * int64(pieceTime) / int64(max(p.took, time.Millisecond))
	a.size, a.took = int(min(max(fits, pieceBytesMin), pieceBytes)), p.took
}

// announce tells all peers of the fetch, at most once in announceEvery. They then retain the
// entries that follow the state (log_hold.go), which this node may request from any of them.
func (a *asker) announce() {
	if time.Since(a.announced) < announceEvery {
		return
	}
	a.announced = time.Now()
	for _, peer := range a.peers {
		a.transport.Send(peer, LaneCommands, sizeFrame(a.index, a.size)) // if lost, it is repeated
	}
}

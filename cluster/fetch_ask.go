package cluster

import (
	"bytes"
	"context"
	"sync"
	"time"

	"juno"
)

const (
	// pieceTime is how long a piece should take: round trips then cost little of the link.
	pieceTime = time.Second
	// pieceSilence is how long a peer may send no byte before another one is asked.
	pieceSilence = 2 * time.Second
	// pieceOverdue is the same for a whole piece, which a Byzantine peer can send byte by byte.
	pieceOverdue = 8 * time.Second
	// arrivalLook is the interval at which a waiting fetcher looks for bytes.
	arrivalLook = 100 * time.Millisecond
	// piecesOwedMax bounds the pieces that are taken from a peer without another request.
	piecesOwedMax = 2
)

// asker requests the pieces of a state, one at a time.
type asker struct {
	transport Transport
	index     juno.Index
	peers     []juno.NodeID
	pieces    chan *piece
	size      int           // of the next piece
	took      time.Duration // by the last one
	announced time.Time     // when all peers were last told of the fetch

	mu   sync.Mutex
	owed map[juno.NodeID]debt
}

// debt is the unanswered requests to a peer, and the key and time of the newest.
type debt struct {
	pieces int
	after  []byte
	asked  time.Time
}

// patience is how long a peer may be silent, and how long it has for a piece.
type patience struct{ silence, whole time.Duration }

func newAsker(t Transport, index juno.Index, peers []juno.NodeID) *asker {
	return &asker{
		transport: t, index: index, peers: peers, size: pieceBytesFirst,
		pieces: make(chan *piece, piecesOwedMax*len(peers)), owed: make(map[juno.NodeID]debt),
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

// ask returns the piece of a peer after a key, or nil if it does not come, and the answers to
// earlier requests that came meanwhile.
func (a *asker) ask(
	ctx context.Context, peer juno.NodeID, after []byte, within patience,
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
		case <-look.C:
			if a.announce(); seen.grows(a.transport, peer) {
				heard = time.Now()
			}
		case <-ctx.Done():
			return nil, nil
		}
	}
	a.size = max(a.size/4, pieceBytesMin)
	return nil, late
}

// request asks for a piece unless that one is arriving, and reports whether it may come.
func (a *asker) request(peer juno.NodeID, after []byte) bool {
	incomplete := incompleteBytes(a.transport, peer) > 0
	a.mu.Lock()
	d := a.owed[peer]
	arriving := incomplete && d.pieces > 0 && bytes.Equal(d.after, after)
	if !arriving {
		a.owed[peer] = debt{min(d.pieces+1, piecesOwedMax), after, time.Now()}
	}
	a.mu.Unlock()
	return arriving || a.transport.Send(peer, LaneCommands, sizeFrame(a.index, a.size)) &&
		a.transport.Send(peer, LaneCommands, askFrame(a.index, after))
}

// resize makes the next piece take about pieceTime.
func (a *asker) resize(p *piece) {
	if p.what != pieceMore || !p.usable() {
		return
	}
	fits := int64(p.bytes()) * int64(pieceTime) / int64(max(p.took, time.Millisecond))
	a.size, a.took = int(min(max(fits, pieceBytesMin), pieceBytes)), p.took
}

// announce keeps all peers from dropping the entries that follow the state: any of them may be
// asked for those.
func (a *asker) announce() {
	if time.Since(a.announced) < announceEvery {
		return
	}
	a.announced = time.Now()
	for _, peer := range a.peers {
		a.transport.Send(peer, LaneCommands, sizeFrame(a.index, a.size)) // it is repeated
	}
}

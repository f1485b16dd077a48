package cluster

import (
	"slices"
	"time"

	"juno"
)

// A Byzantine peer that sends slowly cannot be told from a slow link, except by comparison. So each
// peer serves the fetch for one turn while its rate is measured, unless one reaches rateEnough.
// After that the fastest peer serves, until another one has a much higher rate. A peer that takes
// over must first seek, that is, skip the part of the state that has already been received.

const (
	// turnTime is how long a peer serves before its rate is compared, besides the time to seek.
	turnTime = 4 * time.Second
	// rateEnough is the rate, in bytes per second, from which no other peer is tried. A change of
	// peer has a cost, because the new peer must first seek to the current key.
	rateEnough = 8 << 20
	// ratesKeptMin is the minimum time after which all peers are measured again. The actual
	// interval grows with the duration of the fetch.
	ratesKeptMin = 30 * time.Second
)

// ranking chooses the peer that a state is fetched from.
type ranking struct {
	peers   []juno.NodeID // the peers that may be asked
	current juno.NodeID   // the peer whose turn it is
	// rates holds the rate of each peer's last turn, in bytes per second. It is 0 for a peer that
	// failed, and absent for a peer that has to be measured.
	rates           map[juno.NodeID]int64
	began, forgetAt time.Time // when the fetch began, and when the rates expire

	// These fields describe the current turn.
	since time.Time     // when the turn began
	lasts time.Duration // its planned duration; 0 until the first piece has arrived
	bytes int64         // the bytes received in it
}

func newRanking(peers []juno.NodeID) *ranking {
	return &ranking{peers: slices.Clone(peers), rates: make(map[juno.NodeID]int64)}
}

// begin forgets all rates, and chooses the first peer.
func (r *ranking) begin() {
	clear(r.rates)
	r.began = time.Now()
	r.keep()
	r.choose()
}

// keep postpones the time at which all peers are measured again.
func (r *ranking) keep() { r.forgetAt = time.Now().Add(max(ratesKeptMin, 2*time.Since(r.began))) }

// choose begins the turn of the peer that best returns.
func (r *ranking) choose() {
	r.current, _ = r.best()
	r.since, r.lasts, r.bytes = time.Now(), 0, 0
}

// best returns a peer that has not been measured, with known false. If all are measured, it returns
// the fastest.
func (r *ranking) best() (peer juno.NodeID, known bool) {
	for _, p := range r.peers {
		rate, known := r.rates[p]
		if !known {
			return p, false
		}
		if peer == 0 || rate > r.rates[peer] {
			peer = p
		}
	}
	return peer, true
}

// received counts a piece of the current peer. When the turn is over, it records the peer's rate
// and chooses the next peer. seek is the time that another peer would need to reach the current
// key. restarts says that a change of peer would discard the received part.
func (r *ranking) received(bytes int, seek time.Duration, restarts bool) {
	if r.bytes += int64(bytes); r.lasts == 0 {
		r.lasts = turnTime + 2*seek
	}
	took := time.Since(r.since)
	if took < r.lasts {
		return
	}
	if time.Now().After(r.forgetAt) {
		clear(r.rates)
		r.keep()
	}
	// A measured peer must promise over twice the rate, or four times if the fetch would restart.
	current, rate, margin := r.current, r.bytes*1000/took.Milliseconds(), int64(2)
	if restarts {
		margin = 4
	}
	r.rates[current] = rate
	best, known := r.best()
	noneMuchFaster := known && r.rates[best] <= margin*rate
	// Another peer takes over if it has not been measured, or is more than margin times as fast,
	// unless the current peer is fast enough.
	if r.choose(); rate >= rateEnough || noneMuchFaster {
		r.current = current
	}
}

// failed ends the turn of a peer that sent no usable piece, and reports whether all have failed
// now. If so, it forgets the rates, so that each peer is tried again.
func (r *ranking) failed() (all bool) {
	r.rates[r.current] = 0
	if best, known := r.best(); known && r.rates[best] == 0 {
		clear(r.rates)
		all = true
	}
	r.choose()
	return all
}

// exclude removes a peer.
func (r *ranking) exclude(peer juno.NodeID) {
	r.peers = slices.DeleteFunc(r.peers, func(p juno.NodeID) bool { return p == peer })
	if r.keep(); r.current == peer {
		r.choose()
	}
}

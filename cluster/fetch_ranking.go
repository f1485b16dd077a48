package cluster

import (
	"slices"
	"time"

	"juno"
)

// A Byzantine peer that sends slowly looks like a slow link. So the peers are compared: each serves
// for a turn, and then the fastest one does for as long as no other has been much faster.

const (
	// turnTime is how long a peer serves before its rate is compared, besides the time to seek.
	turnTime = 4 * time.Second
	// rateEnough is the rate, in bytes per second, at which no other peer is tried: that one would
	// have to seek first.
	rateEnough = 8 << 20
	// ratesKeptMin is the least time for which the rates of other peers are believed. It grows with
	// the time that the fetch has taken.
	ratesKeptMin = 30 * time.Second
)

// ranking chooses the peer that a state is fetched from.
type ranking struct {
	peers   []juno.NodeID // that may be asked
	current juno.NodeID
	// rates are in bytes per second, of the last turn of each peer; 0 for one that failed.
	rates           map[juno.NodeID]int64
	began, forgetAt time.Time

	// The present turn.
	since time.Time
	lasts time.Duration
	bytes int64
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

// keep postpones the next trial of all peers.
func (r *ranking) keep() { r.forgetAt = time.Now().Add(max(ratesKeptMin, 2*time.Since(r.began))) }

// choose begins a turn of a peer that has no rate, or else of the fastest.
func (r *ranking) choose() {
	r.current, _ = r.best()
	r.since, r.lasts, r.bytes = time.Now(), 0, 0
}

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

// received counts a piece of the current peer, and ends its turn when the time has come. seek is
// what a change of the peer would take now, and restarts says that it would drop what has come.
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
	current, rate, margin := r.current, r.bytes*1000/took.Milliseconds(), int64(2)
	if restarts {
		margin = 4
	}
	r.rates[current] = rate
	best, known := r.best()
	if r.choose(); rate >= rateEnough || known && r.rates[best] <= margin*rate {
		r.current = current
	}
}

// failed ends the turn of a peer that sent no piece, and reports whether all have failed now.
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

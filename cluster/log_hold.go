package cluster

import (
	"sync"
	"time"

	"juno"
)

// A peer that fetches a state needs the entries after it next. If they were dropped meanwhile it
// would fetch a newer state, and on a slow link never catch up (Y5).

const (
	// announceEvery is how often a node that fetches a state says so to all peers.
	announceEvery = 10 * time.Second
	// holdTime is how long entries are retained for a peer after its last request.
	holdTime = 2 * time.Minute
	// holdTimeMax bounds how long peers can keep a node from dropping entries, and so its disk use.
	holdTimeMax = time.Hour
)

// logHolds records which log entries must be retained for peers that are fetching a state. It is
// safe for concurrent use.
type logHolds struct {
	mu    sync.Mutex
	all   map[juno.NodeID]logHold
	since time.Time // since when the holds have kept entries from being dropped, or zero
}

// logHold retains the entries after an index, until it expires.
type logHold struct {
	after juno.Index
	until time.Time
}

// hold retains the entries after the state that a peer fetches.
func (h *logHolds) hold(peer juno.NodeID, state juno.Index) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.all == nil {
		h.all = make(map[juno.NodeID]logHold)
	}
	h.all[peer] = logHold{state, time.Now().Add(holdTime)}
}

// advance moves the hold of a peer forward to the peer's commit index, and renews it. It does
// nothing if the peer has no hold, or has not reached the index of its hold.
func (h *logHolds) advance(peer juno.NodeID, committed juno.Index) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if old, ok := h.all[peer]; ok && committed >= old.after {
		h.all[peer] = logHold{committed, time.Now().Add(holdTime)}
	}
}

// droppable returns the highest index, at most most, up to which the holds allow entries to be
// dropped. Once holds have prevented that for holdTimeMax, they are ignored for one call.
func (h *logHolds) droppable(most juno.Index) juno.Index {
	h.mu.Lock()
	defer h.mu.Unlock()
	now, lowest := time.Now(), most
	for peer, hold := range h.all {
		if now.After(hold.until) {
			delete(h.all, peer)
		} else {
			lowest = min(lowest, hold.after)
		}
	}
	if h.since.IsZero() {
		h.since = now
	}
	if lowest == most || now.Sub(h.since) > holdTimeMax {
		h.since = time.Time{}
		return most
	}
	return lowest
}

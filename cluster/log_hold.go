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

// logHolds are the entries that peers need. It is safe for concurrent use.
type logHolds struct {
	mu    sync.Mutex
	all   map[juno.NodeID]logHold
	since time.Time // from when on entries have been retained; zero: none are
}

// logHold retains the entries after an index.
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

// advance moves the hold of a peer, if it has one, to what it has committed.
func (h *logHolds) advance(peer juno.NodeID, committed juno.Index) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if old, ok := h.all[peer]; ok && committed >= old.after {
		h.all[peer] = logHold{committed, time.Now().Add(holdTime)}
	}
}

// droppable returns the index up to which entries may be dropped, of those up to most.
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

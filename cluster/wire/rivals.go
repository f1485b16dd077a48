package wire

import "time"

// This file detects two processes that run with one node's key. A node may have only one connection
// for each purpose, and both processes reconnect, so they replace each other's connections for
// ever. A node that restarts, or whose connection broke, also replaces its old connection. The
// difference is that its old connection has usually ended or been silent.

const (
	// rivalWithin is how recently a connection must have sent a frame to count as alive. It is less
	// than HeartbeatTTL, after which the other end closes a silent connection by itself.
	rivalWithin = 2 * time.Second
	// RivalsMin is how many live connections of a node must be replaced, each within rivalsWithin
	// of the previous one, before two processes are reported.
	RivalsMin    = 3
	rivalsWithin = 30 * time.Second
)

// rivals counts the live connections of a node that were replaced.
type rivals struct {
	count int
	last  time.Time
}

// replaced records the replacement of a connection whose last frame arrived at the time heard. It
// reports whether there have been enough replacements to conclude that two processes have the key.
func (r *rivals) replaced(heard, now time.Time) bool {
	if now.Sub(heard) >= rivalWithin {
		return false
	}
	if now.Sub(r.last) >= rivalsWithin {
		r.count = 0
	}
	r.count, r.last = r.count+1, now
	return r.count >= RivalsMin
}

// giveWay records that a newer session replaces this session of a node. If that reveals two
// processes, it sets PeerStatus.Twice and reports the change. The executor calls it.
func (s *Session) giveWay() {
	now := time.Now()
	if s.peer == nil || !s.peer.rivals.replaced(s.heard, now) {
		return
	}
	s.peer.mu.Lock()
	s.peer.twice = now
	s.peer.mu.Unlock()
	if s.peer.onChange != nil {
		s.peer.onChange(s.peer.status())
	}
}

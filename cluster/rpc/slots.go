package rpc

import (
	"sync"

	"juno"
	"juno/internal/access/budget"
)

// slots limits the requests that are being answered, in total and for each key. It is safe for
// concurrent use.
type slots struct {
	all, ofKey int // the limits for all keys together, and for one key

	mu    sync.Mutex
	used  int
	byKey map[juno.PublicKey]*keySlots
}

// keySlots is the state that the requests of one key share.
type keySlots struct {
	used  int
	share *budget.Client // the key's share of the memory and CPU time for statements
}

func newSlots(all, ofKey int) *slots {
	return &slots{all: all, ofKey: ofKey, byKey: make(map[juno.PublicKey]*keySlots)}
}

// take takes a slot for a key, or reports that there is none.
func (s *slots) take(key juno.PublicKey) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := s.byKey[key]
	if s.used >= s.all || (k != nil && k.used >= s.ofKey) {
		return false
	}
	if k == nil {
		k = &keySlots{share: budget.NewClient()}
		s.byKey[key] = k
	}
	s.used++
	k.used++
	return true
}

// share returns the budget of a key that has a slot.
func (s *slots) share(key juno.PublicKey) *budget.Client {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byKey[key].share
}

// give returns a slot that take has taken.
func (s *slots) give(key juno.PublicKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.used--
	k := s.byKey[key]
	if k.used--; k.used == 0 {
		delete(s.byKey, key)
	}
}

// slotsFor returns the pool of slots from which a request needs one. Administrators have a pool of
// their own. So do the brief requests, which run no SQL and should not be refused because long
// statements have taken all slots.
func (s *Server) slotsFor(c *session, r Request) *slots {
	if c.admin {
		return s.admins
	}
	switch r.(type) {
	case *Hello, *Position, *Admin:
		return s.brief
	}
	return s.slots
}

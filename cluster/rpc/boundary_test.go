package rpc

import (
	"testing"
	"time"

	"juno"
)

func TestRequestSlotBoundaries(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, _ *ledger) {
		for _, c := range []struct {
			name        string
			session     *session
			keys, limit int
		}{
			{"one key", &session{}, 1, 64},
			{"all clients", &session{}, 100, 256},
			{"all administrators", &session{admin: true}, 100, 64},
		} {
			slots := s.slotsFor(c.session, &Query{})
			key := func(n int) juno.PublicKey { return juno.PublicKey{byte(n % c.keys)} }
			for n := range c.limit + 1 {
				if slots.take(key(n)) != (n < c.limit) {
					t.Fatalf("%s: request %d of %d", c.name, n+1, c.limit)
				}
			}
			for n := range c.limit {
				slots.give(key(n))
			}
		}
	})
}

// The transports are tested with lower limits; these are the ones that a node sets.
func TestDocumentedSizes(t *testing.T) {
	if FrameBytesMax != 4<<20 || QueryBytesMax != 64<<10 {
		t.Errorf("frames of %d bytes, statements of %d", FrameBytesMax, QueryBytesMax)
	}
}

func TestTimeoutBoundary(t *testing.T) {
	const limit, ms = 10 * time.Minute, time.Millisecond
	for _, asked := range []time.Duration{limit - ms, limit, limit + ms} {
		h, _, err := ParseRequest(AppendRequest(nil, Header{Number: 1, Timeout: asked}, &Hello{}))
		if err != nil || h.Timeout != min(asked, limit) {
			t.Errorf("a timeout of %s arrives as %s: %v", asked, h.Timeout, err)
		}
	}
}

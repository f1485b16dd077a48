package rpc

import (
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// TestNobodyTakesAllSlots lets clients ask for as much as they may, for ever. Everybody else is
// served, also where all keys but one do so: what takes no time, and administrators.
func TestNobodyTakesAllSlots(t *testing.T) {
	for _, clients := range []byte{1, 20} {
		serve(t, func(t *testing.T, s *Server, _ *ledger) {
			admin := testKey(99).Public()
			s.cfg.Admin = func(key juno.PublicKey) bool { return key == admin }
			for key := range clients {
				for id := range uint64(2 * keyRequestsMax / sessionRequestsMax) {
					k := newTalk(t, s, 100+key, id)
					for range sessionRequestsMax {
						k.send(&Complete{}, TimeoutMax)
					}
				}
			}
			synctest.Wait()
			if want := min(requestsMax, int(clients)*keyRequestsMax); s.slots.used != want {
				t.Errorf("%d clients have %d slots, want %d", clients, s.slots.used, want)
			}
			for _, key := range []byte{9, 99} {
				k := newTalk(t, s, key, 1)
				for _, r := range []Request{&Hello{}, &Position{}, &Admin{Kind: juno.KindMode}} {
					k.send(r, time.Second)
					in := k.take()
					if e, refused := in[0].(*Error); refused {
						t.Errorf("%d clients ask; %T of key %d: %v", clients, r, key, e)
					}
				}
			}
			k := newTalk(t, s, 99, 1)
			k.number = 10
			k.send(&Receipt{}, time.Second)
			if _, ok := k.take()[0].(*Chunk); !ok {
				t.Errorf("%d clients ask, and an administrator is turned away", clients)
			}
		})
	}
}

// TestSlotsOfSmallRequests bounds them for each key, too.
func TestSlotsOfSmallRequests(t *testing.T) {
	s := newSlots(3, 2)
	a, b := testKey(1).Public(), testKey(2).Public()
	for i, c := range []struct {
		key  juno.PublicKey
		want bool
	}{{a, true}, {a, true}, {a, false}, {b, true}, {b, false}} {
		if got := s.take(c.key); got != c.want {
			t.Errorf("%d: got %v", i, got)
		}
	}
	s.give(a)
	if !s.take(b) || len(s.byKey) != 2 {
		t.Error("a slot that was given back is lost")
	}
}

// TestLargeFramesWaitElsewhere has the ledger hang in the first of many large frames: whoever
// brings them goes on, and what one key has waiting is bounded.
func TestLargeFramesWaitElsewhere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		release, handled := make(chan struct{}), 0
		i := newIntake(func(f *frameIn) {
			if len(f.frame) > smallFrameBytes {
				<-release
			}
			handled++
		})
		start := func(f func()) { go f() }
		large, taken := make([]byte, FrameBytesMax), 0
		for range 2 * keyFramesBytesMax / FrameBytesMax {
			if i.put(&frameIn{client: testKey(1).Public(), frame: large}, start) {
				taken++
			}
		}
		if want := keyFramesBytesMax / FrameBytesMax; taken != want {
			t.Errorf("%d frames are taken, want %d", taken, want)
		}
		other := &frameIn{client: testKey(2).Public(), frame: large[:100]}
		if !i.put(other, start) || handled != 1 {
			t.Errorf("the small frame of another key waits")
		}
		close(release)
		synctest.Wait()
		if handled != taken+1 || len(i.waiting) != 0 {
			t.Errorf("%d of %d frames are handled, %d keys wait", handled, taken+1, len(i.waiting))
		}
	})
}

// TestEndedProgramsMakeRoom: a script that starts many shells must not wait for their leases. A
// session with a request under way stays.
func TestEndedProgramsMakeRoom(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, _ *ledger) {
		newTalk(t, s, 1, 1000).send(&Complete{}, TimeoutMax)
		for id := range uint64(2 * clientSessionsMax) {
			k := newTalk(t, s, 1, id)
			k.send(&Hello{}, time.Second)
			if e, refused := k.take()[0].(*Error); refused {
				t.Fatalf("program %d: %v", id, e)
			}
		}
		key := testKey(1).Public()
		if n := len(s.listeners(key.ID())); n != clientSessionsMax ||
			s.sessions[sessionName{key, 1000}] == nil {
			t.Errorf("%d sessions, want %d with the busy one", n, clientSessionsMax)
		}
	})
}

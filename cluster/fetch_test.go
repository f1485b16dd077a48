package cluster

import (
	"encoding/binary"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// TestFetchOverASlowLink fetches 4 MB. Times and bytes are in percent of what the state needs.
func TestFetchOverASlowLink(t *testing.T) {
	const size = 4_000_000
	during := func(from, to time.Duration) func() bool {
		began := time.Now()
		return func() bool { return time.Since(began) > from && time.Since(began) < to }
	}
	for _, c := range []struct {
		name                        string
		kilobits, timeMax, bytesMax int
		prepare                     func(*fetchLink)
	}{
		{"3 Mbit/s", 3000, 120, 101, func(*fetchLink) {}},
		{"64 kbit/s", 64, 120, 105, func(*fetchLink) {}},
		{"losses", 3000, 250, 110, func(l *fetchLink) { l.loss = 2 }},
		{"a peer fails", 3000, 150, 110, func(l *fetchLink) {
			l.peers[0].down = during(2*time.Second, time.Hour)
		}},
		{"the link fails for a minute", 3000, 800, 110, func(l *fetchLink) {
			for _, s := range l.peers {
				s.down = during(6*time.Second, 66*time.Second)
			}
		}},
		{"a peer lacks the state", 3000, 130, 101, func(l *fetchLink) {
			l.peers[0].states.elements = nil
		}},
		{"a peer trickles", 3000, 200, 105, func(l *fetchLink) { l.peers[0].rate = 50 }},
		{"a peer is slow", 3000, 170, 105, func(l *fetchLink) { l.peers[0].rate = 20_000 }},
		{"a slow peer is alone at first", 3000, 550, 105, func(l *fetchLink) {
			l.peers[0].rate = 20_000
			l.peers[1].down = during(-1, 20*time.Second)
			l.peers[2].down = l.peers[1].down
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newFetchLink(t, c.kilobits, testState(size/1000))
				c.prepare(l)
				took, err := l.fetch(t)
				if err != nil {
					t.Fatalf("after %v: %v", took, err)
				}
				times := int(100 * took / (size * time.Second / time.Duration(l.rate)))
				bytes := 100 * l.received / size
				t.Logf("%v: time %d%%, bytes %d%%", took, times, bytes)
				if times > c.timeMax || bytes > c.bytesMax || len(l.accused) > 0 {
					t.Errorf("want at most %d%% and %d%%, and nobody accused; accused %v",
						c.timeMax, c.bytesMax, l.accused)
				}
			})
		})
	}
}

// A fetch that has given up keeps what it has, for when the core asks again.
func TestFetchResumes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newFetchLink(t, 3000, testState(4000))
		mended := false
		for _, s := range l.peers {
			s.down = func() bool { return !mended && l.received > 2_000_000 }
		}
		if _, err := l.fetch(t); !errors.Is(err, errNoSource) {
			t.Fatalf("without peers: %v, want %v", err, errNoSource)
		}
		mended = true
		if _, err := l.fetch(t); err != nil || l.received > 4_500_000 {
			t.Errorf("received %d bytes of a state of 4 MB: %v", l.received, err)
		}
	})
}

// A state that nobody holds is given up at once, so that the core takes a newer offer.
func TestFetchOfAStateThatIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newFetchLink(t, 3000, nil)
		if took, err := l.fetch(t); !errors.Is(err, errNoSource) || took > pieceOverdue {
			t.Errorf("after %v: %v, want %v", took, err, errNoSource)
		}
	})
}

// TestFetchFromALiar fetches a state of which one member sends a wrong one, or more and more
// without end. The state comes from the others, and soon, and only that member is named.
func TestFetchFromALiar(t *testing.T) {
	endless := func(value []byte) func(*piece) {
		next := uint32(0)
		return func(p *piece) {
			next++
			key := binary.BigEndian.AppendUint32([]byte("a"), next)
			p.what, p.elements = pieceMore, []Element{{key, value}}
		}
	}
	alter := func(p *piece) { p.elements[0].Value = []byte("wrong") }
	for _, c := range []struct {
		name     string
		kilobits int
		liar     juno.NodeID
		change   func(*piece)
		named    bool
	}{
		{"full pieces", 1_000_000, 1, endless(make([]byte, pieceBytes)), true},
		{"full pieces on a slow link", 3000, 1, endless(make([]byte, pieceBytesMin)), true},
		{"short pieces", 3000, 1, endless([]byte("x")), false},
		{"a wrong value", 100_000, 1, alter, true},
		{"a wrong value in the middle", 3000, 2, alter, true},
		{"an element is missing", 3000, 1, func(p *piece) { p.elements = p.elements[1:] }, true},
		{"an early end", 3000, 2, func(p *piece) { p.what = pieceLast }, true},
		{"out of order", 3000, 2, func(p *piece) { slices.Reverse(p.elements) }, true},
		{"a key beyond the end", 3000, 1, func(p *piece) {
			p.elements = []Element{{[]byte("z"), make([]byte, pieceBytesMin)}}
		}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := newFetchLink(t, c.kilobits, testState(4000))
				l.peers[c.liar-1].change = c.change
				took, err := l.fetch(t)
				t.Logf("%v, at most %d elements", took, l.states.most)
				if err != nil || took > time.Minute {
					t.Errorf("after %v: %v", took, err)
				}
				var want []juno.NodeID
				if c.named {
					want = []juno.NodeID{c.liar}
				}
				if got := slices.Compact(l.accused); !slices.Equal(got, want) {
					t.Errorf("named %v, want %v", got, want)
				}
			})
		})
	}
}

// A size applies to one piece. Without a valid size, a piece has 1 MiB.
func TestPieceSizes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newFetchLink(t, 3000, testState(4000)).peers[0]
		for _, frame := range [][]byte{
			sizeFrame(7, pieceBytesMin), askFrame(7, nil), askFrame(7, nil),
			sizeFrame(7, pieceBytesMin-1), sizeFrame(7, pieceBytes+1), askFrame(7, nil),
		} {
			s.server.answer(arrival{4, frame})
		}
		var got []int
		for _, frame := range s.queue {
			p, _ := parsePiece(frame)
			got = append(got, p.bytes())
		}
		if want := []int{17_000, 1_049_000, 1_049_000}; !slices.Equal(got, want) {
			t.Errorf("pieces of %v bytes, want %v", got, want)
		}
	})
}

// Peers retain the entries after a state while it is fetched, and while those entries are.
func TestLogIsHeldForAFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newFetchLink(t, 64, testState(2000))
		l.peers[1].states.elements = nil
		if took, err := l.fetch(t); err != nil || took < 2*holdTime {
			t.Fatalf("after %v: %v", took, err)
		}
		want := func(h *logHolds, index juno.Index) {
			t.Helper()
			if got := h.droppable(1000); got != index {
				t.Errorf("entries up to %d may be dropped, want %d", got, index)
			}
		}
		for _, s := range l.peers {
			want(&s.server.node.holds, 7)
		}
		busy, left := &l.peers[0].server.node.holds, &l.peers[1].server.node.holds
		for range holdTimeMax / time.Minute {
			busy.advance(4, 500)
			want(busy, 500)
			pause(t.Context(), time.Minute+time.Millisecond)
		}
		want(busy, 1000)
		want(left, 1000)
	})
}

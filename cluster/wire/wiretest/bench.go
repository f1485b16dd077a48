package wiretest

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/cluster/wire"
)

// pong returns a world of two nodes in which node 2 calls f for every frame that it receives.
func pong(b *testing.B, tr Transport, f func(w *world, frame []byte)) *world {
	var w *world
	var ready atomic.Pointer[world]
	w = newWorld(b, tr, 2, func(c *wire.Config) {
		if c.ID == 2 {
			c.Deliver = func(_ juno.NodeID, frame []byte) { f(ready.Load(), frame) }
		}
	})
	ready.Store(w)
	w.connected(1, 2)
	return w
}

// benchRoundTrip measures a small frame and its echo on an idle loopback.
func benchRoundTrip(b *testing.B, tr Transport) {
	back := make(chan struct{}, 1)
	var w *world
	w = newWorld(b, tr, 2, func(c *wire.Config) {
		if c.ID == 1 {
			c.Deliver = func(juno.NodeID, []byte) { back <- struct{}{} }
			return
		}
		c.Deliver = func(_ juno.NodeID, frame []byte) { w.nodes[2].Send(1, wire.LaneVotes, frame) }
	})
	w.connected(1, 2)
	frame := make([]byte, 200)
	var times []time.Duration
	for b.Loop() {
		start := time.Now()
		w.nodes[1].Send(2, wire.LaneVotes, frame)
		<-back
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	b.ReportMetric(float64(times[len(times)/2].Microseconds()), "p50-µs")
	b.ReportMetric(float64(times[len(times)*99/100].Microseconds()), "p99-µs")
}

// benchStream measures one node that sends as fast as the other receives.
func benchStream(b *testing.B, tr Transport) {
	for _, test := range []struct {
		lane wire.Lane
		size int
	}{
		{wire.LaneVotes, 200},
		{wire.LaneEntries, 200},
		{wire.LaneEntries, 16 << 10},
		{wire.LaneEntries, 1 << 20},
	} {
		b.Run(fmt.Sprintf("%s/%d", test.lane, test.size), func(b *testing.B) {
			var arrived atomic.Int64
			const window = 4096
			// free holds one token for each frame that may still be sent before another one has
			// arrived. That keeps the frames in flight within the lane's limit, so that none is
			// refused or dropped.
			free := make(chan struct{}, window)
			w := pong(b, tr, func(*world, []byte) {
				arrived.Add(1)
				free <- struct{}{}
			})
			most := max(4, min(window, (16<<20)/test.size))
			if test.lane == wire.LaneVotes {
				// The lane of votes is much smaller than the lane of entries.
				most = min(most, 1024)
			}
			for range most {
				free <- struct{}{}
			}
			frame := make([]byte, test.size)
			b.SetBytes(int64(test.size))
			sent := int64(0)
			for b.Loop() {
				<-free
				if !w.nodes[1].Send(2, test.lane, frame) {
					b.Fatal("send: refused, want accepted")
				}
				sent++
			}
			for arrived.Load() < sent {
				<-free
			}
		})
	}
}

//go:build linux

package chaos

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"sync"
	"time"

	"juno"
	"juno/client"
)

const (
	flooder = "flooder" // a client with a valid key

	strangers     = 300 // connections of somebody unknown to one node
	floodCalls    = 64  // of the flooder at a time
	floodPatience = 200 * time.Millisecond
)

// bother is what people do to a cluster who own none of its machines, and what its operators do
// meanwhile: one thing after the other until ctx ends, each as often as the others.
func (x *nemesis) bother(ctx context.Context, seed uint64) {
	rng := rand.New(rand.NewPCG(seed, 200))
	all := []func(*instance, time.Duration){
		func(n *instance, long time.Duration) { x.crowd(ctx, n, long, rng.Uint64()) },
		func(_ *instance, long time.Duration) { x.flood(ctx, long) },
		func(n *instance, _ time.Duration) { x.rotate(ctx, n) },
		func(n *instance, _ time.Duration) { x.move(ctx, n) },
		func(n *instance, long time.Duration) { x.halt(ctx, n, long, rng.Uint64()) },
	}
	for i := seed; ; i++ { // each comes first in some rounds: there may be no time for all
		pause(ctx, time.Duration(rng.IntN(1500))*time.Millisecond)
		if ctx.Err() != nil {
			return
		}
		all[i%uint64(len(all))](x.town.nodes[rng.IntN(len(x.town.nodes))],
			time.Duration(1+rng.IntN(2))*time.Second)
	}
}

// crowd opens many connections to a node. Some say nothing, others what nobody understands.
func (x *nemesis) crowd(ctx context.Context, n *instance, long time.Duration, seed uint64) {
	x.done(faultCrowd, n.id)
	garbage := make([]byte, 4<<10)
	fill := rand.New(rand.NewPCG(seed, 0))
	for i := range garbage {
		garbage[i] = byte(fill.Uint32())
	}
	var open []net.Conn
	for i := range strangers {
		c, err := net.DialTimeout("tcp", n.listen, time.Second)
		if err != nil {
			continue // the node is down, or wants no more: both are fine
		}
		open = append(open, c)
		if i%8 == 0 {
			_ = c.SetWriteDeadline(time.Now().Add(time.Second))
			_, _ = c.Write(garbage[i:]) // the node may have closed it
		}
	}
	pause(ctx, long)
	for _, c := range open {
		_ = c.Close()
	}
}

// flood asks and submits much more than anybody needs, with a valid key, and waits for no answer.
func (x *nemesis) flood(ctx context.Context, long time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, long)
	defer cancel()
	c, err := client.Connect(ctx, x.town.home, client.Options{Name: flooder})
	if err != nil {
		return // it is not let in: that is fine, too
	}
	defer c.Close()
	x.done(faultFlood, "")
	var group sync.WaitGroup
	for i := range floodCalls {
		group.Go(func() {
			for ctx.Err() == nil {
				within, cancel := context.WithTimeout(ctx, floodPatience)
				if i%2 == 0 {
					look := payment{account: i % accounts, read: true}.text()
					_, _ = c.SubmitEach(within, []string{look}, juno.Single, nil)
				} else if rows, err := c.Query(within, juno.Query{
					Text: "SELECT sum(delta) FROM accounts_history",
				}, client.Quorum); err == nil {
					rows.Close()
				}
				cancel()
			}
		})
	}
	group.Wait()
}

// sicken makes the clock of a node leap, and its disk slow, by turns, and both well in the end.
func (x *nemesis) sicken(ctx context.Context, n *instance, seed uint64) {
	rng := rand.New(rand.NewPCG(seed, 300))
	set := func(clock, sync time.Duration) {
		text := fmt.Sprintf(`{"ClockMillis": %d, "SyncMillis": %d}`, clock.Milliseconds(),
			sync.Milliseconds())
		if err := os.WriteFile(n.path+".ill", []byte(text), 0o600); err != nil {
			x.fail(err)
		}
	}
	defer set(0, 0)
	for ctx.Err() == nil {
		long := time.Duration(500+rng.IntN(2000)) * time.Millisecond
		switch rng.IntN(4) {
		case 0:
			x.done(faultClock, fmt.Sprint(n.id, " (ahead)"))
			set(time.Hour, 0)
		case 1:
			x.done(faultClock, fmt.Sprint(n.id, " (behind)"))
			set(-time.Hour, 0)
		case 2:
			x.done(faultSlow, n.id)
			set(0, 100*time.Millisecond)
		case 3:
			x.done(faultHang, n.id)
			set(0, long)
		}
		pause(ctx, long)
		set(0, 0)
		pause(ctx, time.Duration(rng.IntN(2000))*time.Millisecond)
	}
}

//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"juno"
	"juno/client"
)

// nemesis breaks a town, as its dice say. What it does to a process it mends by itself before the
// fault is over; lines it mends, too.
type nemesis struct {
	town *town
	ask  *client.Client // to find the leader with
	// copied is a node that goes on from a copy of its directory; nil: none does.
	copied *copiedNode

	mu    sync.Mutex
	did   []string
	count tally
	errs  []error
}

// lanes is how many faults there are at a time.
const lanes = 2

func (x *nemesis) note(format string, args ...any) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.did = append(x.did, fmt.Sprintf(format, args...))
}

// done notes a fault that takes effect, and whom or what it concerns.
func (x *nemesis) done(f fault, whom any) {
	x.note("%s", strings.TrimSpace(fmt.Sprint(string(f), " ", whom)))
	x.mu.Lock()
	defer x.mu.Unlock()
	x.count[f]++
}

func (x *nemesis) fail(err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.errs = append(x.errs, err)
}

// run breaks things until ctx ends, and returns when all that can be mended is.
func (x *nemesis) run(ctx context.Context, seed uint64, plan plan) error {
	var group sync.WaitGroup
	for lane := range uint64(lanes) {
		rng := rand.New(rand.NewPCG(seed, lane))
		first := lane == 0
		group.Go(func() {
			if first && plan.broken != 0 {
				x.take(x.town.nodes[plan.broken-1],
					func(n *instance) { x.ruin(ctx, n, plan.how, rng) })
			}
			if first && plan.full != 0 {
				x.take(x.town.nodes[plan.full-1], func(n *instance) { x.fill(ctx, n) })
			}
			for ctx.Err() == nil {
				pause(ctx, time.Duration(rng.IntN(700))*time.Millisecond)
				if ctx.Err() == nil {
					x.strike(ctx, rng)
				}
			}
		})
	}
	if plan.ill != 0 {
		group.Go(func() { x.sicken(ctx, x.town.nodes[plan.ill-1], seed) })
	}
	if plan.missed != 0 {
		group.Go(func() {
			x.take(x.town.nodes[plan.missed-1], func(n *instance) {
				x.miss(context.WithoutCancel(ctx), n)
			})
		})
	}
	group.Go(func() { x.bother(ctx, seed) })
	group.Wait()
	for _, n := range x.town.nodes {
		x.take(n, func(*instance) {})
	}
	return errors.Join(x.errs...)
}

// strike does one thing.
func (x *nemesis) strike(ctx context.Context, rng *rand.Rand) {
	n := x.town.nodes[rng.IntN(len(x.town.nodes))]
	if leader := x.ask.Leader(); leader != 0 && rng.IntN(3) == 0 {
		n = x.town.nodes[leader-1]
	}
	kind, long := rng.IntN(10), time.Duration(300+rng.IntN(1700))*time.Millisecond
	late, delay := rng.IntN(4) == 0, time.Duration(1+rng.IntN(150))*time.Millisecond
	sides := rng.Uint64()
	switch {
	case kind < 3:
		x.take(n, func(n *instance) { x.kill(ctx, n, long) })
	case kind < 5:
		if late { // longer than connections live
			long += 5 * time.Second
		}
		x.take(n, func(n *instance) { x.freeze(ctx, n, long) })
	case kind < 6:
		x.done(faultCut, n.id)
		x.cut(ctx, long, func(a, b juno.NodeID) bool { return a == n.id || b == n.id })
	case kind < 7:
		x.done(faultMute, n.id)
		x.cut(ctx, long, func(a, _ juno.NodeID) bool { return a == n.id })
	case kind < 8:
		x.done(faultSplit, fmt.Sprintf("%b", sides&(1<<len(x.town.nodes)-1)))
		x.cut(ctx, long, func(a, b juno.NodeID) bool {
			return sides>>(a-1)&1 != sides>>(b-1)&1
		})
	default:
		x.done(faultDelay, fmt.Sprint(n.id, " ", delay))
		x.slow(ctx, long, delay, n.id)
	}
}

// take does something to a node's process, if no other fault has it, and it is not lost.
func (x *nemesis) take(n *instance, do func(n *instance)) {
	if !n.turn.TryLock() {
		return
	}
	defer n.turn.Unlock()
	if n.lost {
		return
	}
	x.revive(n)
	do(n)
}

// revive starts a node again that has ended where nobody asked it to, which is a failure. The
// caller has the node.
func (x *nemesis) revive(n *instance) {
	if n.pid() != 0 {
		return
	}
	x.fail(fmt.Errorf("%s has ended by itself: %w", n.id, n.exit()))
	x.restart(n)
}

// each visits the lines between nodes.
func (x *nemesis) each(do func(a, b juno.NodeID, l *line)) {
	for ends, l := range x.town.net.lines {
		if ends[0] != 0 && ends[1] != 0 && ends[0] != ends[1] {
			do(ends[0], ends[1], l)
		}
	}
}

func (x *nemesis) cut(ctx context.Context, long time.Duration, which func(a, b juno.NodeID) bool) {
	defer x.hold(which)()
	pause(ctx, long)
}

// hold cuts lines until the returned function is called.
func (x *nemesis) hold(which func(a, b juno.NodeID) bool) (mend func()) {
	var held []*line
	x.each(func(a, b juno.NodeID, l *line) {
		if which(a, b) {
			l.cut()
			held = append(held, l)
		}
	})
	return func() {
		for _, l := range held {
			l.mend()
		}
	}
}

func (x *nemesis) slow(ctx context.Context, long, delay time.Duration, id juno.NodeID) {
	by := func(delay time.Duration) {
		x.each(func(a, b juno.NodeID, l *line) {
			if a == id || b == id {
				l.slow(delay)
			}
		})
	}
	by(delay)
	pause(ctx, long)
	by(-delay)
}

func (x *nemesis) kill(ctx context.Context, n *instance, long time.Duration) {
	x.done(faultKill, n.id)
	if err := n.kill(); err != nil {
		x.fail(err)
		return
	}
	pause(ctx, long)
	x.restart(n)
}

func (x *nemesis) restart(n *instance) {
	if err := n.start(); err != nil {
		x.fail(fmt.Errorf("restart: %w", err))
	}
}

func (x *nemesis) freeze(ctx context.Context, n *instance, long time.Duration) {
	x.done(faultFreeze, fmt.Sprint(n.id, " ", long))
	if err := n.signal(syscall.SIGSTOP); err != nil {
		x.fail(err)
		return
	}
	pause(ctx, long)
	if err := n.signal(syscall.SIGCONT); err != nil {
		x.fail(err)
	}
}

// fill lets a node write nothing any more: it has to end by itself and to say why, and to come back
// when there is room.
func (x *nemesis) fill(ctx context.Context, n *instance) {
	x.done(faultFill, n.id)
	before := n.saidBytes()
	if err := n.limitFiles(0); err != nil {
		x.fail(err)
		return
	}
	err := n.wait()
	said := n.said(before)
	var exit interface{ ExitCode() int }
	switch {
	case !errors.As(err, &exit) || exit.ExitCode() != 1:
		x.fail(fmt.Errorf("%s without room ended with %w, want exit code 1; %s", n.id, err, said))
	case !strings.Contains(said, n.path) || !strings.Contains(said, "too large"):
		x.fail(fmt.Errorf("%s without room names neither file nor reason: %q", n.id, said))
	}
	pause(ctx, time.Second)
	x.restart(n)
}

// ruin makes a node faulty: for good, unless it can repair the damage.
func (x *nemesis) ruin(ctx context.Context, n *instance, how breakage, rng *rand.Rand) {
	pause(ctx, 2*time.Second) // so that there is something in the log
	switch how {
	case restored:
		x.restore(ctx, n)
	case copied:
		x.copy(n)
	default:
		x.damage(n, rng)
	}
}

// damage flips a bit of a killed node's log, where all was synced long ago. It has to name the
// file and the offset when it starts, and to verify at the end of the round.
func (x *nemesis) damage(n *instance, rng *rand.Rand) {
	x.done(faultDamage, n.id)
	if err := n.kill(); err != nil {
		x.fail(err)
		return
	}
	file, at, err := flip(filepath.Join(n.path, "log"), rng)
	if err != nil {
		x.fail(err)
		return
	}
	before := n.saidBytes()
	x.restart(n)
	if said := n.said(before); !strings.Contains(said, file+" at byte ") {
		x.fail(fmt.Errorf("%s with a flipped bit at %s:%d does not say so: %q", n.id, file, at,
			said))
	}
}

// flip flips a bit in the middle third of the biggest file of a log.
func flip(dir string, rng *rand.Rand) (file string, at int, err error) {
	names, err := os.ReadDir(dir)
	if err != nil {
		return "", 0, err
	}
	var b []byte
	for _, d := range names {
		path := filepath.Join(dir, d.Name())
		all, err := os.ReadFile(path)
		if err != nil {
			return "", 0, err
		}
		if len(all) > len(b) {
			file, b = path, all
		}
	}
	for len(b) > 0 && b[len(b)-1] == 0 { // not yet written
		b = b[:len(b)-1]
	}
	at = len(b)/3 + rng.IntN(len(b)/3)
	f, err := os.OpenFile(file, os.O_WRONLY, 0)
	if err != nil {
		return "", 0, err
	}
	_, err = f.WriteAt([]byte{b[at] ^ 1<<rng.IntN(8)}, int64(at))
	return file, at, errors.Join(err, f.Close())
}

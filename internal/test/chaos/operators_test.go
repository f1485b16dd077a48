//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"sync"
	"testing"
	"time"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const operatorPatience = 20 * time.Second // until an operator gives a command up

// operate gives a command of juno, and reports whether it succeeded. Whether it does depends on
// what else is broken; the cluster has to be well afterwards in any case.
func (x *nemesis) operate(ctx context.Context, f fault, whom any, words ...string) bool {
	ctx, cancel := context.WithTimeout(ctx, operatorPatience)
	defer cancel()
	said, err := exec.CommandContext(ctx, x.town.juno, words...).CombinedOutput()
	var exit *exec.ExitError
	switch {
	case err == nil:
		x.done(f, whom)
		return true
	case errors.As(err, &exit) && exit.ExitCode() != 2: // that is a command that was given wrongly
		x.note("%s %v (%s)", f, whom, exit)
	case ctx.Err() != nil:
		x.note("%s %v (too late)", f, whom)
	default:
		x.fail(fmt.Errorf("juno %q: %w: %s", words, err, said))
	}
	return false
}

// present reports whether a node is neither lost nor a liar.
func (x *nemesis) present(n *instance) bool {
	if n == x.town.liar || !n.turn.TryLock() {
		return false
	}
	defer n.turn.Unlock()
	return !n.lost
}

// rotate gives a node another key.
func (x *nemesis) rotate(ctx context.Context, n *instance) {
	if x.present(n) {
		x.operate(ctx, faultRotate, n.id, "node", "rotate", n.path, "--connect", x.town.home)
	}
}

// move gives a node another address. Nobody reaches it at the old one any more.
func (x *nemesis) move(ctx context.Context, n *instance) {
	if !x.present(n) {
		return
	}
	address, leave, err := x.town.net.proxy(n.id, n.listen)
	if err != nil {
		x.fail(err)
		return
	}
	if x.operate(ctx, faultMove, n.id, "node", "move", x.town.home, fmt.Sprint(uint32(n.id)),
		"--address", address, "--yes") {
		leave()
	}
}

// halt has administrators halt the ledger while a client and strangers flood it, and resume it.
func (x *nemesis) halt(ctx context.Context, n *instance, long time.Duration, seed uint64) {
	flooded, end := context.WithCancel(ctx)
	var group sync.WaitGroup
	group.Go(func() { x.crowd(flooded, n, time.Minute, seed) })
	group.Go(func() { x.flood(flooded, time.Minute) })
	pause(ctx, 200*time.Millisecond)
	x.operate(ctx, faultHalt, "", "freeze", x.town.home, "--reason", "chaos")
	pause(ctx, long)
	end()
	group.Wait()
	// What was not confirmed may be in force all the same. The rest of the round needs a ledger.
	ctx = context.WithoutCancel(ctx)
	err := testcluster.Poll(ctx, func() error {
		within, cancel := context.WithTimeout(ctx, operatorPatience)
		defer cancel()
		said, err := exec.CommandContext(within, x.town.juno, "resume",
			x.town.home).CombinedOutput()
		if err != nil {
			return fmt.Errorf("%w: %s", err, said)
		}
		return nil
	})
	if err != nil {
		x.fail(fmt.Errorf("resume: %w", err))
	}
}

// TestHaltUnderFlood has administrators halt the ledger and resume it during a flood. Unlike
// in a round, nothing else is broken: it has to succeed at once.
func TestHaltUnderFlood(t *testing.T) {
	testenv.Long(t)
	besieged(t, build(t), 0, func(ctx context.Context, w *town, l *load) {
		x := &nemesis{town: w, ask: l.handles[0], count: make(tally)}
		x.halt(ctx, w.nodes[0], time.Second, 1)
		if x.count[faultHalt] != 1 || x.errs != nil {
			t.Errorf("the halt: %v, %v", x.did, errors.Join(x.errs...))
		}
	})
}

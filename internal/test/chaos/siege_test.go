//go:build linux

package chaos

import (
	"context"
	"net"
	"path/filepath"
	"testing"
	"time"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// siegePatience is how long an outcome may take in a cluster of which no node is broken: on a
// machine that is busy, longer than where clients have to find out what became of their commands.
const siegePatience = 30 * time.Second

// besieged runs a cluster under load while attack lasts, and wants it to go on: every node is the
// process that it was, and commands are executed while the attack lasts, and after it.
func besieged(
	t *testing.T, b binaries, descriptors int, attack func(context.Context, *town, *load),
) {
	t.Helper()
	w := found(t, filepath.Join(t.TempDir(), "books"), plan{nodes: 4}, b)
	for _, n := range w.nodes {
		n.descriptors = descriptors
	}
	w.start()
	ctx, cancel := context.WithTimeout(t.Context(), 4*testcluster.Timeout)
	defer cancel()
	l, err := connect(ctx, w.home)
	if err != nil {
		t.Fatal(err)
	}
	defer l.close()
	l.patience = siegePatience
	if err := l.begin(ctx); err != nil {
		t.Fatal(err)
	}
	stop, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		l.run(ctx, stop, 1)
	}()
	before := l.count()
	attack(ctx, w, l)
	during := l.count() - before
	pause(ctx, time.Second)
	close(stop)
	<-done
	t.Logf("%d commands during the attack, the longest pause was %s, %d were asked for again",
		during, l.longest.Round(time.Millisecond), l.unknowns)
	if during == 0 {
		t.Error("no command was executed during the attack")
	}
	for _, err := range l.errs {
		t.Error(err)
	}
	for _, n := range w.nodes {
		if n.pid() == 0 {
			t.Errorf("%s has ended: %v\n%s", n.id, n.exit(), n.said(max(0, n.saidBytes()-500)))
		}
	}
	if t.Failed() {
		return
	}
	if _, _, err := w.settle(ctx, l.handles[0]); err != nil {
		t.Error(err)
	}
	if err := w.stop(); err != nil {
		t.Error(err)
	}
	for _, n := range w.nodes {
		checkNode(t, n, l)
	}
}

// count returns how many commands have an outcome.
func (l *load) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.all)
}

// TestIdleStrangers opens more connections to each node than the node may have files, and says
// nothing on them.
func TestIdleStrangers(t *testing.T) {
	testenv.Long(t)
	const descriptors, each = 1024, 1200
	besieged(t, build(t), descriptors, func(ctx context.Context, w *town, _ *load) {
		var all []net.Conn
		for range each {
			for _, n := range w.nodes {
				c, err := net.DialTimeout("tcp", n.listen, time.Second)
				if err == nil { // one that is refused is as good
					all = append(all, c)
				}
			}
		}
		t.Logf("%d connections", len(all))
		pause(ctx, 8*time.Second)
		for _, c := range all {
			_ = c.Close()
		}
	})
}

//go:build linux

package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestRot damages the files of all correct nodes at once, in waves and under load, and leaves one
// intact copy of each entry. Nobody repairs anything: the nodes have to end whole by themselves.
// Rounds with an even seed have a liar, and sealed segments come with every seed that 3 does not
// divide.
func TestRot(t *testing.T) {
	testenv.Long(t)
	b := build(t)
	for i := range *rounds {
		s := *seed + uint64(i)
		t.Run(fmt.Sprintf("seed%d", s), func(t *testing.T) { rotRound(t, s, b) })
	}
}

const rotWaves = 2

func rotRound(t *testing.T, seed uint64, b binaries) {
	rng, p := rand.New(rand.NewPCG(seed, 38)), plan{nodes: 4}
	if seed%2 == 0 {
		p.liar = juno.NodeID(1 + rng.IntN(p.nodes))
	}
	w := found(t, filepath.Join(roundDirectory(t, seed, p), "books"), p, b)
	noError(t, w.scrubOften())
	w.start()
	ctx, cancel := context.WithTimeout(t.Context(), roundPatience)
	defer cancel()
	l, err := connect(ctx, w.home)
	if err != nil {
		t.Fatal(err)
	}
	defer l.close()
	x := &nemesis{town: w, ask: l.handles[0], count: make(tally)}
	if err := x.prepareRot(ctx, l, seed%3 != 0); err != nil {
		t.Fatal(err)
	}
	stop, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		l.run(ctx, stop, seed)
	}()
	for wave := 0; wave < rotWaves && err == nil; wave++ {
		err = x.rot(ctx, rng)
	}
	if err != nil {
		cancel() // the clients would wait for a cluster that does not come back
	}
	close(stop)
	<-done
	if err := cmp.Or(err, errors.Join(l.errs...)); err != nil {
		t.Fatalf("%v\nafter: %s", err, strings.Join(x.did, ", "))
	}
	judge(ctx, t, x, l, seed, p)
}

func (w *town) scrubOften() error {
	for _, n := range w.nodes {
		f, err := os.OpenFile(filepath.Join(n.path, "juno.conf"), os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return err
		}
		_, err = f.WriteString("scrub_period = 2s\n")
		if err := errors.Join(err, f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// prepareRot writes enough for snapshots, and restarts the nodes so that the store has tables. A
// segment is sealed at a clean stop if it is long.
func (x *nemesis) prepareRot(ctx context.Context, l *load, sealed bool) error {
	if err := l.begin(ctx); err != nil {
		return err
	}
	memo := ""
	if sealed {
		memo = strings.Repeat("m", 4000)
	}
	for batch := range 12 {
		var texts []string
		for i := range 100 {
			texts = append(texts, fmt.Sprintf(`transfer(x->y, 1%%1, "%d.%d%s")`, batch, i, memo))
		}
		if _, err := l.handles[0].SubmitEach(ctx, texts, juno.Batch, nil); err != nil {
			return err
		}
	}
	for _, n := range x.town.honest() {
		if err := errors.Join(n.signal(syscall.SIGTERM), n.wait(), n.start()); err != nil {
			return err
		}
	}
	return nil
}

// reports returns those of the honest nodes, if all answer.
func (x *nemesis) reports(ctx context.Context) ([]juno.NodeReport, error) {
	within, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	status := x.ask.Status(within)
	var all []juno.NodeReport
	for _, n := range x.town.honest() {
		s := status[slices.IndexFunc(status, func(s client.NodeStatus) bool {
			return s.Node.ID == n.id
		})]
		if n.pid() == 0 {
			return nil, fmt.Errorf("%s has ended by itself: %w", n.id, n.exit())
		}
		if s.Err != nil {
			return nil, fmt.Errorf("%s: %w", n.id, s.Err)
		}
		all = append(all, s.Report)
	}
	return all, nil
}

// whole waits until every honest node has scrubbed all its files anew, knows of no damage and has
// executed more. It returns an entry that all of them have committed.
func (x *nemesis) whole(ctx context.Context) (committed juno.Index, err error) {
	var before []juno.NodeReport
	err = testcluster.Poll(ctx, func() error {
		now, err := x.reports(ctx)
		if err != nil {
			return err
		}
		if before == nil {
			before = now
		}
		committed = now[0].Committed
		for i, r := range now {
			committed = min(committed, r.Committed)
			if r.Storage.Damage != "" || r.Storage.Scrubs < before[i].Storage.Scrubs+2 ||
				r.Executed <= before[i].Last || r.Observing {
				return fmt.Errorf("%s has executed %d of %d, observing %t: %+v", r.Node, r.Executed,
					r.Last, r.Observing, r.Storage)
			}
		}
		return nil
	})
	return committed, err
}

// rot is one wave. Each honest node keeps a share of the entries that all have. The one with the
// first share may lose any later entry too: a quorum has two correct nodes.
func (x *nemesis) rot(ctx context.Context, rng *rand.Rand) error {
	committed, err := x.whole(ctx)
	if err != nil {
		return err
	}
	nodes := x.town.honest()
	rng.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
	var blows []blow
	var stopped []*instance
	for i, n := range nodes {
		share := committed / juno.Index(len(nodes))
		from, to := juno.Index(i)*share, juno.Index(i+1)*share
		if i == len(nodes)-1 {
			to = committed
		}
		running := rng.IntN(2) == 0
		if !running {
			stopped = append(stopped, n)
			err = n.kill()
		}
		if err != nil {
			return err
		}
		more, err := aim(n, rng, from, to, committed, running)
		if err != nil {
			return err
		}
		x.note("%s (running %t): %v", n.id, running, more)
		blows = append(blows, more...)
	}
	for _, b := range blows {
		err = errors.Join(err, b.strike())
	}
	var starts sync.WaitGroup // a start may wait for a repair by the others
	for _, n := range stopped {
		starts.Go(func() { x.restart(n) })
	}
	starts.Wait()
	if err = errors.Join(err, errors.Join(x.errs...)); err == nil {
		_, err = x.whole(ctx)
	}
	return err
}

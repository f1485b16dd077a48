//go:build linux

package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const workers = 16

// TestExactlyOnce runs rounds in which money must move exactly when an application is told so.
func TestExactlyOnce(t *testing.T) {
	testenv.Long(t)
	b, sum := binaries{honest: testenv.Juno(t)}, make(events)
	p := plan{nodes: 4, owned: true, lasts: cmp.Or(*lasts, 5*time.Second)}
	if *lasts == 0 && *rounds > 1 {
		p.lasts = 15 * time.Second
	}
	for i := range uint64(*rounds) {
		t.Run(fmt.Sprintf("seed%d", *seed+i), func(t *testing.T) {
			onceRound(t, *seed+i, p, b, sum)
		})
	}
	fmt.Printf("%d rounds: %s\n", *rounds, sum)
}

func onceRound(t *testing.T, seed uint64, p plan, b binaries, sum events) {
	home := roundDirectory(t, seed, p)
	w := found(t, filepath.Join(home, "books"), p, b)
	w.start()
	ctx, cancel := context.WithTimeout(t.Context(), roundPatience+p.lasts)
	defer cancel()
	a := &application{record: newRecord(), web: &http.Client{
		Transport: &http.Transport{MaxIdleConnsPerHost: workers},
	}}
	defer a.close()
	if err := a.start(ctx, w); err != nil {
		t.Fatal(err)
	}
	if err := a.run(ctx, w, seed, p.lasts); err != nil {
		t.Error(err)
	}
	a.killGateways()
	if _, _, err := w.settle(ctx, a.client); err != nil {
		t.Errorf("the nodes do not agree: %v", err)
	}
	if err := w.stop(); err != nil {
		t.Error(err)
	}
	for _, n := range w.nodes {
		if err := a.audit(ctx, n); err != nil {
			t.Errorf("%s: %v", n.id, err)
			break
		}
	}
	for e, n := range a.events {
		sum[e] += n
	}
	fmt.Printf("seed %d: %s\n", seed, a.events)
}

// application is what the workers share: two gateways and a Go client, all with one key.
type application struct {
	*record
	client   *client.Client
	web      *http.Client
	gateways []*gatewayProcess
	writes   atomic.Int64 // that gateways have acknowledged
	tips     struct {
		sync.Mutex
		order *order
		calls int
	}
}

// gatewayProcess is a juno gateway --connect.
type gatewayProcess struct {
	*instance
	http, postgres string // addresses
	// writes has a channel for each protocol. A worker that is about to write offers how long its
	// last write took, so that a kill can be aimed at it.
	writes [protocols]chan time.Duration
}

// protocol is a way to write through a gateway.
type protocol int

const (
	viaKey protocol = iota
	viaHTTP
	viaSQL
	viaCommit
	protocols
)

// start opens the accounts, and starts the gateways.
func (a *application) start(ctx context.Context, w *town) (err error) {
	a.client, err = client.Connect(ctx, w.home, client.Options{Name: clientName(0)})
	if err != nil {
		return err
	}
	texts := []string{"CreateCurrency USD 0", `Open "bank" floor none`, `Open "empty"`}
	for _, name := range []string{"tips", "supplier"} {
		texts = append(texts, fmt.Sprintf("Open %q", name))
	}
	for i := range workers {
		texts = append(texts, fmt.Sprintf("Open %q", account(i)))
	}
	for _, text := range texts {
		o, err := a.client.SubmitEach(ctx, []string{text}, juno.Single, nil)
		if err != nil || o[0].Err != nil || o[0].Result.Status != juno.StatusOK {
			return fmt.Errorf("%s: %+v, %v", text, o, err)
		}
	}
	for i := range 2 {
		path := filepath.Join(filepath.Dir(w.home), fmt.Sprint("gateway", i))
		a.gateways = append(a.gateways, startGateway(w, path))
	}
	return nil
}

// startGateway copies the client directory, so that the gateway shares the key with the others, but
// not the file from which they take request numbers.
func startGateway(w *town, path string) *gatewayProcess {
	noError(w.t, os.MkdirAll(filepath.Join(path, "keys"), 0o700))
	for _, name := range []string{"genesis", "juno.conf", "keys/" + clientName(0) + ".key"} {
		content, err := os.ReadFile(filepath.Join(w.home, name))
		noError(w.t, err)
		noError(w.t, os.WriteFile(filepath.Join(path, name), content, 0o600))
	}
	web, postgres := testcluster.Address(w.t, 1), testcluster.Address(w.t, 1)
	g := &gatewayProcess{http: web, postgres: postgres, instance: &instance{
		t: w.t, path: path, journal: path + ".log", binary: w.juno, words: []string{
			"gateway", "--connect", path, "--listen", web, "--pg", postgres,
			"--sign-as", clientName(0),
		},
	}}
	for i := range g.writes {
		g.writes[i] = make(chan time.Duration)
	}
	noError(w.t, g.start())
	return g
}

func (a *application) killGateways() {
	for _, g := range a.gateways {
		if g.pid() != 0 {
			_ = g.kill() // it may have ended just now
		}
	}
}

func (a *application) close() {
	a.web.CloseIdleConnections()
	if a.client != nil {
		a.client.Close()
	}
}

// run pays and kills for a while, and then until all required events have happened, so that a slow
// machine makes a round longer and not weaker. It returns when no worker has a payment to retry.
func (a *application) run(ctx context.Context, w *town, seed uint64, lasts time.Duration) error {
	running, stop := context.WithCancel(ctx)
	defer stop()
	var group sync.WaitGroup
	for i := range workers {
		k := newWorker(a, account(i), rand.New(rand.NewPCG(seed, uint64(i))))
		group.Go(func() { k.run(ctx, running) })
	}
	group.Go(func() { a.breakGateways(running, rand.New(rand.NewPCG(seed, 100))) })
	group.Go(func() { a.breakNodes(running, w, rand.New(rand.NewPCG(seed, 101))) })
	pause(ctx, lasts)
	vacuous := testcluster.Poll(ctx, a.missing)
	stop()
	group.Wait()
	return errors.Join(append(a.errs[:min(len(a.errs), errorsShown)], vacuous)...)
}

// awaitWrites waits until gateways have acknowledged n more writes. Kills at fixed times would
// leave a busy machine no time for payments.
func (a *application) awaitWrites(ctx context.Context, n int) {
	for until := a.writes.Load() + int64(n); a.writes.Load() < until && ctx.Err() == nil; {
		pause(ctx, 10*time.Millisecond)
	}
}

// breakGateways kills one gateway at a time, during a write of each protocol in turn.
func (a *application) breakGateways(ctx context.Context, rng *rand.Rand) {
	for via := viaKey; ; via = (via + 1) % protocols {
		a.awaitWrites(ctx, 10+rng.IntN(50))
		g := a.gateways[rng.IntN(len(a.gateways))]
		select {
		case took := <-g.writes[via]:
			pause(ctx, time.Duration(rng.Float64()*float64(min(took, 100*time.Millisecond))))
		case <-ctx.Done():
			return
		}
		a.crash(ctx, 0, g.instance)
		a.count(gatewayKilled)
	}
}

// breakNodes kills in turn the leader, any node, and two nodes, which leaves no quorum.
func (a *application) breakNodes(ctx context.Context, w *town, rng *rand.Rand) {
	for turn := 0; ; turn++ {
		if a.awaitWrites(ctx, 20+rng.IntN(80)); ctx.Err() != nil {
			return
		}
		order, leader := rng.Perm(len(w.nodes)), a.client.Leader()
		victims := []*instance{w.nodes[order[0]]}
		switch {
		case turn%3 == 0 && leader != 0:
			victims[0] = w.nodes[leader-1]
		case turn%3 == 2:
			victims = append(victims, w.nodes[order[1]])
			a.count(quorumLost)
		}
		for _, n := range victims {
			if a.count(nodeKilled); n.id == leader {
				a.count(leaderKilled)
			}
		}
		a.crash(ctx, time.Duration(rng.IntN(1500))*time.Millisecond, victims...)
	}
}

// crash kills processes, and starts them again after a while.
func (a *application) crash(ctx context.Context, down time.Duration, victims ...*instance) {
	for _, n := range victims {
		if err := n.kill(); err != nil {
			a.fail("kill %s: %v", n.path, err)
		}
	}
	pause(ctx, down)
	for _, n := range victims {
		if err := n.start(); err != nil {
			a.fail("restart %s: %v", n.path, err)
		}
	}
}

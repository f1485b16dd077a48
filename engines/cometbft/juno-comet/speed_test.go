package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/bench/stats"
	"juno/internal/cli"
	"juno/internal/node/server"
	"juno/internal/test/testcluster/servers"
)

var (
	speed       = flag.String("speed", "", "measure both engines, and write this `file`")
	speedVoters = flag.Int("voters", 4, "of the clusters that are measured")
	samples     = flag.Int("samples", 3, "runs of every measure, in which the engines alternate")
	length      = flag.Duration("length", 5*time.Second, "of one run")
)

// loads are how many clients pay at once, each waiting for its answer before it goes on.
var loads = []int{1, 64, 512}

// asServer makes the test's own binary a node on Juno's own consensus.
const asServer = "own"

// serveOwn runs a node as juno server does, from the same build.
func serveOwn(path string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	s, err := server.Open(path, server.Options{Software: "speed"})
	if err != nil {
		return err
	}
	fmt.Println("the node listens on", s.Address())
	return errors.Join(s.Wait(ctx), s.Close())
}

// TestSpeed measures both engines in turns, with the same state machine, signatures, log and disk.
// Every node is a process of its own, and clients come by the network.
func TestSpeed(t *testing.T) {
	if *speed == "" {
		t.Skip("only with -speed: make bench PARTS=engines")
	}
	var results stats.Results
	engines := []string{datadir.OwnEngine, cometbft.Name}
	for range *samples {
		for _, engine := range engines {
			results = append(results, measure(t.Context(), t, engine, *speedVoters)...)
		}
		slices.Reverse(engines)
	}
	if err := results.WriteFile(*speed); err != nil {
		t.Fatal(err)
	}
}

// measure starts a new ledger and puts it under every load.
func measure(ctx context.Context, t *testing.T, engine string, n int) (results stats.Results) {
	t.Helper()
	w, _ := createTown(t, n, "bank")
	w.runAs = asServer
	if engine == cometbft.Name {
		w.runAs = asValidator
		if err := initNodes(cli.Console{Out: &strings.Builder{}}, w.dir, n); err != nil {
			t.Fatal(err)
		}
	}
	w.StartAll()
	defer servers.KillAll(w.Processes)
	c := w.connect("bank")
	defer c.Close()
	w.call(ctx, c, 1, "CreateAccount sink")
	for _, clients := range loads {
		began := time.Now()
		all := pay(ctx, c, clients)
		took := time.Since(began)
		if len(all) == 0 {
			t.Errorf("%s, %d voters: no payment of %d clients came through", engine, n, clients)
			continue
		}
		slices.Sort(all)
		results = append(results, stats.Result{
			Name: engine + "/pay", Unit: "payments/s", Nodes: n, Clients: clients,
			Samples: []float64{float64(len(all)) / took.Seconds()},
			P50:     float64(all[len(all)/2].Microseconds()),
			P99:     float64(all[len(all)*99/100].Microseconds()),
		})
	}
	return results
}

// pay has clients pay one after the other for a while, and returns how long each payment took.
// It waits for the last ones, since leaving them out would count against the slower engine.
func pay(ctx context.Context, c *client.Client, clients int) []time.Duration {
	end := time.Now().Add(*length)
	ctx, cancel := context.WithDeadline(ctx, end.Add(time.Minute))
	defer cancel()
	var mu sync.Mutex
	var all []time.Duration
	var paying sync.WaitGroup
	for i := range clients {
		text := []string{fmt.Sprintf("transfer(source%d->sink, 1%%1)", i)}
		paying.Go(func() {
			for time.Now().Before(end) {
				begin := time.Now()
				outcomes, err := c.SubmitEach(ctx, text, juno.Single, nil)
				if err != nil || outcomes[0].Err != nil {
					continue // the time is over, or the node is busy
				}
				mu.Lock()
				all = append(all, time.Since(begin))
				mu.Unlock()
			}
		})
	}
	paying.Wait()
	return all
}

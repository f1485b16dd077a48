package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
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
	"juno/server"
)

var (
	speedPage = flag.String("speed", "", "measure both engines, and write this `page`")
	sizes     = flag.String("sizes", "4", "numbers of voters to measure, `4,8`")
	samples   = flag.Int("samples", 3, "runs of every measure, the engines taking turns")
	large     = flag.Int("large", 16, "from so many voters on there are two runs at most")
	length    = flag.Duration("length", 8*time.Second, "of one run")
	most      = flag.Duration("most", 22*time.Minute, "of all runs; the page has what was measured")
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
	return errors.Join(s.Wait(ctx), s.Close())
}

// measured are the runs of one engine, size and load.
type measured struct{ perSecond, p50, p99 []float64 }

// TestSpeed measures both engines in turns, with the same state machine, signatures, log and disk.
// Every node is a process of its own, and clients come by the network.
func TestSpeed(t *testing.T) {
	if *speedPage == "" {
		t.Skip("only with -speed: make bench PARTS=engines")
	}
	ctx, cancel := context.WithTimeout(t.Context(), *most)
	defer cancel()
	var page strings.Builder
	for _, text := range strings.Split(*sizes, ",") {
		n := 0
		if _, err := fmt.Sscan(text, &n); err != nil {
			t.Fatal(err)
		}
		page.WriteString(compareSpeed(ctx, t, n))
	}
	text := fmt.Sprintf(speedText, *samples, *large, *length, *most, page.String())
	if err := os.WriteFile(*speedPage, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// compareSpeed measures both engines with n voters, and returns the rows of the page.
func compareSpeed(ctx context.Context, t *testing.T, n int) string {
	t.Helper()
	engines := []string{datadir.OwnEngine, cometbft.Name}
	results := make(map[string]map[int]*measured)
	for _, engine := range engines {
		results[engine] = make(map[int]*measured)
		for _, clients := range loads {
			results[engine][clients] = &measured{}
		}
	}
	turns := *samples
	if n >= *large {
		turns = min(turns, 2)
	}
	for range turns {
		for _, engine := range engines {
			if ctx.Err() == nil {
				measure(ctx, t, engine, n, results[engine])
			}
		}
	}
	var rows strings.Builder
	for _, clients := range loads {
		for _, engine := range engines {
			m := results[engine][clients]
			fmt.Fprintf(&rows, "| %d | %d | %s | %s | %s | %s |\n", n, clients, engine,
				stats.Interval(m.perSecond), stats.Interval(m.p50), stats.Interval(m.p99))
		}
	}
	return rows.String()
}

const speedText = `One machine runs the clients and all voters of both [engines](ENGINES.md).
Each voter is a process with its own log, on the same disk. The state machine, signatures, log and
client protocol are the same; only the engine differs. Other load on the machine affects the
figures, so compare only those of one run. Each client has one account and pays into a shared one.
It sends an individually signed payment, waits until f+1 voters have signed its result, and sends
the next. The engines alternate, %d times, or twice
with %d voters and more, %s for each number of clients. Each figure is the median, with the minimum
and maximum; – means that no payment committed, or that the %s allowed for all runs had elapsed.

| voters | clients | engine | payments/s | p50 ms | p99 ms |
|---|---|---|---|---|---|
%s
The voters share the cores, so larger clusters are slower on both engines. Voters on separate
machines, with a network between them, were not measured.
`

// measure starts a new ledger and puts it under every load.
func measure(
	ctx context.Context, t *testing.T, engine string, n int, results map[int]*measured,
) {
	t.Helper()
	w, _ := createTown(t, n, "bank")
	mode := asServer
	if engine == cometbft.Name {
		mode = "1"
		if err := initNodes(cli.Console{Out: &strings.Builder{}}, w.dir, n); err != nil {
			t.Fatal(err)
		}
	}
	for i := range n {
		c := w.process(i, mode)
		defer func() { _ = c.Process.Kill(); _ = c.Wait() }()
	}
	c := w.connect("bank")
	defer c.Close()
	w.call(ctx, c, 1, "CreateAccount sink")
	for _, clients := range loads {
		all := pay(ctx, c, clients)
		if ctx.Err() != nil {
			return // it was cut off, and would count as slow
		}
		if len(all) == 0 {
			t.Errorf("%s, %d voters: no payment of %d clients came through", engine, n, clients)
		}
		results[clients].add(all)
	}
}

// pay has clients pay one after the other for a while, and returns how long each payment took.
func pay(ctx context.Context, c *client.Client, clients int) []time.Duration {
	ctx, cancel := context.WithTimeout(ctx, *length)
	defer cancel()
	var mu sync.Mutex
	var all []time.Duration
	var paying sync.WaitGroup
	for i := range clients {
		text := []string{fmt.Sprintf("transfer(source%d->sink, 1%%1)", i)}
		paying.Go(func() {
			for ctx.Err() == nil {
				begin := time.Now()
				outcomes, err := c.Submit(ctx, text, juno.Single, nil)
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

func (m *measured) add(all []time.Duration) {
	slices.Sort(all)
	ms := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
	m.perSecond = append(m.perSecond, float64(len(all))/length.Seconds())
	if len(all) == 0 {
		return
	}
	m.p50 = append(m.p50, ms(all[len(all)/2]))
	m.p99 = append(m.p99, ms(all[len(all)*99/100]))
}

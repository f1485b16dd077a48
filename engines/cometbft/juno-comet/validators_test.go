package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/verify/files"
)

var (
	rounds = flag.Int("rounds", 4, "faults that validators have to survive")
	seed   = flag.Uint64("seed", 1, "of the faults")
)

// asProgram makes the test's own binary the program.
const asProgram = "TEST_JUNO_COMET"

// asValidator makes it juno-comet.
const asValidator = "1"

func TestMain(m *testing.M) {
	switch os.Getenv(asProgram) {
	case "":
	case asServer:
		if err := serveOwn(os.Args[2]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	default:
		main()
		return
	}
	os.Exit(m.Run())
}

const (
	validators = 4
	workers    = 4
	// within bounds every wait: a machine that is busy is no failure.
	within = testcluster.Timeout
	// askedWithin is how long a worker waits for one command before it asks again.
	askedWithin = 15 * time.Second
)

// town is four validators in processes of their own, with workers who pay without end.
type town struct {
	// gateways has the address of the HTTP port for each node that is to serve one.
	gateways map[juno.NodeID]string
	// adjust changes the command of a node before it starts. It may be nil.
	adjust func(juno.NodeID, *exec.Cmd)

	*servers.Processes
	t       *testing.T
	dir     string
	program string // of the nodes that start from now on
	runAs   string // the value of asProgram for nodes that start from now on
	wires   []*wire
	client  *client.Client
	// sink and currency name the balance that the payments add to. Empty means sink and XXX.
	sink, currency string

	mu    sync.Mutex
	acked [workers]int
	tries int
}

// TestValidators: four validators, of which one at a time is killed, cut off or loses its disk, go
// on and lose nothing that was acknowledged. In the end all have the same state.
func TestValidators(t *testing.T) {
	w := newTown(t)
	stop := w.startWorkers()
	defer stop()
	random := rand.New(rand.NewPCG(*seed, 0))
	first := random.IntN(len(faults))
	for round := range *rounds {
		f, i := faults[(first+round)%len(faults)], random.IntN(validators)
		t.Logf("round %d: node%d is %s", round+1, i+1, f.name)
		begin := time.Now()
		f.strike(w, i)
		w.awaitPayments(30)
		t.Logf("30 payments later, after %.1f s, it comes back", time.Since(begin).Seconds())
		f.heal(w, i)
		w.awaitAll()
	}
	stop()
	w.compare()
}

// startWorkers has the workers pay until the result is called.
func (w *town) startWorkers() func() {
	ctx, stop := context.WithCancel(w.t.Context())
	var working sync.WaitGroup
	w.call(ctx, w.client, 1, "CreateAccount sink")
	for i := range workers {
		c := w.connect(fmt.Sprintf("worker%d", i))
		working.Go(func() { w.work(ctx, i, c) })
	}
	w.awaitPayments(20)
	return func() { stop(); working.Wait() }
}

// fault is what can happen to a validator.
type fault struct {
	name         string
	strike, heal func(w *town, i int)
}

var faults = []fault{
	{"killed", (*town).kill, (*town).start},
	{"cut off", (*town).cut, (*town).mend},
	{"wiped", (*town).kill, func(w *town, i int) { w.reset(i) }},
	{"wiped, and to take over a state", (*town).kill, func(w *town, i int) {
		w.reset(i, "--state")
	}},
}

// reset has a node begin again without its files.
func (w *town) reset(i int, words ...string) {
	w.run(append(append([]string{"reset"}, words...), w.path(i))...)
	w.start(i)
}

// createTown makes the directories of so many nodes, which agree by Juno's own consensus until
// initNodes is called. first is the first of the ports that are free for them, two for each.
func createTown(t *testing.T, size int, clients ...string) (w *town, first string) {
	t.Helper()
	w, places := planTown(t, size)
	o := datadir.Options{Home: w.dir, Open: true, Clients: clients, Admins: []string{"a"}}
	if _, err := datadir.CreateCluster(places, o); err != nil {
		t.Fatal(err)
	}
	return w, places[0].Address
}

// planTown returns a town whose directories do not exist yet, and where its nodes will be.
func planTown(t *testing.T, size int) (*town, []datadir.Place) {
	t.Helper()
	w := &town{t: t, dir: filepath.Join(t.TempDir(), "books"), runAs: asValidator}
	w.Processes = servers.NewProcesses(t, w.dir, nil, func(id juno.NodeID, path string) *exec.Cmd {
		c := exec.Command(cmp.Or(w.program, os.Args[0]), "start", path)
		if address := w.gateways[id]; address != "" {
			c.Args = append(c.Args, "--gateway", address)
		}
		c.Env = append(ports.Share(size), asProgram+"="+w.runAs)
		if w.adjust != nil {
			w.adjust(id, c)
		}
		return c
	})
	t.Cleanup(func() { servers.KillAll(w.Processes) })
	first := testcluster.Address(t, 2*size)
	var places []datadir.Place
	for i := range size {
		address, err := cometbft.NextPort(first, i)
		if err != nil {
			t.Fatal(err)
		}
		w.Add(w.path(i))
		places = append(places, datadir.Place{Path: w.path(i), Address: address})
	}
	return w, places
}

func townClients() []string {
	clients := []string{"bank"}
	for i := range workers {
		clients = append(clients, fmt.Sprintf("worker%d", i))
	}
	return clients
}

func newTown(t *testing.T) *town {
	t.Helper()
	w, free := createTown(t, validators, townClients()...)
	if err := initNodes(cli.Console{Out: &bytes.Buffer{}}, w.dir, validators); err != nil {
		t.Fatal(err)
	}
	for i := range validators {
		w.wire(i, free)
		w.start(i)
	}
	w.client = w.connect("bank")
	return w
}

func (w *town) path(i int) string { return filepath.Join(w.dir, fmt.Sprintf("node%d", i+1)) }

// wire makes a validator reach each of the others by a wire of its own.
func (w *town) wire(i int, first string) {
	w.t.Helper()
	file := filepath.Join(w.path(i), cometbft.HomeName, "config", "config.toml")
	b, err := os.ReadFile(file)
	if err != nil {
		w.t.Fatal(err)
	}
	text := strings.Replace(string(b), "\npex = true", "\npex = false", 1)
	for j := range validators {
		target, err := cometbft.NextPort(first, validators+j)
		if err != nil {
			w.t.Fatal(err)
		}
		if i == j {
			continue
		}
		line, err := newWire(i, j, target)
		if err != nil {
			w.t.Fatal(err)
		}
		w.t.Cleanup(func() { _ = line.listener.Close() })
		w.wires = append(w.wires, line)
		text = strings.Replace(text, "@"+target, "@"+line.listener.Addr().String(), 1)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		w.t.Fatal(err)
	}
}

func (w *town) start(i int) { w.Start(juno.NodeID(i + 1)) }
func (w *town) kill(i int)  { servers.Kill(w.Processes, juno.NodeID(i+1)) }
func (w *town) cut(i int)   { w.set(i, true) }
func (w *town) mend(i int)  { w.set(i, false) }

func (w *town) set(i int, cut bool) {
	for _, l := range w.wires {
		if l.from == i || l.to == i {
			l.set(cut)
		}
	}
}

func (w *town) connect(name string) *client.Client {
	w.t.Helper()
	c, err := client.Connect(w.t.Context(), w.dir, client.Options{Name: name})
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(c.Close)
	return c
}

// work pays 1 again and again. A payment whose outcome is unknown is asked for until it is known.
func (w *town) work(ctx context.Context, i int, c *client.Client) {
	text := fmt.Sprintf("transfer(source%d->sink, 1%%1)", i)
	for n := juno.RequestID(1); ctx.Err() == nil; n++ {
		w.call(ctx, c, n, text)
		if ctx.Err() != nil {
			w.call(context.WithoutCancel(ctx), c, n, text) // it may be in the ledger, or come there
		}
		w.mu.Lock()
		w.acked[i]++
		w.mu.Unlock()
	}
}

// call submits one command under its number until its outcome is known, or ctx ends.
func (w *town) call(ctx context.Context, c *client.Client, n juno.RequestID, text string) {
	for ctx.Err() == nil {
		within, cancel := context.WithTimeout(ctx, askedWithin)
		outcomes, err := c.SubmitEachAt(within, n, []string{text}, juno.Single, nil)
		cancel()
		if err == nil {
			err = outcomes[0].Err
		}
		if err == nil {
			if r := &outcomes[0].Result; r.Status != juno.StatusOK {
				w.t.Errorf("%s: %s %s", text, r.Code, r.Message)
			}
			return
		}
		if errors.Is(err, juno.ErrReused) || errors.Is(err, juno.ErrRefused) {
			w.t.Errorf("request %d, %s: %v", n, text, err)
			return
		}
		w.mu.Lock()
		w.tries++
		w.mu.Unlock()
	}
}

func (w *town) paid() (sum int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, n := range w.acked {
		sum += n
	}
	return sum
}

// awaitPayments waits until so many more payments are acknowledged.
func (w *town) awaitPayments(more int) {
	w.t.Helper()
	want := w.paid() + more
	if err := testcluster.Until("payments", func() bool { return w.paid() >= want }); err != nil {
		w.fail(fmt.Sprintf("%v: %d of %d", err, w.paid(), want))
	}
}

// awaitAll waits until every validator has executed what is acknowledged now.
func (w *town) awaitAll() {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), within)
	defer cancel()
	head, err := w.client.Newest(ctx)
	if err != nil {
		w.fail(fmt.Sprintf("newest entry: %v", err))
	}
	err = testcluster.Poll(ctx, func() error {
		for _, n := range w.client.Status(ctx) {
			if n.Err != nil || n.Report.Executed < head.Index {
				return fmt.Errorf("%s at %d, %v", n.Node.ID, n.Report.Executed, n.Err)
			}
		}
		return nil
	})
	if err != nil {
		w.fail(fmt.Sprintf("the newest entry is %d; %v", head.Index, err))
	}
}

// fail ends the test and names its seed.
func (w *town) fail(text string) {
	w.t.Helper()
	w.t.Fatalf("seed %d: %s", *seed, text)
}

// compare wants all validators to have the same state, with every payment exactly once.
func (w *town) compare() {
	w.t.Helper()
	w.t.Logf("%d payments, %d asked for again", w.paid(), w.tries)
	w.awaitAll()
	w.client.Close()
	states := make(map[string]int)
	for i := range validators {
		c := w.Nodes[i]
		if err := c.Signal(os.Interrupt); err != nil {
			w.t.Fatal(err)
		}
		if err := c.Wait(); err != nil {
			w.fail(fmt.Sprintf("node%d ends with %v", i+1, err))
		}
		states[w.examine(i)]++
	}
	if len(states) != 1 {
		w.t.Errorf("states %v, want one", states)
	}
}

// examine reads the directory of a validator that has ended, and returns its state. A quorum must
// have signed the whole log, and the sink must hold what was acknowledged.
func (w *town) examine(i int) string {
	w.t.Helper()
	v, err := files.Directory(w.t.Context(), w.path(i), files.Options{})
	if err != nil {
		w.t.Fatal(err)
	}
	if !v.Verified() || v.Head() != v.Held {
		w.t.Errorf("seed %d: node%d: %s", *seed, i+1, v.Summary())
	}
	l, err := node.OpenReader(w.path(i), node.Options{})
	if err != nil {
		w.t.Fatal(err)
	}
	defer l.Close()
	sink, currency := cmp.Or(w.sink, "sink"), cmp.Or(w.currency, "XXX")
	balance, err := l.Balance(w.t.Context(), sink, currency, l.Head().Index)
	if err != nil {
		w.t.Fatal(err)
	}
	if got, want := balance.String(), fmt.Sprint(w.paid()); got != want {
		w.t.Errorf("seed %d: node%d: the sink holds %s, want %s", *seed, i+1, got, want)
	}
	at, state, err := l.StateHash(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	return fmt.Sprintf("%s at %s", state, at)
}

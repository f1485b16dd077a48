//go:build linux

package chaos

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/command/cost"
	"juno/internal/test/testcluster"
	"juno/internal/test/worstcase"
	"juno/internal/write/service"
)

var worst = flag.Duration("worst", 0, "TestWorstCase: how long it lasts; 0: no test")

// worstMemoryKiB is the limit of each node: 1 GB.
const worstMemoryKiB = 1_000_000_000 / 1024

// TestWorstCase has one client send generated worst-case commands and queries to four nodes of 1 GB
// each, while another one pays. The nodes have to survive that, and a kill after it.
func TestWorstCase(t *testing.T) {
	if *worst == 0 {
		t.Skip("make worst-case")
	}
	b := binaries{honest: *ready}
	if b.honest == "" {
		b = build(t)
	}
	w := found(t, filepath.Join(t.TempDir(), "books"), plan{nodes: 4}, b)
	for _, n := range w.nodes {
		n.memoryKiB = worstMemoryKiB
	}
	w.start()
	payer, eve := dial(t, w, clientName(0)), dial(t, w, flooder)
	mustApply(t, payer, "CreateCurrency USD 2", onePayment)
	mustApply(t, eve, worstcase.Setup()...)

	ctx, cancel := context.WithTimeout(t.Context(), *worst)
	defer cancel()
	a := &assault{t: t, town: w, eve: eve}
	attackers := a.start(ctx)
	latencies := keepPaying(ctx, t, payer, w)
	cancel()
	attackers.Wait()
	slices.Sort(latencies)
	at := func(p int) time.Duration {
		return latencies[(len(latencies)-1)*p/100].Round(time.Millisecond)
	}
	t.Logf("%d payments: p50 %s, p99 %s, longest %s; beside %d commands and %d queries",
		len(latencies), at(50), at(99), at(100), a.commands.Load(), a.queries.Load())
	if a.commands.Load() == 0 || a.queries.Load() == 0 {
		t.Error("the worst case did not reach the nodes")
	}
	restartAll(t, w)
	mustApply(t, payer, onePayment)
	if _, _, err := w.settle(t.Context(), payer); err != nil {
		t.Error(err)
	}
	logMemory(t, w, "after the restart")
}

const onePayment = "transfer(payer->payee, 1 USD)"

func dial(t *testing.T, w *town, name string) *client.Client {
	t.Helper()
	c, err := client.Connect(t.Context(), w.home, client.Options{Name: name})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

func mustApply(t *testing.T, c *client.Client, texts ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testcluster.Timeout)
	defer cancel()
	for _, text := range texts {
		o, err := c.SubmitEach(ctx, []string{text}, juno.Single, nil)
		if err != nil || o[0].Err != nil || o[0].Result.Status != juno.StatusOK {
			t.Fatalf("%.60s: %+v, %v", text, o, err)
		}
	}
}

// keepPaying pays ten times a second until ctx ends or a node does, and returns the latencies.
func keepPaying(
	ctx context.Context, t *testing.T, payer *client.Client, w *town,
) (latencies []time.Duration) {
	gone := func(n *instance) bool { return n.pid() == 0 }
	for ctx.Err() == nil && !slices.ContainsFunc(w.nodes, gone) {
		begin := time.Now()
		mustApply(t, payer, onePayment)
		latencies = append(latencies, time.Since(begin))
		pause(ctx, 100*time.Millisecond)
	}
	return latencies
}

// restartAll kills all nodes, which have to be alive, and starts them again.
func restartAll(t *testing.T, w *town) {
	t.Helper()
	logMemory(t, w, "at the end")
	for _, n := range w.nodes {
		if err := n.kill(); err != nil {
			t.Fatalf("%v\n%.6000s", err, n.said(0))
		}
	}
	begin := time.Now()
	w.start()
	t.Logf("four restarts, one after the other: %s", time.Since(begin).Round(time.Second))
}

var allocated = regexp.MustCompile(`VmData:\s*(\d+)`)

func logMemory(t *testing.T, w *town, when string) {
	t.Helper()
	var all []int
	for _, n := range w.nodes {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", n.pid())) // none if it has ended
		if m := allocated.FindSubmatch(status); m != nil {
			kib, _ := strconv.Atoi(string(m[1]))
			all = append(all, kib*1024/1e6)
		}
	}
	t.Logf("MB allocated by the nodes %s: %v", when, all)
}

// assault is what the one client does.
type assault struct {
	t                 *testing.T
	town              *town
	eve               *client.Client
	commands, queries atomic.Int64
}

func (a *assault) start(ctx context.Context) *sync.WaitGroup {
	var group sync.WaitGroup
	steps := []func(context.Context, *rand.Rand){a.batch, a.singles, a.allGas}
	for range 64 { // all the query slots of a key
		steps = append(steps, a.query)
	}
	for i, step := range steps {
		r := rand.New(rand.NewPCG(*seed, uint64(i)))
		group.Go(func() {
			for ctx.Err() == nil {
				step(ctx, r)
			}
		})
	}
	return &group
}

// texts returns commands of one family, after cheap ones that make the client send large batches.
func texts(r *rand.Rand) []string {
	families := worstcase.Families()
	f := families[r.IntN(len(families))]
	all := slices.Repeat([]string{"(+ 1 1)"}, 10)
	for size := 0; len(all) < 100 && size < 1<<20; size += len(all[len(all)-1]) {
		all = append(all, f.Text(r))
	}
	return all
}

func (a *assault) submit(ctx context.Context, texts []string, mode juno.Mode) {
	outcomes, err := a.eve.SubmitEach(ctx, texts, mode, nil)
	if err != nil && ctx.Err() == nil {
		a.t.Logf("worst-case commands: %v", err)
	}
	for _, o := range outcomes {
		if o.Err == nil {
			a.commands.Add(1)
		}
	}
}

func (a *assault) batch(ctx context.Context, r *rand.Rand) { a.submit(ctx, texts(r), juno.Batch) }

func (a *assault) singles(ctx context.Context, r *rand.Rand) {
	a.submit(ctx, texts(r), juno.Single)
}

// allGas sends one command with the highest gas limit.
func (a *assault) allGas(ctx context.Context, r *rand.Rand) {
	families := worstcase.Families()
	text := families[r.IntN(len(families))].Text(r)
	request, err := a.eve.Reserve(ctx, 1)
	if err != nil {
		return
	}
	dir, err := datadir.Open(a.town.home)
	if err != nil {
		a.t.Error(err)
		return
	}
	key, err := dir.ClientKey(flooder)
	if err != nil {
		a.t.Error(err)
		return
	}
	c := juno.Command{
		Request: request, Language: juno.CommandLanguage(text), Text: text, Gas: cost.ProgramMax,
	}
	c.Sign(key, dir.Genesis.ID())
	o, err := service.SenderOf(a.eve.Methods).SubmitSigned(ctx, juno.EntryCommand, c.Payload())
	if err == nil && o.Err == nil {
		a.commands.Add(1)
	}
}

// query reads the result of one query, for ten seconds at most.
func (a *assault) query(ctx context.Context, r *rand.Rand) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	how := []client.Consistency{client.Quorum, client.Ordered, client.Local}[r.IntN(3)]
	rows, err := a.eve.Query(ctx, juno.Query{Text: worstcase.Query(r)}, how)
	if err == nil {
		for _, more := rows.Next(); more; _, more = rows.Next() {
		}
		_ = rows.Close() // most queries are beyond a limit
	}
	a.queries.Add(1)
}

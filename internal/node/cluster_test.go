package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// town is a cluster of ledgers that a switch connects. Every founding node has a client.
type town struct {
	*testcluster.Cluster[Ledger]
	t      testing.TB
	lines  *cluster.Switch
	limits consensus.Limits
	drops  bool                        // logs drop what is certified
	tune   func(juno.NodeID, *Options) // may be nil
}

// newTown makes and opens a cluster of n voters.
func newTown(t testing.TB, n int, o datadir.Options) *town {
	t.Helper()
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.build(n, o)
	return w
}

func (w *town) build(n int, o datadir.Options) {
	w.t.Helper()
	o.Open, w.lines = true, cluster.NewSwitch()
	noAddress := func(_ juno.NodeID, p *datadir.Place) { p.Address = "" }
	paths := testcluster.Create(w.t, n, o, testcluster.OwnClient, noAddress)
	w.Cluster = testcluster.New(w.t, paths, testcluster.Driver[Ledger]{
		Start: w.open, Stop: (*Ledger).Close, Progress: testcluster.ProgressOf[*Ledger],
	})
	w.StartAll()
}

func (w *town) open(id juno.NodeID, path string) (*Ledger, error) {
	o := Options{
		Transport: w.lines.Connect, Limits: &w.limits,
		Warn: func(text string) { w.t.Logf("node%d warns: %s", id, text) },
	}
	if w.drops {
		o.SegmentBytes = 16 << 10
		o.Lookup = func(name string) (string, bool) { return "certified", name == "JUNO_LOG_KEPT" }
	}
	if w.tune != nil {
		w.tune(id, &o)
	}
	return Open(path, o)
}

// client returns the client whose key a node has.
func (w *town) client(id juno.NodeID) *Client {
	w.t.Helper()
	c, err := w.Nodes[id-1].Client(fmt.Sprintf("client%d", id))
	if err != nil {
		w.t.Fatal(err)
	}
	return c
}

func (w *town) context() context.Context {
	ctx, cancel := context.WithTimeout(w.t.Context(), testcluster.Timeout)
	w.t.Cleanup(cancel)
	return ctx
}

// await waits until a node's status is what is wanted.
func (w *town) await(id juno.NodeID, what string, until func(*cluster.Status) bool) {
	w.t.Helper()
	if err := w.Nodes[id-1].Watch(w.context(), until); err != nil {
		s := w.Nodes[id-1].Status()
		w.t.Fatalf("node%d: wait for %s: %v; status %+v", id, what, err, s)
	}
}

// leader waits until some node leads, and returns which.
func (w *town) leader() juno.NodeID {
	w.t.Helper()
	for id := range w.Nodes {
		if w.Nodes[id] == nil {
			continue
		}
		lead := juno.NodeID(0)
		w.await(juno.NodeID(id+1), "a leader", func(s *cluster.Status) bool {
			lead = s.Leader
			return s.TermKnown && lead != 0 && w.Nodes[lead-1] != nil
		})
		return lead
	}
	w.t.Fatal("no node is up")
	return 0
}

// submit sends commands through a node and wants all of them executed.
func (w *town) submit(id juno.NodeID, n int, mode juno.Mode) {
	w.t.Helper()
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprintf("transfer(a%d->b%d, 1%%1)", id, id)
	}
	outcomes, err := w.client(id).SubmitEach(w.context(), texts, mode, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			w.t.Fatalf("command %d through node%d: %+v", i, id, o)
		}
	}
}

// submitUntil submits commands until every node that is up has done what it does in its own time.
func (w *town) submitUntil(what string, done func(*Ledger) bool) {
	w.t.Helper()
	for id, l := range w.Running() {
		testcluster.Await(w.t, fmt.Sprintf("%s to be %s", id, what), func() bool {
			if done(l) {
				return true
			}
			w.submit(2, 50, juno.Single)
			return false
		})
	}
}

// dropped waits until no node that is up holds an entry any more, nor one before it.
func (w *town) dropped(index juno.Index) {
	w.t.Helper()
	w.submitUntil(fmt.Sprintf("without entry %d", index), func(l *Ledger) bool {
		return l.log.First() > index
	})
}

func TestClusterOfFour(t *testing.T) { testcluster.Run(t, testClusterOfFour) }

func testClusterOfFour(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	var wg sync.WaitGroup
	for i := range w.Nodes {
		wg.Go(func() {
			w.submit(juno.NodeID(i+1), 100, juno.Single)
			w.submit(juno.NodeID(i+1), 100, juno.Batch)
		})
	}
	wg.Wait()
	w.Settle()
}

func TestLeaderStopsAndComesBack(t *testing.T) { testcluster.Run(t, testLeaderStopsAndComesBack) }

func testLeaderStopsAndComesBack(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(1, 10, juno.Single)
	lead := w.leader()
	w.Stop(lead)
	other := lead%4 + 1
	began := time.Now()
	w.submit(other, 10, juno.Single)
	t.Logf("first commits %v after node%d had ended", time.Since(began), lead)
	w.Start(lead)
	w.submit(lead, 10, juno.Single)
	w.Settle()
}

// What no leader takes must not cost a leader its office: followers used to wait for it for ever.
func TestHopelessProposals(t *testing.T) { testcluster.Run(t, testHopelessProposals) }

func testHopelessProposals(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(1, 10, juno.Single)
	id := w.leader()%4 + 1
	term := w.Nodes[id-1].Status().Term
	w.proposeHopeless(id, 1<<20)
	<-time.After(time.Minute)
	w.submit(id, 10, juno.Single)
	w.Settle()
	if w.Nodes[id-1].Status().Term != term {
		t.Error("a leader was deposed for what nobody can do")
	}
}

// proposeHopeless hands a follower what no leader proposes, and wants it refused.
func (w *town) proposeHopeless(id juno.NodeID, request juno.RequestID) {
	w.t.Helper()
	l, client := w.Nodes[id-1], w.client(id)
	if o, err := client.Register(w.context(), "eve", juno.RoleClient); err == nil {
		w.t.Errorf("a client that is no operator registered another: %+v", o)
	}
	late := juno.Command{Text: "CreateAccount late", Request: request, Expires: 5}
	late.Sign(client.key, l.cluster)
	p, err := cluster.NewProposal(juno.EntryCommand, late.Payload())
	if err != nil {
		w.t.Fatal(err)
	}
	ticket, err := l.SubmitProposal(p)
	if err == nil {
		_, err = ticket.Wait(w.context())
	}
	if !errors.Is(err, state.ErrExpired) {
		w.t.Errorf("a command that came too late: %v, want %v", err, state.ErrExpired)
	}
}

func TestPartitionHeals(t *testing.T) { testcluster.Run(t, testPartitionHeals) }

func testPartitionHeals(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(2, 10, juno.Single)
	lead := w.leader()
	w.lines.Isolate(lead)
	other := lead%4 + 1
	began := time.Now()
	w.submit(other, 10, juno.Single)
	t.Logf("first commits %v after node%d was cut off", time.Since(began), lead)
	var wg sync.WaitGroup
	wg.Go(func() { w.submit(lead, 10, juno.Single) }) // they wait for the line
	w.lines.Heal()
	wg.Wait()
	w.Settle()
}

// TestStateIsFetched lets a node sleep while the others drop the log that it would need.
func TestStateIsFetched(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testStateIsFetched)
}

func testStateIsFetched(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.limits.CacheEntriesMax = 16
	w.build(4, datadir.Options{CheckpointEvery: 100})
	w.submit(1, 10, juno.Single)
	const sleeper = 4
	w.Stop(sleeper)
	for range 10 {
		w.submit(2, 200, juno.Single)
	}
	w.dropped(100)
	w.Start(sleeper)
	w.await(sleeper, "a fetched state", func(s *cluster.Status) bool {
		return s.Applied.Index >= 2000
	})
	if first := w.Nodes[sleeper-1].log.First(); first < 100 {
		t.Errorf("the log of node%d begins at %d: nothing was fetched", sleeper, first)
	}
	// The node takes request numbers from the fetched state, and not from the one before it.
	highest, err := w.Nodes[sleeper-1].node.Highest(w.client(2).name)
	if err != nil || highest < 1000 {
		t.Errorf("after the fetch the highest request of node2's client is %d: %v", highest, err)
	}
	w.submit(sleeper, 100, juno.Single)
	w.Settle()
	w.Stop(sleeper)
	w.submit(1, 10, juno.Single)
	w.Start(sleeper)
	w.Settle()
}

// crash is a kill: what a node's directory holds at some moment is all that is left of it. The
// directory is copied as a backup of a running one is, the end of the log first.
func (w *town) crash(id juno.NodeID) {
	w.t.Helper()
	w.lines.Isolate(id) // what it says after the copy, nobody hears
	l, ended := w.Nodes[id-1], make(chan error, 1)
	path := filepath.Join(w.t.TempDir(), "crashed")
	files := []string{genesisName, nodeFileName, settingsName, logName + "/DURABLE"}
	for _, pattern := range []string{keysName + "/*", logName + "/*.wal"} {
		found, err := filepath.Glob(filepath.Join(l.dir.Path, pattern))
		if err != nil {
			w.t.Fatal(err)
		}
		for _, f := range found {
			name, err := filepath.Rel(l.dir.Path, f)
			if err != nil {
				w.t.Fatal(err)
			}
			files = append(files, name)
		}
	}
	for _, dir := range []string{keysName, logName} {
		if err := os.MkdirAll(filepath.Join(path, dir), 0o700); err != nil {
			w.t.Fatal(err)
		}
	}
	for _, name := range files {
		err := copySparse(filepath.Join(l.dir.Path, name), filepath.Join(path, name))
		if err != nil {
			w.t.Fatal(err)
		}
	}
	w.Nodes[id-1] = nil
	w.Paths[id-1] = path
	go func() { ended <- l.Close() }()
	w.t.Cleanup(func() {
		if err := <-ended; err != nil {
			w.t.Errorf("close what was killed: %v", err)
		}
	})
}

// TestLeadersAreKilled kills one leader after the other under load, and counts what was
// acknowledged.
func TestLeadersAreKilled(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testLeadersAreKilled)
}

func testLeadersAreKilled(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	const rounds, each = 3, 30
	for round := range rounds {
		lead := w.leader()
		through := lead%4 + 1 // and the one after the next: neither is the leader
		done := make(chan struct{})
		go func() {
			defer close(done)
			w.submit(through, each, juno.Single)
		}()
		began := time.Now()
		w.crash(lead)
		w.submit((through+1)%4+1, 1, juno.Single)
		t.Logf("round %d: first commit %v after node%d was killed", round, time.Since(began), lead)
		<-done
		w.Start(lead) // takes the place of the one that was killed
		w.lines.Heal()
		w.Settle()
	}
	balance := 0
	for id := juno.NodeID(1); id <= 4; id++ {
		a, err := w.Nodes[0].Balance(w.context(), fmt.Sprintf("b%d", id), "XXX",
			w.Nodes[0].Head().Index)
		if err != nil {
			t.Fatal(err)
		}
		n, _ := a.Rat().Float64()
		balance += int(n)
	}
	if want := rounds * (each + 1); balance != want {
		t.Errorf("%d transfers were executed, want %d: none lost, none twice", balance, want)
	}
}

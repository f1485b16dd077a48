package successor

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/directory/recovery"
	"juno/internal/node"
	"juno/internal/node/server"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want an error with %q", err, text)
	}
}

// goesOn starts the successor, pays once, and requires the balance on every node.
func (w *world) goesOn(balance int) {
	w.t.Helper()
	w.StartAll()
	w.pay(1)
	w.Settle()
	for id := range w.Running() {
		if got := w.balance(id); got != strconv.Itoa(balance) {
			w.t.Errorf("%s has a balance of %s, want %d", id, got, balance)
		}
	}
	w.StopAll()
	for _, path := range w.Paths[:2] {
		v, err := files.Directory(w.ctx, path, files.Options{Pinned: w.genesis().ID()})
		if w.check(err); !v.Verified() {
			w.t.Errorf("%s: %s", path, v.Summary())
		}
	}
}

// Each recovery takes another kind of source, and continues the successor before.
func TestEveryKindOfSource(t *testing.T) {
	testenv.Long(t)
	testcluster.Run(t, testEveryKindOfSource)
}

func testEveryKindOfSource(t *testing.T) {
	w := newWorld(t, 0, "")
	w.StartAll()
	w.submit(w.home, "CreateAccount cash")
	w.pay(3)
	w.Settle()
	w.StopAll()
	first := w.genesis().ID()
	w.recover(w.Paths[1])
	w.goesOn(4)

	l := must(node.OpenReader(w.Paths[2], node.Options{}))
	must(l.Export(w.ctx, w.path("export.juno"), true))
	w.check(l.Close())
	w.recover(w.path("export.juno"))
	w.goesOn(5)

	l = must(node.OpenReader(w.Paths[0], node.Options{}))
	store := must(objects.Open(w.path("vault"), vfs.OS{}))
	must(archive.Update(w.ctx, &archive.Options{Ledger: l, ID: w.genesis().ID(), To: store}))
	w.check(l.Close())
	w.recover(w.path("vault"))
	w.goesOn(6)

	_, err := files.Directory(w.ctx, w.Paths[0], files.Options{Pinned: first})
	if !errors.Is(err, verify.ErrPin) {
		t.Errorf("under the first pin: %v", err)
	}
}

func TestShortenedLog(t *testing.T) {
	testenv.Long(t)
	testcluster.Run(t, testShortenedLog)
}

func testShortenedLog(t *testing.T) {
	w := newWorld(t, 500, "log_kept = certified\n")
	w.StartAll()
	w.submit(w.home, "CreateAccount cash")
	paid := 0
	testcluster.Await(t, "the log to shrink", func() bool {
		paid += 500
		w.pay(500)
		w.Settle()
		r := must(wal.OpenReader(vfs.OS{}, filepath.Join(w.Paths[0], "log"), w.genesis().ID()))
		defer r.Close()
		return r.Start().Index > 0
	})
	w.StopAll()
	w.recover(w.Paths[0])
	w.goesOn(paid + 1)
}

// stopped returns a cluster that has paid three times, with a backup after the first.
func stopped(t *testing.T) *world {
	w := newWorld(t, 0, "")
	w.StartAll()
	w.submit(w.home, "CreateAccount cash")
	w.pay(1)
	w.Settle()
	w.StopAll()
	w.check(os.CopyFS(w.path("backup"), os.DirFS(w.Paths[0])))
	w.StartAll()
	w.pay(2)
	w.Settle()
	w.StopAll()
	return w
}

// withoutProofs copies a node's log as a crash leaves it that comes before the lazy write of any
// commit certificate.
func (w *world) withoutProofs(from, to string) {
	old := must(salvage.OpenLog(must(datadir.Open(from))))
	defer old.Close()
	high, _ := old.Newest(juno.RecordHighQC)
	w.copyLog(old, to, high)
}

// copyLog makes the directory of a node whose log has the entries of another, and one record.
func (w *world) copyLog(old *wal.Log, to string, r juno.Record) {
	g := w.genesis()
	dir := must(datadir.PrepareNode(to, g, 1))
	b := wal.Batch{Tip: old.Tip(), Records: []juno.Record{r}}
	for e, err := range old.Entries(1, old.LastIndex()+1) {
		w.check(err)
		e.Payload = slices.Clone(e.Payload)
		b.Entries = append(b.Entries, e)
	}
	log := must(wal.Open(wal.Options{FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: g.ID()}))
	w.check(errors.Join(log.AppendSync(&b), log.Close()))
}

func TestPreparedEntriesAreKept(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testPreparedEntriesAreKept)
}

func testPreparedEntriesAreKept(t *testing.T) {
	w := stopped(t)
	g := w.genesis()
	all := []*Source{w.source(g, w.path("backup"))}
	for _, survivor := range w.Paths[:all[0].Survivors] {
		w.withoutProofs(survivor, survivor+"-crashed")
		all = append(all, w.source(g, survivor+"-crashed"))
	}
	best, err := Best(w.ctx, all)
	if w.check(err); best.Certificate.Kind != juno.Prepare {
		t.Fatalf("the best source is %s, with a %s certificate", best.Source, best.Certificate.Kind)
	}
	w.recover(best.Source)
	w.goesOn(4)
}

// stoppedAfterBatch returns a stopped cluster whose first node ends with an atomic batch.
func stoppedAfterBatch(t *testing.T) (*world, *Source) {
	w := newWorld(t, 0, "")
	w.StartAll()
	c := must(client.Connect(w.ctx, w.home, client.Options{}))
	texts := []string{"CreateAccount a", "CreateAccount b", "CreateAccount c"}
	last := must(c.SubmitEach(w.ctx, texts, juno.Atomic, nil))[2].Index
	w.Settle()
	c.Close()
	for id := juno.NodeID(4); id > 0; id-- { // the leader last, or another one would add an entry
		w.Stop(id)
	}
	s := w.source(w.genesis(), w.Paths[0])
	if got := s.Certificate.Pos.Index; got != last {
		t.Fatalf("the log ends with entry %d, and the batch with %d", got, last)
	}
	return w, s
}

func TestAHeadInsideABatchIsRefused(t *testing.T) {
	testcluster.Run(t, testAHeadInsideABatchIsRefused)
}

func testAHeadInsideABatchIsRefused(t *testing.T) {
	w, s := stoppedAfterBatch(t)
	must(Best(w.ctx, []*Source{s}))

	// The votes for the last entry, with its header, certify the one before.
	log := must(salvage.OpenLog(must(datadir.Open(w.Paths[0]))))
	defer log.Close()
	inside := *s.Certificate
	inside.Pos = must(log.Pos(inside.Pos.Index - 1))
	inside.Detached, inside.Headers = false, nil
	chain := must(wal.OpenReader(vfs.OS{}, w.Paths[0]+"/log", w.genesis().ID()))
	defer chain.Close()
	w.copyLog(log, w.path("forged"), must(inside.Detach(chain)).Record())
	_, err := Best(w.ctx, []*Source{w.source(w.genesis(), w.path("forged"))})
	wantError(t, err, "inside the batch")
}

func TestCosignerRefuses(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testCosignerRefuses)
}

func testCosignerRefuses(t *testing.T) {
	w := stopped(t)
	g, nodes := w.genesis(), w.requests(4)
	stale, current := w.source(g, w.path("backup")), w.source(g, w.Paths[1])
	read := func(p *Plan, own *Source, nodes []*juno.KeyRequest) error {
		w.check(p.Write(w.path("plan")))
		_, err := ReadPlan(g, w.path("plan"), own, nodes, now())
		return err
	}
	plan := must(NewPlan(g, current.Head, nodes, now()))
	w.approve(plan, "ann")
	for _, own := range []*Source{nil, stale, current} {
		w.check(read(plan, own, []*juno.KeyRequest{nodes[3], nodes[1], nodes[0], nodes[2]}))
	}
	wantError(t, read(plan, current, nodes[:3]), "not the recovery that was asked for")
	wantError(t, read(plan, current, append(nodes[:3:3], w.requests(1)...)),
		"node4 gets another key")
	wantError(t, read(must(NewPlan(g, stale.Head, nodes, now())), current, nodes),
		"has a higher certified position")
	wantError(t, read(must(NewPlan(g, current.Head, nodes, now()+3600_000)), nil, nodes),
		"in the future")

	sly := must(NewPlan(g, current.Head, nodes, now()))
	sly.Recovery().Change.Next.AdminThreshold = 1
	wantError(t, read(sly, nil, nodes), "2 of 3 administrators becomes 1 of 3")
	sly = must(NewPlan(g, current.Head, nodes, now()))
	sly.Recovery().Change.Head.Index++
	wantError(t, read(sly, nil, nodes), "not the recovery that was asked for")

	_, err := Adopt(must(datadir.Open(w.home)), plan.Genesis, nil)
	if !errors.Is(err, juno.ErrNotApproved) || w.genesis().ID() != g.ID() {
		t.Errorf("adopting with one approval of two: %v", err)
	}
	plan.Recovery().Approvals[0].Signature[0] ^= 1
	_, err = plan.Approve([]juno.PrivateKey{must(must(datadir.Open(w.home)).AdminKey("ben"))})
	wantError(t, err, "an earlier approval is invalid")

	_, err = NewPlan(g, current.Head, append(nodes[:3:3], nodes[0]), now())
	wantError(t, err, "duplicate key")
	old := must(must(datadir.Open(w.Paths[0])).NodeKey())
	reused := &juno.KeyRequest{
		Name: "old", Role: juno.RoleNode, Public: old.Public(), Address: testcluster.Address(t, 1),
	}
	reused.Sign(old)
	_, err = NewPlan(g, current.Head, append(nodes[:3:3], reused), now())
	wantError(t, err, "generate a new key")
}

func TestBadSources(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testBadSources)
}

func testBadSources(t *testing.T) {
	w := stopped(t)
	g := w.genesis()
	must(datadir.Create(w.path("other"), datadir.Options{}))
	w.check(os.WriteFile(w.path("text"), []byte("no export\n"), 0o600))
	for path, want := range map[string]string{
		w.home: "it has no log", w.path("other"): "another ledger", w.path("text"): "is no ledger",
		w.path("absent"): "no such file", w.root: "is no ledger directory",
	} {
		_, err := OpenSource(w.ctx, g, path, func(string) {})
		wantError(t, err, want)
	}

	stale, current := w.source(g, w.path("backup")), w.source(g, w.Paths[1])
	stale.Committed.Hash[0] ^= 1
	if _, err := Best(w.ctx, []*Source{stale, current}); !errors.Is(err, recovery.ErrFork) {
		t.Errorf("sources with different entries: %v", err)
	}

	w.recover(w.Paths[1])
	wantError(t, Seed(w.ctx, must(datadir.Open(w.Paths[0])), current, false),
		"only a node with an empty log")
	wantError(t, Seed(w.ctx, must(datadir.Open(w.Paths[1])), stale, false),
		"start the node without a source")
}

// All nodes are lost, the ledger continues from a backup, and then the nodes return.
func TestOldNodesReturn(t *testing.T) {
	testenv.Long(t)
	testcluster.Run(t, testOldNodesReturn)
}

func testOldNodesReturn(t *testing.T) {
	w := stopped(t)
	old, oldHome, g := w.Cluster, w.path("old-home"), w.genesis()
	w.check(os.CopyFS(oldHome, os.DirFS(w.home)))
	p := w.recover(w.path("backup"))
	// A source with more than the head seeds a node too.
	w.check(Seed(w.ctx, must(datadir.Open(w.Paths[1])), w.source(g, old.Paths[0]), false))

	old.StartAll()
	second := w.submit(oldHome, "AdjustAccount cash 1%1")
	old.Settle()
	w.StartAll()
	w.pay(1)
	w.Settle()
	if got := w.balance(4); got != "2" {
		t.Errorf("the successor has a balance of %s, want 2", got)
	}
	for _, member := range w.Nodes {
		testcluster.Await(t, "an alarm for each old node", func() bool {
			alarms := must(member.Report(w.ctx)).Alarms
			return len(slices.DeleteFunc(alarms, func(a juno.AlarmReport) bool {
				return !strings.Contains(a.Text, "of the superseded ledger")
			})) == len(old.Paths)
		})
	}

	nodes, err := Fence(w.ctx, must(datadir.Open(w.home)), []string{"ben"}, client.Options{})
	if w.check(err); len(nodes) != len(old.Paths) || !Fenced(&nodes[0]) {
		t.Fatalf("after the fence: %+v", nodes)
	}
	w.StopAll()
	old.StopAll()
	old.StartAll()
	c := must(client.Connect(w.ctx, oldHome, client.Options{}))
	o, err := c.SubmitEach(w.ctx, []string{"AdjustAccount cash 1%1"}, juno.Single, nil)
	if w.check(err); !errors.Is(o[0].Err, juno.ErrHalted) {
		t.Errorf("a command to the fenced ledger: %+v", o[0])
	}
	c.Close()
	_, err = Adopt(must(datadir.Open(old.Paths[0])), p.Genesis, nil)
	wantError(t, err, "stop it first")
	old.StopAll()

	loss, err := w.source(g, old.Paths[0]).Lost(w.ctx, p.Recovery())
	if w.check(err); loss.From <= p.Head.Pos.Index || loss.To != second ||
		loss.Time < p.Recovery().Time {
		t.Errorf("lost %+v, want entries after %d up to %d", loss, p.Head.Pos.Index, second)
	}
	if loss := must(w.source(g, w.path("backup")).Lost(w.ctx, p.Recovery())); loss.From != 0 {
		t.Errorf("the source of the recovery has lost %+v", loss)
	}
	for range 2 {
		if !must(Adopt(must(datadir.Open(old.Paths[0])), p.Genesis, nil)) {
			t.Error("a node's directory was not retired")
		}
	}
	_, err = server.Open(old.Paths[0], server.Options{})
	if !errors.Is(err, node.ErrReadOnly) {
		t.Errorf("starting a retired node: %v", err)
	}
}

package node

import (
	"fmt"
	"path/filepath"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/snapshot"
	"juno/verify/files"
)

// admins returns the keys of all administrators, which are kept with the first node.
func (w *town) admins() []juno.PrivateKey {
	w.t.Helper()
	dir, err := datadir.Open(w.Paths[0])
	if err != nil {
		w.t.Fatal(err)
	}
	names, err := dir.AdminNames()
	if err != nil || len(names) == 0 {
		w.t.Fatalf("administrators: %v, %v", names, err)
	}
	var all []juno.PrivateKey
	for _, name := range names {
		key, err := dir.AdminKey(name)
		if err != nil {
			w.t.Fatal(err)
		}
		all = append(all, key)
	}
	return all
}

// change carries a change of the membership through, with the proofs that possess adds.
func (w *town) change(
	through juno.NodeID, draft func(*juno.EpochConfig) error,
	possess func(*juno.ConfigChange) error,
) {
	w.t.Helper()
	w.changeAs(w.admins(), through, draft, possess)
}

// changeAs is change with the keys of the administrators.
func (w *town) changeAs(
	admins []juno.PrivateKey, through juno.NodeID, draft func(*juno.EpochConfig) error,
	possess func(*juno.ConfigChange) error,
) {
	w.t.Helper()
	l := w.Nodes[through-1]
	c, err := l.Draft(draft)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, key := range admins {
		c.Approve(key, l.cluster)
	}
	if possess != nil {
		if err := possess(c); err != nil {
			w.t.Fatal(err)
		}
	}
	o, err := l.Propose(w.context(), juno.EntryConfig, c.Payload())
	if err != nil || o.Result.Status != juno.StatusOK {
		w.t.Fatalf("change the membership: %+v, %v", o, err)
	}
	for i, l := range w.Nodes {
		if _, _, member := c.Next.Member(juno.NodeID(i + 1)); l != nil && member {
			w.await(juno.NodeID(i+1), "the epoch", func(s *cluster.Status) bool {
				return s.Config.Epoch >= c.Next.Epoch
			})
		}
	}
}

// add makes the directory of another node, and opens it.
func (w *town) add() (juno.NodeID, *datadir.Directory) {
	w.t.Helper()
	id := juno.NodeID(len(w.Paths) + 1)
	path := filepath.Join(w.t.TempDir(), fmt.Sprint(id))
	dir, err := datadir.PrepareNode(path, w.Nodes[0].dir.Genesis, id)
	if err != nil {
		w.t.Fatal(err)
	}
	w.Add(path)
	return id, dir
}

// votes reports whether a node votes, whoever leads.
func votes(s *cluster.Status) bool {
	return !s.Observing && s.Role != consensus.Observer && s.Role != consensus.Quarantined
}

func TestMembersComeAndGo(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testMembersComeAndGo)
}

func testMembersComeAndGo(t *testing.T) {
	w := newTown(t, 4, datadir.Options{Admins: []string{"ann", "bob", "cid"}})
	w.submit(1, 50, juno.Single)
	id, dir := w.add()
	w.Start(id)
	public, err := dir.NodePublic()
	if err != nil {
		t.Fatal(err)
	}
	w.change(2, juno.AddObserver(juno.Member{ID: id, Public: public}), dir.Possess)
	w.await(id, "its role", func(s *cluster.Status) bool { return s.Role == consensus.Observer })
	w.Settle()
	w.change(3, juno.Promote(id), nil)
	w.await(id, "its vote", votes)
	w.submit(2, 50, juno.Single)
	w.Settle()
	// Five voters decide without one of the old ones, which goes for good.
	w.Stop(1)
	w.change(2, juno.RemoveMember(1), nil)
	w.submit(4, 50, juno.Batch)
	w.Settle()
	w.StopAll()
	for other := juno.NodeID(2); other <= id; other++ {
		w.Start(other)
	}
	w.submit(2, 50, juno.Single)
	w.Settle()
}

func TestNodeKeyIsRotated(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testNodeKeyIsRotated)
}

func testNodeKeyIsRotated(t *testing.T) {
	w := newTown(t, 4, datadir.Options{Admins: []string{"ann"}, CheckpointEvery: 40})
	w.submit(1, 20, juno.Single)
	const id = 2
	l := w.Nodes[id-1]
	public, err := l.DrawNodeKey()
	if err != nil {
		t.Fatal(err)
	}
	m, _, _ := l.Membership().Member(id)
	m.Public = public
	w.change(3, juno.ReplaceMember(m), l.Directory().PossessNext)
	w.submit(id, 200, juno.Single)
	// Without its vote under the new key there is no quorum.
	w.lines.Isolate(4)
	w.submit(id, 20, juno.Single)
	w.lines.Heal()
	w.Settle()
	w.Stop(id)
	w.Start(id)
	w.submit(id, 20, juno.Single)
	w.Settle()
	if _, err := w.Nodes[id-1].Receipt(w.context(), 10); err != nil {
		t.Errorf("receipt: %v", err)
	}
	wantKeysWithoutHistory(t, w.Nodes[0])
	for i := range w.Nodes {
		w.Stop(juno.NodeID(i + 1))
		v, err := files.Directory(w.context(), w.Paths[i], files.Options{})
		if err != nil || !v.Verified() {
			t.Errorf("verify node%d: %v, %+v", i+1, err, v)
		}
	}
}

// wantKeysWithoutHistory requires that a copy which begins with a snapshot has all keys of a node.
func wantKeysWithoutHistory(t *testing.T, l *Ledger) {
	t.Helper()
	file, path := filepath.Join(t.TempDir(), "state.juno"), filepath.Join(t.TempDir(), "copy")
	if _, err := l.Export(t.Context(), file, false); err != nil {
		t.Fatal(err)
	}
	if _, err := Import(t.Context(), file, path, ImportOptions{}); err != nil {
		t.Fatal(err)
	}
	copied, err := OpenReader(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer copied.Close()
	const keys = "SELECT * FROM keys"
	if got, want := query(t, copied, keys), query(t, l, keys); got != want {
		t.Errorf("the copy from entry %d has\n%swant\n%s", copied.FirstEntry(), got, want)
	}
}

func TestLostDiskIsReplaced(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testLostDiskIsReplaced)
}

func testLostDiskIsReplaced(t *testing.T) {
	w := newTown(t, 4, datadir.Options{Admins: []string{"ann"}})
	w.submit(1, 50, juno.Single)
	const id = 3
	w.Stop(id)
	w.replaceDisk(id)
	w.lines.Isolate(4) // now it has to vote
	w.submit(2, 20, juno.Single)
	w.lines.Heal()
	w.Settle()
}

// Where the others have dropped the log a new disk begins with the state that they have signed.
func TestLostDiskIsReplacedByState(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testLostDiskIsReplacedByState)
}

func testLostDiskIsReplacedByState(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.limits.CacheEntriesMax = 16
	w.build(4, datadir.Options{Admins: []string{"ann"}, CheckpointEvery: 100})
	w.change(1, juno.Demote(4), nil)
	w.change(1, juno.Promote(4), nil)
	const id = 3
	w.Stop(id)
	for range 10 {
		w.submit(2, 200, juno.Single)
	}
	w.dropped(100)
	w.replaceDisk(id)
	w.lines.Isolate(4)
	w.submit(2, 20, juno.Single)
	w.lines.Heal()
	w.Settle()
	if first := w.Nodes[id-1].log.First(); first < 100 {
		t.Errorf("the log of node%d begins at %d: nothing was fetched", id, first)
	}
	w.Stop(id)
	w.Start(id)
	w.Settle()
	w.Stop(id)
	// The snapshot is older than the membership that names its signer.
	for _, path := range []string{w.Paths[id-1], w.restoreDirectory(id)} {
		v, err := files.Directory(w.context(), path, anyLedger)
		if err != nil || !v.Verified() {
			t.Errorf("verify %s: %v, %+v", path, err, v)
		}
	}
}

// restoreDirectory copies a node with a shortened log as juno restore does, and returns the path.
func (w *town) restoreDirectory(id juno.NodeID) string {
	w.t.Helper()
	ctx, path := w.context(), filepath.Join(w.t.TempDir(), "copy")
	source, err := salvage.Open(ctx, w.Paths[id-1], w.Nodes[0].cluster, func(string) {})
	if err != nil {
		w.t.Fatal(err)
	}
	_, err = ImportFrom(ctx, path, ImportOptions{}, func(to snapshot.Receiver) error {
		return (&salvage.History{Source: source}).ReadOwn(ctx, to)
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return path
}

// replaceDisk gives a node that is down a new directory and another key, and waits until it votes.
func (w *town) replaceDisk(id juno.NodeID) {
	w.t.Helper()
	path := filepath.Join(w.t.TempDir(), "new")
	dir, err := datadir.PrepareNode(path, w.Nodes[0].dir.Genesis, id)
	if err != nil {
		w.t.Fatal(err)
	}
	w.Paths[id-1] = path
	w.Start(id)
	w.await(id, "its silence", func(s *cluster.Status) bool {
		return s.Observing && s.Role == consensus.Observer
	})
	m, _, _ := w.Nodes[0].Membership().Member(id)
	if m.Public, err = dir.NodePublic(); err != nil {
		w.t.Fatal(err)
	}
	// A state that it fetches already now is its own snapshot.
	if ring, err := w.Nodes[id-1].nodeKeys(); err != nil {
		w.t.Error(err)
	} else if _, known := ring.Lookup(m.Public.ID()); !known {
		w.t.Errorf("node%d would not believe a snapshot that it has signed itself", id)
	}
	w.change(2, juno.ReplaceMember(m), dir.Possess)
	w.await(id, "its vote", votes)
}

func TestHaltAndResume(t *testing.T) { testcluster.Run(t, testHaltAndResume) }

func testHaltAndResume(t *testing.T) {
	w := newTown(t, 4, datadir.Options{Admins: []string{"ann", "bob"}})
	w.submit(1, 20, juno.Single)
	halt := &juno.ModeChange{Halted: true, Nonce: 1, Reason: "test"}
	for _, key := range w.admins() {
		halt.Approve(key, w.Nodes[0].cluster)
	}
	if err := w.Nodes[1].Admin(juno.KindMode, halt.Payload()); err != nil {
		t.Fatal(err)
	}
	for i := range w.Nodes {
		w.await(juno.NodeID(i+1), "the halt", func(s *cluster.Status) bool { return s.Halted })
	}
	// It is handed to every node, and they pass it on: whichever comes second is no failure.
	if err := w.Nodes[2].Admin(juno.KindMode, halt.Payload()); err != nil {
		t.Errorf("the same halt at a node that has heard of it: %v", err)
	}
	outcomes, err := w.client(1).SubmitEach(w.context(), []string{"transfer(a->b, 1%1)"},
		juno.Single, nil)
	if err != nil || outcomes[0].Err == nil {
		t.Fatalf("a command while halted: %+v, %v", outcomes, err)
	}
	resume := &juno.ModeChange{Nonce: 2}
	for _, key := range w.admins() {
		resume.Approve(key, w.Nodes[0].cluster)
	}
	if _, err := w.Nodes[2].Propose(w.context(), juno.EntryMode, resume.Payload()); err != nil {
		t.Fatal(err)
	}
	for i := range w.Nodes {
		w.await(juno.NodeID(i+1), "the resume", func(s *cluster.Status) bool { return !s.Halted })
	}
	w.submit(1, 20, juno.Single)
	w.Settle()
	pos, high, err := w.Nodes[1].Standing(w.context())
	if err != nil || high == nil || pos.Index < 20 {
		t.Errorf("standing: %s, %v, %v, want a certificate", pos, high, err)
	}
	if proof, err := w.Nodes[1].Proof(w.context(), 10); err != nil || proof == nil ||
		proof.Pos.Index < 10 {
		t.Errorf("proof of entry 10: %v, %v", proof, err)
	}
}

func TestRevolution(t *testing.T) { testcluster.Run(t, testRevolution) }

func testRevolution(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.Revolution = true
	w.build(4, datadir.Options{Admins: []string{"ann"}})
	w.submit(1, 20, juno.Single)
	for i := range w.Nodes { // one that asks what it has signed takes no revolution yet
		w.await(juno.NodeID(i+1), "what it has signed", func(s *cluster.Status) bool {
			return !s.Recalling && s.TermKnown
		})
	}
	s := w.Nodes[0].Status()
	r := &consensus.Revolution{Term: s.Term, Leader: s.Leader}
	key := w.admins()[0]
	e := juno.Seal(key, w.Nodes[0].cluster, juno.KindRevolution, r.Body())
	r.Approvals = []juno.Approval{{Key: e.Key, Signature: e.Signature}}
	// It is handed to every node, as clients do. They pass it on, and refuse it once they have
	// obeyed.
	taken := 0
	for _, n := range w.Nodes {
		if err := n.Admin(juno.KindRevolution, consensus.Encode(r)); err == nil {
			taken++
		} else {
			t.Log(err)
		}
	}
	if taken == 0 {
		t.Fatal("no node took the revolution")
	}
	w.await(1, "another leader", func(s *cluster.Status) bool {
		return s.TermKnown && s.Leader != r.Leader
	})
	w.submit(1, 20, juno.Single)
	w.Settle()
}

package server_test

import (
	"context"
	"fmt"
	"testing"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

// town is a cluster in which every node has a client.
type town struct {
	*servers.Cluster
	t *testing.T
}

// pay submits payments at a node, and wants all of them executed.
func (w *town) pay(ctx context.Context, id juno.NodeID, n int, mode juno.Mode) {
	w.t.Helper()
	client, err := w.Nodes[id-1].Ledger.Client(fmt.Sprintf("client%d", id))
	if err != nil {
		w.t.Fatal(err)
	}
	texts := make([]string, n)
	for i := range texts {
		texts[i] = "transfer(000->001, 1%1)"
	}
	outcomes, err := client.SubmitEach(ctx, texts, mode, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			w.t.Fatalf("%s, payment %d: %v, %v", id, i, o.Err, o.Result)
		}
	}
}

// rotate brings another key of a node into force.
func (w *town) rotate(ctx context.Context, id juno.NodeID) {
	w.t.Helper()
	l := w.Nodes[id-1].Ledger
	m, _, _ := l.Membership().Member(id)
	var err error
	if m.Public, err = l.DrawNodeKey(); err != nil {
		w.t.Fatal(err)
	}
	change, err := l.Draft(juno.ReplaceMember(m))
	if err != nil {
		w.t.Fatal(err)
	}
	if err := l.Directory().PossessNext(change); err != nil {
		w.t.Fatal(err)
	}
	admin, err := datadir.Open(w.Paths[0])
	if err != nil {
		w.t.Fatal(err)
	}
	key, err := admin.AdminKey("ann")
	if err != nil {
		w.t.Fatal(err)
	}
	change.Approve(key, admin.Genesis.ID())
	if _, err := l.Propose(ctx, juno.EntryConfig, change.Payload()); err != nil {
		w.t.Fatal(err)
	}
	for i, s := range w.Nodes {
		if err := s.Ledger.Watch(ctx, func(s *cluster.Status) bool {
			return s.Config.Epoch == change.Next.Epoch
		}); err != nil {
			w.t.Fatalf("%s does not enter epoch %d: %v", juno.NodeID(i+1), change.Next.Epoch, err)
		}
	}
}

// TestServers rotates a key between payments.
func TestServers(t *testing.T) {
	testenv.Slow(t)
	t.Run("sockets", testServers)
	testcluster.Subtest(t, "memory", testServers)
}

func testServers(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testcluster.Timeout)
	defer cancel()
	o := datadir.Options{Open: true, Admins: []string{"ann"}}
	w := &town{servers.New(t, testcluster.Create(t, 4, o, testcluster.OwnClient)), t}
	w.StartAll()
	for i := range w.Nodes {
		w.pay(ctx, juno.NodeID(i+1), 50, juno.Single)
	}
	const id = 3
	w.rotate(ctx, id)
	w.Stop(4) // now the new key has to be heard
	w.pay(ctx, id, 50, juno.Batch)
	w.Start(4)
	w.Settle()
}

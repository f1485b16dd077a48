package successor

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/enrol"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// world is a cluster of four real nodes, and its successors.
type world struct {
	*servers.Cluster // of the newest ledger
	t                *testing.T
	ctx              context.Context
	root             string
	home             string // the clients' directory
	keys             byte
}

var smallSegments = servers.Segments(4096)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newWorld(t *testing.T, checkpointEvery uint64, settings string) *world {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	w := &world{t: t, ctx: ctx, root: t.TempDir()}
	w.home = w.path("home")
	w.Cluster = servers.New(t, testcluster.Create(t, 4, datadir.Options{
		Home: w.home, Clients: []string{"bank"}, Admins: []string{"ann", "ben", "cem"},
		AdminThreshold: 2, CheckpointEvery: checkpointEvery,
	}), smallSegments)
	w.Configure(settings)
	return w
}

func (w *world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) path(name string) string { return filepath.Join(w.root, name) }

func (w *world) genesis() *juno.Genesis { return must(datadir.Open(w.home)).Genesis }

// submit sends commands from a clients' directory, and returns the last index.
func (w *world) submit(home string, texts ...string) (last juno.Index) {
	w.t.Helper()
	c, err := client.Connect(w.ctx, home, client.Options{})
	w.check(err)
	defer c.Close()
	all, err := c.SubmitEach(w.ctx, texts, juno.Single, nil)
	w.check(err)
	for _, o := range all {
		if o.Result.Status != juno.StatusOK {
			w.t.Fatalf("entry %d: %+v", o.Index, o.Result)
		}
		last = max(last, o.Index)
	}
	return last
}

// pay issues 1 to the account cash, n times.
func (w *world) pay(n int) (last juno.Index) {
	w.t.Helper()
	texts := make([]string, n)
	for i := range texts {
		texts[i] = "AdjustAccount cash 1%1"
	}
	return w.submit(w.home, texts...)
}

// balance returns that of the account cash on a running node.
func (w *world) balance(id juno.NodeID) string {
	w.t.Helper()
	rows, err := w.Nodes[id-1].Ledger.Query(w.ctx,
		juno.Query{Text: "SELECT CAST(balance AS text) FROM accounts WHERE name = 'cash'"})
	w.check(err)
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		w.t.Fatal("no account cash", rows.Err())
	}
	return row[0].Text
}

func (w *world) source(g *juno.Genesis, path string) *Source {
	w.t.Helper()
	s, err := OpenSource(w.ctx, g, path, func(text string) { w.t.Log(text) })
	w.check(err)
	return s
}

// requests generates keys of new nodes, in files that have the names of their requests.
func (w *world) requests(n int) (all []*juno.KeyRequest) {
	for range n {
		w.keys++
		key := juno.NewPrivateKey([juno.SeedBytes]byte{w.keys})
		r := &juno.KeyRequest{
			Name: fmt.Sprintf("key%02d", w.keys), Role: juno.RoleNode, Public: key.Public(),
			Address: testcluster.Address(w.t, 1),
		}
		r.Sign(key)
		w.check(keyfile.Write(vfs.OS{}, w.path(r.Name), key))
		w.check(os.WriteFile(w.path(r.Name)+enrol.RequestSuffix, enrol.FormatRequest(r), 0o600))
		all = append(all, r)
	}
	return all
}

func (w *world) approve(p *Plan, admins ...string) {
	w.t.Helper()
	for _, name := range admins {
		_, err := p.Approve([]juno.PrivateKey{must(must(datadir.Open(w.home)).AdminKey(name))})
		w.check(err)
	}
}

func now() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }

// recover continues the ledger from a source with four new nodes, and seeds the first.
func (w *world) recover(from string) *Plan {
	w.t.Helper()
	s := w.source(w.genesis(), from)
	p, err := NewPlan(w.genesis(), s.Head, w.requests(4), now())
	w.check(err)
	w.approve(p, "ann", "cem")
	_, err = Adopt(must(datadir.Open(w.home)), p.Genesis, func(text string) { w.t.Error(text) })
	w.check(err)
	w.Cluster = servers.New(w.t, nil, smallSegments)
	for _, r := range p.Nodes {
		path := w.path("node-" + r.Name)
		_, err := (&enrol.Ledger{Genesis: p.Genesis}).Join(path, []string{w.path(r.Name)}, false)
		w.check(err)
		w.Add(path)
	}
	// These clusters have no archive, so a shortened log is recovered without its early entries.
	w.check(Seed(w.ctx, must(datadir.Open(w.Paths[0])), s, s.Start > 0))
	return p
}

package successor

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/keys/enrol"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/ports"
	"juno/server"
	"juno/vfs"
)

// world is a cluster of four real nodes, and its successors.
type world struct {
	t       *testing.T
	ctx     context.Context
	root    string
	home    string   // the clients' directory
	nodes   []string // of the newest ledger
	running map[string]*server.Server
	port    int
	keys    byte
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newWorld(t *testing.T, checkpointEvery uint64, settings string) *world {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	w := &world{t: t, ctx: ctx, root: t.TempDir(), running: map[string]*server.Server{}}
	_, port, _ := net.SplitHostPort(must(ports.Free(16)))
	w.port, w.home = must(strconv.Atoi(port)), w.path("home")
	var places []datadir.Place
	for n := range 4 {
		w.nodes = append(w.nodes, w.path(fmt.Sprint("old", n+1)))
		places = append(places, datadir.Place{Path: w.nodes[n], Address: w.address()})
	}
	must(datadir.CreateCluster(places, datadir.Options{
		Home: w.home, Clients: []string{"bank"}, Admins: []string{"ann", "ben", "cem"},
		AdminThreshold: 2, CheckpointEvery: checkpointEvery,
	}))
	for _, path := range w.nodes {
		w.check(os.WriteFile(filepath.Join(path, "juno.conf"), []byte(settings), 0o600))
	}
	t.Cleanup(w.stop)
	return w
}

func (w *world) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) path(name string) string { return filepath.Join(w.root, name) }

func (w *world) address() string {
	w.port++
	return "127.0.0.1:" + strconv.Itoa(w.port-1)
}

func (w *world) genesis() *juno.Genesis { return must(datadir.Open(w.home)).Genesis }

func (w *world) start(paths ...string) {
	w.t.Helper()
	for _, path := range paths {
		log := slog.New(slog.NewTextHandler(w.t.Output(), nil)).With("in", filepath.Base(path))
		s, err := server.Open(path, server.Options{SegmentBytes: 4096, Log: log})
		w.check(err)
		w.running[path] = s
	}
}

func (w *world) stop() {
	for path, s := range w.running {
		if err := s.Close(); err != nil {
			w.t.Error(err)
		}
		delete(w.running, path)
	}
}

// submit sends commands from a clients' directory, and returns the last index.
func (w *world) submit(home string, texts ...string) (last juno.Index) {
	w.t.Helper()
	c, err := client.Connect(w.ctx, home, client.Options{})
	w.check(err)
	defer c.Close()
	all, err := c.Submit(w.ctx, texts, juno.Single, nil)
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

// await waits until running nodes have executed an entry.
func (w *world) await(index juno.Index, paths ...string) {
	w.t.Helper()
	w.until(func() bool {
		for _, path := range paths {
			if w.running[path].Ledger.Head().Index < index {
				return false
			}
		}
		return true
	})
}

func (w *world) until(done func() bool) {
	w.t.Helper()
	for tick := time.Tick(10 * time.Millisecond); !done(); {
		select {
		case <-tick:
		case <-w.ctx.Done():
			w.t.Fatal(w.ctx.Err())
		}
	}
}

// balance returns that of the account cash on a running node.
func (w *world) balance(path string) string {
	w.t.Helper()
	rows, err := w.running[path].Ledger.Query(w.ctx,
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
			Address: w.address(),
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
	w.nodes = nil
	for _, r := range p.Nodes {
		path := w.path("node-" + r.Name)
		_, err := (&enrol.Ledger{Genesis: p.Genesis}).Join(path, []string{w.path(r.Name)}, false)
		w.check(err)
		w.nodes = append(w.nodes, path)
	}
	w.check(Seed(w.ctx, must(datadir.Open(w.nodes[0])), s))
	return p
}

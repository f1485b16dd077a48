package testcluster

import (
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
)

// Driver runs one kind of node, such as *server.Server.
type Driver[N any] struct {
	Start    func(id juno.NodeID, path string) (*N, error)
	Stop     func(*N) error
	Progress func(context.Context, *N) (Progress, error)
}

// Cluster is the nodes of one ledger. They stop when the test ends. Different nodes may be started
// and stopped concurrently.
type Cluster[N any] struct {
	// Paths are the directories, node 1 first. A test may replace the path of a stopped node.
	Paths []string
	// Nodes has nil for a stopped node.
	Nodes []*N

	t      testing.TB
	driver Driver[N]
}

// Create makes the directories of a ledger.
func Create(t testing.TB, voters int, o datadir.Options, edits ...Edit) (paths []string) {
	t.Helper()
	root := t.TempDir()
	places := make([]datadir.Place, voters)
	for i := range places {
		id, p := juno.NodeID(i+1), &places[i]
		p.Path, p.Address = filepath.Join(root, id.String()), Address(t, 1)
		for _, edit := range edits {
			edit(id, p)
		}
		if n := findNetwork(t); n != nil {
			n.assign(p.Address, id)
		}
		paths = append(paths, p.Path)
	}
	if _, err := datadir.CreateCluster(places, o); err != nil {
		t.Fatal(err)
	}
	return paths
}

// Edit is an option of Create that changes the description of a node.
type Edit func(juno.NodeID, *datadir.Place)

// OwnClient gives node 1 the key of a client named client1, and so on.
func OwnClient(id juno.NodeID, p *datadir.Place) {
	p.Clients = []string{fmt.Sprintf("client%d", id)}
}

// New returns a cluster of stopped nodes.
func New[N any](t testing.TB, paths []string, d Driver[N]) *Cluster[N] {
	c := &Cluster[N]{Paths: paths, Nodes: make([]*N, len(paths)), t: t, driver: d}
	t.Cleanup(c.StopAll)
	return c
}

// Add adds a stopped node. It does not change the membership.
func (c *Cluster[N]) Add(path string) {
	c.Paths, c.Nodes = append(c.Paths, path), append(c.Nodes, nil)
}

// Configure replaces the settings file of every node.
func (c *Cluster[N]) Configure(settings string) {
	c.t.Helper()
	for _, path := range c.Paths {
		err := os.WriteFile(filepath.Join(path, "juno.conf"), []byte(settings+"\n"), 0o600)
		if err != nil {
			c.t.Fatal(err)
		}
	}
}

// Start starts a stopped node.
func (c *Cluster[N]) Start(id juno.NodeID) {
	c.t.Helper()
	n, err := c.driver.Start(id, c.Paths[id-1])
	if err != nil {
		c.t.Fatalf("start %s: %v", id, err)
	}
	c.Nodes[id-1] = n
}

// Stop shuts a node down, if it is running. It does not settle first.
func (c *Cluster[N]) Stop(id juno.NodeID) {
	c.t.Helper()
	if n := c.Nodes[id-1]; n != nil {
		c.Nodes[id-1] = nil
		if err := c.driver.Stop(n); err != nil {
			c.t.Errorf("stop %s: %v", id, err)
		}
	}
}

// StartAll starts the stopped nodes, one after the other.
func (c *Cluster[N]) StartAll() {
	c.t.Helper()
	for i, n := range c.Nodes {
		if n == nil {
			c.Start(juno.NodeID(i + 1))
		}
	}
}

// StopAll stops the running nodes, one after the other.
func (c *Cluster[N]) StopAll() {
	c.t.Helper()
	for id := range c.Running() {
		c.Stop(id)
	}
}

// Running returns the nodes that are not stopped.
func (c *Cluster[N]) Running() iter.Seq2[juno.NodeID, *N] {
	return func(yield func(juno.NodeID, *N) bool) {
		for i, n := range c.Nodes {
			if n != nil && !yield(juno.NodeID(i+1), n) {
				return
			}
		}
	}
}

// Settle calls [Settle] for the running nodes, and ends the test if that fails.
func (c *Cluster[N]) Settle() juno.Index {
	c.t.Helper()
	var running []*N
	for _, n := range c.Running() {
		running = append(running, n)
	}
	head, err := Settle(c.t.Context(), running, c.driver.Progress)
	if err != nil {
		c.t.Fatal(err)
	}
	return head
}

package compat

import (
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// cluster is a ledger whose nodes are processes on loopback. Each node may run another program:
//
//	old := lastRelease.program(t)
//	c := newCluster(t, old)
//	c.start(t, old, 1, 2, 3, 4)
//	old.shell(t, c.as("alice"), "CreateAccount alice")
//	c.start(t, current(t), 1) // upgrades node 1
type cluster struct {
	dir       string // the clients' directory, which contains those of the nodes
	addresses map[int]string
	*servers.Processes
	program program // of the next node that starts
}

// clusterIn returns up to five stopped nodes in a directory. They have no addresses yet.
func clusterIn(t *testing.T, dir string) *cluster {
	c := &cluster{dir: dir, addresses: map[int]string{}}
	c.Processes = servers.NewProcesses(t, dir, nil, func(id juno.NodeID, path string) *exec.Cmd {
		cmd := exec.Command(string(c.program), "server", path, "--listen", c.addresses[int(id)])
		cmd.Env = ports.Share(4)
		return cmd
	})
	for i := range 5 {
		c.Add(c.node(i + 1))
	}
	t.Cleanup(func() { servers.KillAll(c.Processes) })
	return c
}

// newCluster creates a ledger of nodes 1 to 4 and the clients bank (an operator), alice and bob,
// with juno init and further flags for it. It starts no node. A release may refuse a ledger that a
// later version has created, so let the oldest program of the test create it.
func newCluster(t *testing.T, creator program, flags ...string) *cluster {
	t.Helper()
	c := clusterIn(t, filepath.Join(t.TempDir(), "cluster"))
	first := netip.MustParseAddrPort(testcluster.Address(t, 4))
	creator.run(t, append([]string{
		"init", c.dir, "--nodes", "4", "--clients", "bank,alice,bob", "--listen", first.String(),
	}, flags...)...)
	for i := range 4 {
		c.addresses[i+1] = netip.AddrPortFrom(first.Addr(), first.Port()+uint16(i)).String()
	}
	return c
}

// fixtureNodes are the voters of a release's cluster at the end of its log.
var fixtureNodes = []int{1, 2, 3, 5}

// cluster returns a copy of the release's cluster, moved to free ports. It starts no node.
func (r release) cluster(t *testing.T) *cluster {
	t.Helper()
	c := clusterIn(t, r.unpack(t, "cluster"))
	c.move(t, 5, fixtureNodes...) // node 4 was removed, but the genesis has an address for it
	return c
}

// move gives nodes 1 to last free ports, and tells the clients and the voters.
func (c *cluster) move(t *testing.T, last int, voters ...int) {
	t.Helper()
	var moved []string
	for n := 1; n <= last; n++ {
		c.addresses[n] = testcluster.Address(t, 1)
		moved = append(moved, fmt.Sprintf("node%d=%s", n, c.addresses[n]))
	}
	dirs := []string{c.dir}
	for _, n := range voters {
		dirs = append(dirs, c.node(n))
	}
	for _, dir := range dirs {
		path := filepath.Join(dir, "juno.conf")
		f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
		check(t, err)
		_, err = fmt.Fprintf(f, "addresses = %s\n", strings.Join(moved, ", "))
		check(t, err)
		check(t, f.Close())
	}
}

// node returns the directory of a node.
func (c *cluster) node(n int) string { return filepath.Join(c.dir, fmt.Sprint("node", n)) }

// as returns the arguments that connect a client.
func (c *cluster) as(client string) []string { return []string{"--connect", c.dir, "--as", client} }

// start runs nodes with a program, one after the other. A node that is running is stopped first.
func (c *cluster) start(t *testing.T, p program, nodes ...int) {
	t.Helper()
	for _, n := range nodes {
		c.stop(t, n)
		c.program = p
		c.Start(juno.NodeID(n))
	}
}

// stop shuts down those of the nodes that are running.
func (c *cluster) stop(t *testing.T, nodes ...int) {
	t.Helper()
	for _, n := range nodes {
		c.Stop(juno.NodeID(n))
	}
}

// statusWarning is the exit code of juno status for what a busy machine can cause in a healthy
// cluster. It can last for an hour.
const statusWarning = 15

// statusOldRules is its exit code for a healthy cluster that needs juno upgrade.
const statusOldRules = 16

// status waits until juno status finds all nodes working, and returns its JSON.
func (c *cluster) status(t *testing.T, p program) string {
	t.Helper()
	var r result
	check(t, testcluster.Poll(t.Context(), func() error {
		r = p.try(t, "status", "--connect", c.dir, "--format", "json")
		if r.code == statusWarning || r.code == statusOldRules {
			return nil
		}
		return r.err
	}))
	return r.stdout
}

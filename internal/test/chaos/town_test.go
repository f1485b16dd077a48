//go:build linux

package chaos

import (
	"context"
	"errors"
	"net"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// binaries are the programs that nodes run.
type binaries struct{ honest, liar string }

// town is one cluster of processes, and the network between them.
type town struct {
	t     *testing.T
	home  string
	nodes []*instance
	net   *network
	liar  *instance // nil: nobody lies
	juno  string
}

// found makes the directories and the proxies of a cluster, which ends with the test.
func found(t *testing.T, home string, p plan, b binaries) *town {
	n := p.nodes
	w := &town{t: t, home: home, juno: b.honest}
	w.net = newNetwork(n, w.owner)
	t.Cleanup(func() { noError(t, w.net.close()) })
	if p.distant {
		for _, l := range w.net.lines {
			l.delay, l.bytesPerSecond = roundTrip/2, 1e6/8
		}
	}
	var addresses, names []string
	for i := range n {
		id := juno.NodeID(i + 1)
		real := testcluster.Address(t, 1)
		address, _, err := w.net.proxy(id, real)
		noError(t, err)
		path := filepath.Join(home, "node"+strconv.Itoa(i+1))
		node := &instance{
			t: t, id: id, path: path, listen: real, journal: path + ".log", binary: b.honest,
		}
		switch id {
		case p.liar:
			node.binary, w.liar = b.liar, node
		case p.ill:
			node.binary, node.flags = b.liar, []string{"--honest"}
		}
		w.nodes = append(w.nodes, node)
		addresses = append(addresses, address)
	}
	for i := range clients {
		names = append(names, clientName(i))
	}
	names = append(names, flooder, writer)
	// An older program makes a ledger that it knows itself.
	words := []string{
		"init", home, "--nodes", strconv.Itoa(n), "--admins", "admin",
		"--checkpoint-every", "500", "--clients", strings.Join(names, ","), "--listen",
		strings.Join(addresses, ","),
	}
	if !p.owned {
		words = append(words, "--open")
	}
	// The load deploys a module again, which client protection refuses.
	words = append(words, "--protect-clients=false")
	if *over != "" { // which older programs do not know
		words = append(words, "--transport", *over)
	}
	said, err := exec.Command(b.honest, words...).CombinedOutput()
	if err != nil {
		t.Fatalf("juno init: %v: %s", err, said)
	}
	return w
}

// owner implements network.owner.
func (w *town) owner(from, proxy *net.TCPAddr) juno.NodeID {
	inode := inodeOf(from, proxy)
	for _, n := range w.nodes {
		if pid := n.pid(); pid != 0 && inode != "" && holds(pid, inode) {
			return n.id
		}
	}
	return 0
}

func (w *town) start() {
	for _, n := range w.nodes {
		noError(w.t, n.start())
	}
}

// honest returns the nodes that are to be well in the end.
func (w *town) honest() []*instance {
	var all []*instance
	for _, n := range w.nodes {
		if n != w.liar && !n.lost {
			all = append(all, n)
		}
	}
	return all
}

// settle settles the honest nodes, and returns how much evidence they have, and their last entry.
func (w *town) settle(ctx context.Context, c *client.Client) (int64, juno.Index, error) {
	var statuses []client.NodeStatus
	honest, evidence := w.honest(), int64(0)
	progress := func(ctx context.Context, n *instance) (testcluster.Progress, error) {
		if n == honest[0] { // one request asks all nodes
			within, cancel := context.WithTimeout(ctx, 5*time.Second)
			defer cancel()
			statuses = c.Status(within)
		}
		for _, s := range statuses {
			if s.Node.ID == n.id {
				evidence = max(evidence, int64(s.Report.Evidence))
			}
		}
		p, err := servers.Reported(statuses, n.id)
		// A node must write its last certificate when it stops, so that is not awaited.
		p.Certified = p.Executed.Index
		return p, err
	}
	head, err := testcluster.Settle(ctx, honest, progress)
	return evidence, head, err
}

// stop ends all processes; the honest ones have to end well.
func (w *town) stop() error {
	var all error
	for _, n := range w.nodes {
		if n.pid() != 0 {
			all = errors.Join(all, n.signal(syscall.SIGTERM))
		}
	}
	for _, n := range w.nodes {
		if n.pid() == 0 {
			continue
		}
		if err := n.wait(); n != w.liar && !n.lost {
			all = errors.Join(all, err)
		}
	}
	return all
}

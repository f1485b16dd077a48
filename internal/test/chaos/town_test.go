//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"juno"
	"juno/client"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// binaries are the programs that nodes run.
type binaries struct{ honest, liar string }

// town is one cluster of processes, and the network between them.
type town struct {
	home  string
	nodes []*node
	net   *network
	liar  *node // nil: nobody lies
	copy  *node // runs with the key of another, nil: nobody does
	juno  string
}

// found makes the directories and the proxies of a cluster.
func found(home string, p plan, b binaries) (*town, error) {
	n := p.nodes
	w := &town{home: home, juno: b.honest}
	w.net = newNetwork(n, w.owner)
	if p.distant {
		for _, l := range w.net.lines {
			l.delay, l.bytesPerSecond = roundTrip/2, 1e6/8
		}
	}
	var addresses, names []string
	for i := range n {
		id := juno.NodeID(i + 1)
		real, err := ports.Free(1)
		if err != nil {
			return w, err
		}
		address, _, err := w.net.proxy(id, real)
		if err != nil {
			return w, err
		}
		path := filepath.Join(home, "node"+strconv.Itoa(i+1))
		node := &node{
			id: id, path: path, listen: real, journal: path + ".log", binary: b.honest,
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
	if *over != "" { // which older programs do not know
		words = append(words, "--transport", *over)
	}
	said, err := exec.Command(b.honest, words...).CombinedOutput()
	if err != nil {
		return w, fmt.Errorf("juno init: %w: %s", err, said)
	}
	return w, nil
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

func (w *town) start() error {
	for _, n := range w.nodes {
		if err := n.start(); err != nil {
			return err
		}
	}
	return nil
}

// honest returns the nodes that are to be well in the end.
func (w *town) honest() []*node {
	var all []*node
	for _, n := range w.nodes {
		if n != w.liar && !n.lost {
			all = append(all, n)
		}
	}
	return all
}

// agree waits until all honest nodes have the same state at the same index, and returns how much
// evidence they have, and the index.
func (w *town) agree(ctx context.Context, c *client.Client) (evidence int64, at int64, err error) {
	err = testcluster.Poll(ctx, func() error {
		within, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		reports := make(map[juno.NodeID]juno.NodeReport)
		for _, s := range c.Status(within) {
			reports[s.Node.ID] = s.Report
		}
		evidence = 0
		first := reports[w.honest()[0].id]
		for _, n := range w.honest() {
			r := reports[n.id]
			evidence = max(evidence, int64(r.Evidence))
			if r.Quarantine != "" {
				return fmt.Errorf("%s is in quarantine: %s", n.id, r.Quarantine)
			}
			at = int64(r.StateAt)
			if at == 0 || r.StateAt != first.StateAt || r.State != first.State {
				return fmt.Errorf("%s has state %s at %d, %s has %s at %d", w.honest()[0].id,
					first.State, first.StateAt, n.id, r.State, at)
			}
		}
		return nil
	})
	return evidence, at, err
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

// close kills what is left.
func (w *town) close() error {
	all := w.nodes
	if w.copy != nil {
		all = append(all, w.copy)
	}
	for _, n := range all {
		n.process.Load().Kill()
	}
	return w.net.close()
}

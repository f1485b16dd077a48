//go:build linux

package chaos

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"juno"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// What operators do with directories that they should not: a voter that starts from an old one has
// forgotten what it promised, and one that runs twice promises different things. Such a node counts
// as a liar, whatever it does, and may refuse to start. But it has to be recognized.

// copiedNode is a node whose directory is there twice, or is an old one.
type copiedNode struct {
	processes []*instance
	from      []int64 // what their journals held before
	epoch     uint32
}

// restore puts an old backup in the place of a node's directory.
func (x *nemesis) restore(ctx context.Context, n *instance) {
	backup := n.path + "-backup"
	if !x.saved(n, backup) {
		return
	}
	x.restart(n)
	if !x.votes(ctx, n) {
		return // the backup is as good as what there is
	}
	if err := n.kill(); err != nil {
		x.fail(err)
		return
	}
	n.lost = true
	if err := os.Rename(n.path, n.path+"-newer"); err != nil {
		x.fail(err)
		return
	}
	if err := os.Rename(backup, n.path); err != nil {
		x.fail(err)
		return
	}
	x.done(faultRestore, n.id)
	x.expose(n)
}

// votes waits until a node that was just started has voted for entries that it did not have.
func (x *nemesis) votes(ctx context.Context, n *instance) bool {
	first := juno.Index(0)
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	return testcluster.Poll(ctx, func() error {
		within, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		for _, s := range x.ask.Status(within) {
			if s.Node.ID != n.id || s.Err != nil || s.Report.Observing || s.Report.Recalling {
				continue
			}
			if first == 0 {
				first = s.Report.Last // it may commit what it had, and vote for nothing
			}
			if s.Report.Committed > first+10 {
				return nil
			}
		}
		return fmt.Errorf("%s does not get on", n.id)
	}) == nil
}

// copy runs a node a second time, from a copy of its directory.
func (x *nemesis) copy(n *instance) {
	twin := &instance{
		t: n.t, id: n.id, path: n.path + "-copy", journal: n.path + "-copy.log", binary: n.binary,
	}
	if !x.saved(n, twin.path) {
		return
	}
	n.lost = true
	listen, err := ports.Free(1)
	if err != nil {
		x.fail(err)
		return
	}
	twin.listen = listen
	x.done(faultCopy, n.id)
	x.expose(n, twin)
}

// saved kills a node and copies its directory.
func (x *nemesis) saved(n *instance, to string) bool {
	err := n.kill()
	if err == nil {
		err = n.copyTo(to)
	}
	if err != nil {
		x.fail(err)
	}
	return err == nil
}

// expose starts the processes of a node that is to be recognized.
func (x *nemesis) expose(all ...*instance) {
	x.copied = &copiedNode{processes: all, epoch: x.ask.Members().Epoch}
	for _, n := range all {
		x.copied.from = append(x.copied.from, n.saidBytes())
		if err := n.start(); err != nil {
			x.note("%s refused", n.id)
		}
	}
}

// recognized wants a process of the node to say that it does not vote, and why, or to have refused
// to start. It is called while clients pay and nothing else is broken.
func (x *nemesis) recognized(ctx context.Context) error {
	c := x.copied
	if c == nil || x.ask.Members().Epoch != c.epoch {
		return nil // promises end with their epoch: there may have been nothing to forget
	}
	return testcluster.Poll(ctx, func() error {
		for i, n := range c.processes {
			if n.pid() == 0 || strings.Contains(n.said(c.from[i]), "event=not_voting") {
				return nil
			}
		}
		for _, n := range x.town.honest() {
			if strings.Contains(n.said(0), "event=twice") {
				return nil
			}
		}
		return fmt.Errorf("nobody notices that %s goes on from a copy", c.processes[0].id)
	})
}

// copyTo copies the directory of a killed node, without the socket that it has left.
func (n *instance) copyTo(path string) error {
	if err := os.RemoveAll(n.path + "/socket"); err != nil {
		return err
	}
	return os.CopyFS(path, os.DirFS(n.path))
}

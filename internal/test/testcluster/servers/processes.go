package servers

import (
	"context"
	"fmt"
	"os/exec"
	"testing"
	"time"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/internal/sys/launch"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
)

// reportWithin is how long one poll of Settle waits for the nodes, of which some may be stopped.
const reportWithin = 2 * time.Second

// Processes is a cluster whose nodes are child processes. It needs real time.
type Processes = testcluster.Cluster[Process]

// Process is a running node of Processes.
type Process struct {
	*launch.Process
	id     juno.NodeID
	path   string
	killed bool
}

// Command returns the command that runs a node, such as juno server PATH.
type Command func(id juno.NodeID, path string) *exec.Cmd

// NewProcesses returns the stopped nodes of some directories. home has the key of a client, with
// which Settle asks them. A node must exit with code 0 when it is stopped.
func NewProcesses(t testing.TB, home string, paths []string, command Command) *Processes {
	return testcluster.New(t, paths, testcluster.Driver[Process]{
		Start: func(id juno.NodeID, path string) (*Process, error) {
			p, err := launch.Start(command(id, path), "")
			if err != nil {
				return nil, err
			}
			if err := p.Ready(); err != nil {
				p.Kill()
				return nil, err
			}
			t.Cleanup(func() {
				if t.Failed() {
					t.Logf("%s wrote:\n%s", id, p.Tail())
				}
			})
			return &Process{Process: p, id: id, path: path}, nil
		},
		Stop: func(p *Process) error {
			if p.killed {
				return nil
			}
			return p.Stop()
		},
		Progress: func(ctx context.Context, p *Process) (testcluster.Progress, error) {
			return p.progress(ctx, home)
		},
	})
}

// Kill ends a running node as kill -9 does.
func Kill(c *Processes, id juno.NodeID) {
	p := c.Nodes[id-1]
	p.Kill()
	p.killed = true
	c.Stop(id)
}

// KillAll kills the running nodes.
func KillAll(c *Processes) {
	for id := range c.Running() {
		Kill(c, id)
	}
}

func (p *Process) progress(ctx context.Context, home string) (at testcluster.Progress, err error) {
	if !p.Running() {
		return at, p.Failure()
	}
	c, err := client.Connect(ctx, home, client.Options{})
	if err != nil {
		return at, err
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, reportWithin)
	defer cancel()
	if at, err = Reported(c.Status(ctx), p.id); err != nil || at.Executed.Index < at.Committed {
		return at, err
	}
	at.Certified, err = certified(p.path)
	return at, err
}

// Reported returns the progress of a node as a client sees it, which is without its certificate.
func Reported(all []client.NodeStatus, id juno.NodeID) (at testcluster.Progress, err error) {
	at.Node, at.Committed = id, 1 // a silent node counts as behind
	for _, s := range all {
		if r := &s.Report; s.Node.ID == id && s.Err == nil {
			if r.Quarantine != "" {
				return at, fmt.Errorf("%s is in quarantine: %s", id, r.Quarantine)
			}
			at.Committed, at.Executed.Index, at.State = r.Committed, r.StateAt, r.State
		}
	}
	return at, nil
}

// certified returns the newest entry whose certificate is in a directory.
func certified(path string) (juno.Index, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return 0, err
	}
	log, err := walport.OpenUnverified(vfs.OS{}, dir.LogPath(), dir.Genesis)
	if err != nil {
		return 0, err
	}
	defer log.Close()
	proof, _, err := walport.Newest(log, juno.RecordProof, 0)
	return max(proof.Index, log.Start().Index), err
}

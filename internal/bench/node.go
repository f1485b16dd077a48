package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
)

const (
	// clusterKeys is how many client keys, and so connections to each node, the load comes from.
	clusterKeys = 4
	// clusterTransfer is the command of the prototype's `many` and `batch`.
	clusterTransfer = "transfer(Acct1->Acct2, 1%1)"
)

// processes is a cluster of processes, and clients of it in this one.
type processes struct {
	ctx      context.Context // its end kills the processes
	program  string          // juno
	dir      string
	profiles string // the beginning of the paths of profiles; empty: none are written
	size     int
	flags    []string  // of juno server, besides the directory
	nodes    []*member // node1 first
	clients  []*client.Client
}

// member is one process.
type member struct {
	*launch.Process
	calls *callCounter // nil until it is first needed
}

// startCluster makes and starts a cluster with the accounts of the load.
func (b *bench) startCluster(
	dir string, size int, profiles string, flags ...string,
) (_ *processes, err error) {
	c := &processes{
		ctx:      b.ctx,
		dir:      dir,
		size:     size,
		profiles: profiles,
		flags:    flags,
		nodes:    make([]*member, size),
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.stop())
		}
	}()
	if c.program, err = os.Executable(); err != nil {
		return nil, err
	}
	address, err := ports.Free(size)
	if err != nil {
		return nil, err
	}
	var names []string
	for i := range clusterKeys {
		names = append(names, clientName(i))
	}
	words := []string{
		"init", dir, "--open", "--nodes", fmt.Sprint(size), "--listen", address, "--clients",
		strings.Join(names, ","),
	}
	if b.transport != "" {
		words = append(words, "--transport", string(b.transport))
	}
	out, err := exec.CommandContext(b.ctx, c.program, words...).CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("juno init: %w: %s", err, out)
	}
	for i := range size {
		if err := c.startNode(i); err != nil {
			return nil, err
		}
	}
	for _, name := range names {
		k, err := client.Connect(b.ctx, dir, client.Options{
			Name: name, Software: "juno " + b.version,
		})
		if err != nil {
			return nil, err
		}
		c.clients = append(c.clients, k)
	}
	return c, c.fund(b.ctx)
}

// startNode starts the process of one node, for the first time or again.
func (c *processes) startNode(i int) error {
	args := []string{"server", filepath.Join(c.dir, fmt.Sprintf("node%d", i+1))}
	cmd := exec.CommandContext(c.ctx, c.program, append(args, c.flags...)...)
	profile := ""
	if c.profiles != "" {
		profile = fmt.Sprintf("%snode%d.prof", c.profiles, i+1)
	}
	cmd.Env = append(ports.Share(c.size), cli.ProfileVariable+"="+profile)
	p, err := launch.Start(cmd, "")
	if err != nil {
		return err
	}
	c.nodes[i] = &member{Process: p}
	return nil
}

// fund makes the accounts of both loads. The first command may have to wait for a leader.
func (c *processes) fund(ctx context.Context) error {
	made := []string{"CreateAccount Acct1", "CreateAccount Acct2"}
	filled := []string{"AdjustAccount Acct1 1000000000%1"}
	for i := range loadAccounts {
		made = append(made, fmt.Sprintf("CreateAccount a%d", i))
		filled = append(filled, fmt.Sprintf("AdjustAccount a%d %d%%1", i, loadOpening))
	}
	// Two calls, because within one a batch that has to be sent twice is overtaken.
	for _, texts := range [][]string{made, filled} {
		outcomes, err := c.clients[0].SubmitEach(ctx, texts, juno.Batch, nil)
		if err == nil {
			err = executed(outcomes)
		}
		if err != nil {
			return fmt.Errorf("make accounts: %w", err)
		}
	}
	return nil
}

// executed returns an error for the first command that failed or was refused, or nil.
func executed(outcomes []juno.Outcome) error {
	for i, o := range outcomes {
		if o.Err == nil && o.Result.Status != juno.StatusOK {
			o.Err = fmt.Errorf("%v: %s", o.Result.Status, o.Result.Message)
		}
		if o.Err != nil {
			return fmt.Errorf("command %d of %d: %w", i+1, len(outcomes), o.Err)
		}
	}
	return nil
}

// submit sends one command with the key of a loop, and waits until it was executed.
func (c *processes) submit(ctx context.Context, loop int, text string) error {
	k := c.clients[loop%len(c.clients)]
	outcomes, err := k.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return err
	}
	return executed(outcomes)
}

// stop ends the clients and the nodes, as an operator would.
func (c *processes) stop() error {
	for _, k := range c.clients {
		k.Close()
	}
	var errs []error
	for _, n := range c.nodes {
		if n != nil {
			errs = append(errs, n.Signal(syscall.SIGTERM))
		}
	}
	for _, n := range c.nodes {
		if n == nil {
			continue
		}
		if n.calls != nil {
			n.calls.close()
		}
		errs = append(errs, n.Wait())
	}
	if c.ctx.Err() != nil {
		return nil // they were killed; that the time was over is an error already
	}
	return errors.Join(errs...)
}

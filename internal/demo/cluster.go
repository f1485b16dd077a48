package demo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"text/tabwriter"
	"time"

	"juno"
	"juno/client"
	"juno/cluster/consensus"
	"juno/internal/serve/backend"
	"juno/internal/sys/ports"
	"juno/shell"
)

const (
	clusterNodes = 4
	// checkpointEvery is small enough for the prototype's payments alone to reach a snapshot.
	checkpointEvery = 2 * commands
	// waitTimeout limits a wait for a status, a payment or a query. Only a broken cluster takes so
	// long.
	waitTimeout = time.Minute
	// lookWithin is how long nodes have to report their status, and lookEvery how often they are
	// asked.
	lookWithin = 500 * time.Millisecond
	lookEvery  = 50 * time.Millisecond
)

// clusterRun is one run on four nodes.
type clusterRun struct {
	stage
	path   string // the client's directory, which contains the nodes' directories
	nodes  []*member
	ledger *backend.Remote
	shell  shell.Ledger // a session on it
	load   *load

	// paid counts the acknowledged payments of all loads that have ended.
	paid   int
	early  juno.Index // moments for the audit
	middle juno.Index
}

// runCluster is the demo with four processes, which it kills before it returns. If ends is false,
// it opens the shell after the last step.
func runCluster(ctx context.Context, s stage, dir string, ends bool) (err error) {
	d := &clusterRun{stage: s}
	if d.path, err = placeFor(dir, "cluster"); err != nil {
		return err
	}
	defer func() {
		d.disconnect()
		for _, n := range d.nodes {
			n.Kill()
		}
		if dir == "" {
			err = errors.Join(err, os.RemoveAll(filepath.Dir(d.path)))
		}
	}()
	err = d.play(ctx, d.create, d.prototype, d.snapshot, d.crash, d.restart, d.cutOff, d.compare,
		d.pending, d.audit, d.books, d.verify, d.carry, d.tamper)
	if err != nil {
		return errors.Join(err, d.dead())
	}
	if ends {
		return nil
	}
	return d.reopen(ctx)
}

// dead returns an error that names the nodes that ended unexpectedly with a failure, which explains
// most other errors.
func (d *clusterRun) dead() error {
	var all []error
	for _, n := range d.nodes {
		if n.Process != nil && !n.Running() && !n.killed {
			all = append(all, n.Wait())
		}
	}
	return errors.Join(all...)
}

// create makes the cluster with juno init, starts its nodes, and waits for a leader.
func (d *clusterRun) create(ctx context.Context) error {
	d.say("A cluster: %d processes on this machine, any %d of them may fail or lie", clusterNodes,
		(clusterNodes-1)/3)
	listen, err := ports.Free(clusterNodes)
	if err != nil {
		return err
	}
	quiet := d.Console
	quiet.Out = io.Discard // it says what to do next, which here the demo does
	err = d.tools.Call(ctx, quiet, "init", d.path, "--nodes", strconv.Itoa(clusterNodes),
		"--listen", listen, "--clients", clientName, "--open",
		"--checkpoint-every", strconv.Itoa(checkpointEvery))
	if err != nil {
		return err
	}
	d.printf("made %s, with a directory for each node in it", d.path)
	for i := range clusterNodes {
		id := juno.NodeID(i + 1)
		d.nodes = append(d.nodes, &member{id: id, path: filepath.Join(d.path, id.String())})
	}
	started := time.Now()
	if err := d.start(ctx, d.nodes); err != nil {
		return err
	}
	leader, err := d.leader(ctx)
	if err != nil {
		return err
	}
	for i, m := range d.ledger.Members().Voters {
		d.printf("%s at %s: juno server, process %d", m.ID, m.Address, d.nodes[i].Pid())
	}
	d.printf("ledger %s: %s leads in term %s, %s after the start", d.ledger.Cluster().Short(),
		leader.Node.ID, leader.Report.Term, brief(time.Since(started)))
	return nil
}

// start starts the processes of some nodes, and connects to the cluster.
func (d *clusterRun) start(ctx context.Context, nodes []*member) (err error) {
	for _, n := range nodes {
		if err := n.start(); err != nil {
			return err
		}
	}
	d.ledger, err = backend.Connect(ctx, d.backendOptions(), d.path, clientName)
	if err != nil {
		return err
	}
	if err := d.ledger.AwaitQuorum(ctx); err != nil {
		return err
	}
	session, err := d.ledger.Session(clientName)
	if err == nil {
		d.shell = session.Shell()
	}
	return err
}

func (d *clusterRun) disconnect() {
	if d.ledger != nil {
		d.ledger.Close()
		d.ledger = nil
	}
}

// look queries the status of all nodes, which must answer within the given time.
func (d *clusterRun) look(ctx context.Context, within time.Duration) []client.NodeStatus {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	return d.ledger.Nodes(ctx)
}

// await polls the status of all nodes until it meets a condition.
func (d *clusterRun) await(
	ctx context.Context, what string, until func(all []client.NodeStatus) bool,
) error {
	ctx, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	poll := time.NewTicker(lookEvery)
	defer poll.Stop()
	// A busy node answers late, so each poll allows more time than the one before, up to a limit.
	for within := lookWithin; ; within = min(2*within, 8*lookWithin) {
		all := d.look(ctx, within)
		if until(all) {
			return nil
		}
		select {
		case <-poll.C:
		case <-ctx.Done():
			var said bytes.Buffer
			for i := range all {
				fmt.Fprintf(&said, "\n%s: %s", all[i].Node.ID, backend.NodeLine(&all[i]))
			}
			return fmt.Errorf("wait until %s: %w; the nodes say:%s", what, ctx.Err(), &said)
		}
	}
}

// leader returns the node that says it leads, in the highest term that any leads.
func (d *clusterRun) leader(ctx context.Context) (leader client.NodeStatus, err error) {
	var highest juno.Term
	err = d.await(ctx, "a node leads", func(all []client.NodeStatus) bool {
		for _, n := range all {
			r := &n.Report
			if n.Err == nil && r.Role == consensus.Leader.String() && r.Term >= highest {
				leader, highest = n, r.Term
			}
		}
		return leader.Node.ID != 0
	})
	return leader, err
}

// prototype is the demo of 2016, with the same commands.
func (d *clusterRun) prototype(ctx context.Context) error {
	d.say(
		"The prototype's demo: two accounts, 100000 dollars, one dollar moves; then %d under one\n"+
			"   signature for many, and %d signed one by one",
		commands,
		commands,
	)
	d.printf("What is answered is on the disks of a quorum; every node checks every signature.")
	err := d.show(ctx, d.shell, "CreateAccount 000", "CreateAccount 001",
		"AdjustAccount 000 100000%1", payment)
	if err != nil {
		return err
	}
	d.early = d.ledger.Head().Index
	if err = d.show(ctx, d.shell, manyOf("batch")); err != nil {
		return err
	}
	d.middle = d.ledger.Head().Index
	return d.show(ctx, d.shell, manyOf("many"))
}

// manyOf returns the shell's command that repeats the payment. word is "batch" or "many".
func manyOf(word string) string {
	return fmt.Sprintf("%s test:%d %s", word, commands, payment)
}

// compare shows that all nodes have the same state.
func (d *clusterRun) compare(ctx context.Context) error {
	d.say("The state of all nodes at the same entry")
	var all []client.NodeStatus
	err := d.await(ctx, "all nodes have executed the same entries",
		func(now []client.NodeStatus) bool {
			all = now
			for _, n := range now {
				if n.Err != nil || n.Report.StateAt != now[0].Report.StateAt {
					return false
				}
			}
			return true
		})
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(&indent{w: d.Out, text: "   "}, 0, 0, 2, ' ', 0)
	for _, n := range all {
		fmt.Fprintf(w, "%s\t%s\tentry %d\tstate %s\n", n.Node.ID, n.Report.Role,
			n.Report.StateAt, n.Report.State.Short())
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, n := range all {
		if n.Report.State != all[0].Report.State {
			return fmt.Errorf("%s and %s have different states at entry %d", n.Node.ID,
				all[0].Node.ID, n.Report.StateAt)
		}
	}
	d.printf("equal")
	d.conclude(usePayments, "%d payments during the failures: none lost, none applied twice",
		d.paid)
	d.conclude(usePayments, "all %d nodes reached the same state", len(all))
	return nil
}

// brief formats a duration for people.
func brief(took time.Duration) string {
	if took < time.Second {
		return took.Round(time.Millisecond).String()
	}
	return took.Round(10 * time.Millisecond).String()
}

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// scrubTimeout is how long the command waits for a node that does not respond, or whose damage
// stays the same after its pass.
const scrubTimeout = 30 * time.Second

// nodeScrub follows the scrub of one node.
type nodeScrub struct {
	id juno.NodeID
	// wanted is the count of scrubs that the node reports once the pass is complete.
	wanted uint64
	// repaired is the node's count of repairs before the pass.
	repaired uint64
	storage  juno.StorageReport
	// lastProgress is when the node last responded during the pass, or last reported a change in
	// its damage.
	lastProgress time.Time
	ended        bool
	err          error
}

// scrubCluster starts a scrub on every node of a cluster, waits for them all, and prints a line for
// each. It connects as the client with the given name.
func scrubCluster(ctx context.Context, c cli.Console, path, name string) error {
	k, err := connect(ctx, c, path, name)
	if err != nil {
		return err
	}
	defer k.Close()
	_ = k.AwaitWithin(ctx, backend.StatusWithin) // each node that does not answer is named below
	var nodes []*nodeScrub
	for _, status := range k.Nodes(ctx) {
		nodes = append(nodes, startNodeScrub(ctx, k, &status))
	}
	progress := startPhase(c, "scrubbing, KiB")
	for running := true; running && err == nil; err = awaitScrubPoll(ctx) {
		var done, total int64
		running = false
		for _, status := range k.Nodes(ctx) {
			for _, n := range nodes {
				if n.id == status.Node.ID {
					n.follow(&status)
					running = running || !n.ended
					done, total = done+n.doneBytes(), total+n.storage.ScrubBytes
				}
			}
		}
		progress.report(int(done>>10), int(total>>10))
	}
	progress.stop()
	if err != nil {
		return err
	}
	return printScrubs(c, nodes)
}

// startNodeScrub asks a node to begin a scrub. If that fails, the result has already ended, with
// the error.
func startNodeScrub(ctx context.Context, k *backend.Remote, s *client.NodeStatus) *nodeScrub {
	n := &nodeScrub{id: s.Node.ID, repaired: s.Report.Storage.Repaired, err: s.Err}
	if n.err == nil {
		within, cancel := context.WithTimeout(ctx, backend.StatusWithin)
		defer cancel()
		n.wanted, n.err = k.Client.StartScrub(within, n.id)
	}
	n.lastProgress, n.ended = time.Now(), n.err != nil
	return n
}

// follow records the newest status of the node. A scrub that has found damage does not end with its
// pass, because the node may still be repairing its log from its peers.
func (n *nodeScrub) follow(s *client.NodeStatus) {
	if n.ended {
		return
	}
	if now := s.Report.Storage; s.Err == nil {
		if n.storage.Scrubs < n.wanted || now.Damage != n.storage.Damage {
			n.lastProgress = time.Now()
		}
		n.storage, n.ended = now, now.Scrubs >= n.wanted && now.Damage == ""
	}
	if !n.ended && time.Since(n.lastProgress) > scrubTimeout {
		n.ended, n.err = true, s.Err
	}
}

func (n *nodeScrub) doneBytes() int64 {
	if n.storage.Scrubs >= n.wanted {
		return n.storage.ScrubBytes
	}
	return n.storage.ScrubbedBytes
}

// printScrubs prints a line for each node, and returns the exit code. Damage takes precedence over
// a node that was not scrubbed.
func printScrubs(c cli.Console, nodes []*nodeScrub) error {
	code := cli.ExitOK
	for _, n := range nodes {
		text := scrubOutcome(&n.storage, n.repaired)
		switch {
		case n.storage.Damage != "":
			code = cli.ExitVerify
		case errors.Is(n.err, context.DeadlineExceeded):
			code, text = max(code, cli.ExitFailed), "not scrubbed: no answer"
		case n.err != nil:
			code, text = max(code, cli.ExitFailed), "not scrubbed: "+juno.Clean(n.err.Error())
		}
		fmt.Fprintf(c.Out, "%s: %s\n", n.id, text)
	}
	return cli.Exit(int(code))
}

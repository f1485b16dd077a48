package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/shell"
)

var moveVerb = cli.Verb{
	Name:    "move",
	Summary: "migrate the nodes of an existing ledger to CometBFT",
	Help: `  juno freeze books --reason 'it moves to CometBFT'
  juno status --connect books                # all nodes are at the same entry: stop them,
                                             # the leader last
  juno-comet move books/node1 books/node2 books/node3 books/node4
  juno-comet start books/node1               # and the others
  juno resume books

The nodes keep their keys, log and state, so old receipts stay valid and AS OF covers the whole
history. Each directory is verified first, and nothing changes unless all end at the same entry. The
migration is irreversible: juno server refuses the directories afterwards.

If the nodes are on different machines, run it on each. Then add the peers that it prints to
persistent_peers in the other nodes' comet/config/config.toml.
`,
	Args:  "DIR...",
	Setup: setupMove,
}

func setupMove(set *flag.FlagSet) cli.Action {
	apart := apartFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		return moveNodes(ctx, c, words, *apart)
	}
}

// leaving is a node that leaves Juno's own consensus.
type leaving struct {
	dir    *datadir.Directory
	lock   io.Closer
	id     juno.NodeID
	origin *cometbft.Origin
	// address is where it listens for other validators, and peer how they know it there.
	address, peer string
}

func (n *leaving) home() string { return filepath.Join(n.dir.Path, cometbft.HomeName) }

func moveNodes(ctx context.Context, c cli.Console, paths []string, apart int) (err error) {
	var all []*leaving
	defer func() {
		for _, n := range all {
			err = errors.Join(err, n.lock.Close())
		}
	}()
	for _, path := range paths {
		n, err := openLeaving(path)
		if err != nil {
			return err
		}
		all = append(all, n)
	}
	for _, n := range all {
		if err := n.read(ctx, c, apart); err != nil {
			return err
		}
		if err := agree(all[0], n); err != nil {
			return err
		}
	}
	if err := createHomes(all); err != nil {
		return err
	}
	for _, n := range all {
		if err := n.dir.SetEngine(cometbft.Name); err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "%s, for the others %s: juno-comet start %s\n", n.id, n.peer, n.dir.Path)
	}
	o := all[0].origin
	fmt.Fprintf(c.Out, "%s goes on after entry %s, on all nodes\n"+
		"next: start them, then juno resume\n", o.ID(), o.Last)
	return nil
}

// openLeaving locks the directory of a node that runs by Juno's own consensus, and is stopped.
func openLeaving(path string) (*leaving, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err == nil && settings.Engine != datadir.OwnEngine {
		err = fmt.Errorf("%s: its engine is %s already: leave it out", path, settings.Engine)
	}
	if err != nil {
		return nil, err
	}
	n := &leaving{dir: dir}
	if n.id, err = dir.NodeID(); err != nil {
		return nil, err
	}
	if n.lock, err = dir.Lock(); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return n, nil
}

// read verifies the directory, and finds out where the ledger stands.
func (n *leaving) read(ctx context.Context, c cli.Console, apart int) (err error) {
	bar := shell.NewProgressBar(c.Err, "verifying "+n.dir.Path)
	n.origin, err = cometbft.ReadOrigin(ctx, n.dir, func(done, total int64) {
		bar.Report(int(done), int(total))
	})
	bar.Stop()
	if err != nil {
		return err
	}
	m, _, member := n.origin.Members.Member(n.id)
	if !member {
		return fmt.Errorf("%s: %s is no member of the ledger", n.dir.Path, n.id)
	}
	if n.address, err = cometbft.NextPort(m.Address, apart); err != nil {
		return fmt.Errorf("%s: %w", n.dir.Path, err)
	}
	return nil
}

// agree wants two nodes to leave at the same place.
func agree(one, other *leaving) error {
	a, b := one.origin, other.origin
	if a.ID() == b.ID() {
		return nil
	}
	if a.Ledger != b.Ledger {
		return fmt.Errorf("%s is of ledger %s, %s of ledger %s", one.dir.Path, a.Ledger.Short(),
			other.dir.Path, b.Ledger.Short())
	}
	return fmt.Errorf("%s ends at entry %s with state %s, halted by order %d, and %s at entry %s "+
		"with state %s, halted by order %d: start all with juno server, and when juno status "+
		"--connect says that they are at the same entry, stop them, the one that leads last",
		one.dir.Path, a.Last, a.State.Short(), a.Halt, other.dir.Path, b.Last, b.State.Short(),
		b.Halt)
}

// createHomes makes the files of CometBFT for nodes that reach each other.
func createHomes(all []*leaving) (err error) {
	for _, n := range all {
		if n.peer, err = cometbft.CreatePeer(n.home(), n.address); err != nil {
			return err
		}
	}
	for _, n := range all {
		var others []string
		for _, o := range all {
			if o != n {
				others = append(others, o.peer)
			}
		}
		if err := n.origin.Write(n.home()); err != nil {
			return err
		}
		if err := cometbft.CreateHome(n.home(), n.id.String(), n.address, others); err != nil {
			return fmt.Errorf("%s: %w", n.dir.Path, err)
		}
	}
	return nil
}

package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"

	"juno/datadir"
	"juno/internal/cli"
)

var initVerb = cli.Verb{
	Name:    "init",
	Summary: "configure the nodes of a new ledger for CometBFT",
	Help: `  juno init books --nodes 4
  juno-comet init books
  juno-comet start books/node1   # likewise node2 to node4, here or on their own machines
  juno shell --connect books

DIR holds all nodes, or is the node directory of one founder, who has made it with juno join.

Validators listen on a port above the client port, and find each other through the membership. Each
node's comet/config/config.toml has that address and all other CometBFT settings.
`,
	Args:  "DIR",
	Setup: setupInit,
}

func setupInit(set *flag.FlagSet) cli.Action {
	apart := apartFlag(set)
	return func(_ context.Context, c cli.Console, words []string) error {
		return initNodes(c, words[0], *apart)
	}
}

// initNodes converts the nodes of a new ledger. path is the directory of one node, or the directory
// for clients, which has no node key and contains the directories of all voters.
func initNodes(c cli.Console, path string, apart int) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	members, paths, clients := &dir.Genesis.Config, []string{path}, "CLIENTS"
	if _, err := dir.NodePublic(); err != nil { // the clients' directory, with the nodes inside
		paths, clients = nil, dir.Path
		for _, m := range members.Voters {
			paths = append(paths, filepath.Join(dir.Path, m.ID.String()))
		}
	}
	all, err := convert(paths, func(n *conversion) error {
		if err := n.listenAbove(members, apart); err != nil {
			return fmt.Errorf("%w; juno init --nodes 4 makes a cluster, and juno-comet join is "+
				"for a later member", err)
		}
		return n.checkEmpty()
	})
	if err != nil {
		return err
	}
	for _, n := range all {
		m, _ := members.Voter(n.id)
		fmt.Fprintf(c.Out, "%s at %s, for validators at %s: juno-comet start %s\n", n.id, m.Address,
			n.address, n.dir.Path)
	}
	fmt.Fprintf(c.Out, "next: start them, then juno shell --connect %s\n", clients)
	return nil
}

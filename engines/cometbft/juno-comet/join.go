package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"

	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
)

var joinVerb = cli.Verb{
	Name:    "join",
	Summary: "configure a node that joins an existing ledger",
	Help: `  juno node add books books/node5 --address 10.0.0.5:7105
  juno-comet join books/node5 --from books/node1 --listen 10.0.0.5:7205
  juno-comet start books/node5 --listen 10.0.0.5:7105
  juno node promote books 5

Also run it after juno node recover. --from is another node's directory, or a copy of its
comet/config, and supplies the validators' addresses.
`,
	Args:  "DIR",
	Setup: setupJoin,
}

func setupJoin(set *flag.FlagSet) cli.Action {
	from := set.String("from", "", "`directory` of another node")
	listen := set.String("listen", "", "`host:port` to listen on for the other validators")
	return func(_ context.Context, c cli.Console, words []string) error {
		if *from == "" || *listen == "" {
			return cli.Usagef("want --from DIR and --listen HOST:PORT")
		}
		dir, err := datadir.Open(words[0])
		if err != nil {
			return err
		}
		id, err := dir.NodeID()
		if err != nil {
			return err
		}
		known := filepath.Join(*from, cometbft.HomeName)
		peers, err := cometbft.Peers(known)
		if err != nil {
			return err
		}
		home := filepath.Join(words[0], cometbft.HomeName)
		if _, err := cometbft.CreatePeer(home, *listen); err != nil {
			return err
		}
		if err := initNode(words[0], id, *listen, peers); err != nil {
			return err
		}
		if err := cometbft.Follow(home, known); err != nil {
			return err
		}
		if err := cometbft.CatchUp(home, true); err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "next: juno-comet start %s --listen HOST:PORT, for clients\n", words[0])
		return nil
	}
}

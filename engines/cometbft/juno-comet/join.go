package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"

	"juno/engines/cometbft"
	"juno/internal/cli"
)

var joinVerb = cli.Verb{
	Name:    "join",
	Summary: "configure a node that joins an existing ledger",
	Help: `  juno node add books books/node5 --address 10.0.0.5:7105
  juno-comet join books/node5 --listen 10.0.0.5:7205
  juno-comet start books/node5 --listen 10.0.0.5:7105
  juno node promote books 5

Also run it after juno node recover. The node finds its peers through the membership, and fetches
the history from them.

--from is needed if the ledger has moved to CometBFT. It names a folder with another node's public
files config.toml and genesis.json in comet/config.
`,
	Args:  "DIR",
	Setup: setupJoin,
}

func setupJoin(set *flag.FlagSet) cli.Action {
	from := set.String("from", "", "`directory` with the public files of another node")
	listen := set.String("listen", "", "`host:port` to listen on for the other validators "+
		"(default: above the node's address in the membership)")
	apart := apartFlag(set)
	return func(_ context.Context, c cli.Console, words []string) error {
		_, err := convert(words, func(n *conversion) error {
			return errors.Join(n.checkEmpty(), n.listenAt(*listen, *apart), n.joinAfter(*from))
		})
		if err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "next: juno-comet start %s --listen HOST:PORT, for clients\n", words[0])
		return nil
	}
}

// listenAt sets the node's address to listen, or if that is empty, to its address in the newest
// membership with the port increased by apart.
func (n *conversion) listenAt(listen string, apart int) (err error) {
	if listen != "" {
		// An offset of 0 only validates the address.
		n.address, err = cometbft.NextPort(listen, 0)
		return err
	}
	members, err := n.dir.Memberships(n.dir.Genesis.ID())
	if err != nil {
		return err
	}
	if err := n.listenAbove(members.Newest().Config(), apart); err != nil {
		return cli.Usagef("%v: want --listen HOST:PORT", err)
	}
	return nil
}

// joinAfter configures the node to catch up by state sync. If from is not empty, it is another
// node's directory, which supplies the peers, and genesis.json for a ledger that has moved.
func (n *conversion) joinAfter(from string) (err error) {
	other := filepath.Join(from, cometbft.HomeName)
	if from != "" {
		n.known, err = cometbft.Peers(other)
	}
	n.finish = func(home string) error {
		// true selects state sync.
		if err := cometbft.CatchUp(home, true); err != nil || from == "" {
			return err
		}
		return cometbft.Follow(home, other)
	}
	return err
}

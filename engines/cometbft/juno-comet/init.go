package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/vfs"
	"juno/wal"
)

var initVerb = cli.Verb{
	Name:    "init",
	Summary: "configure the nodes of a new ledger for CometBFT",
	Help: `  juno init books --nodes 4
  juno-comet init books
  juno-comet start books/node1   # likewise node2 to node4, here or on their own machines
  juno shell --connect books

Validators listen on a port above the client port in the membership. Each node's
comet/config/config.toml has that address, those of its peers, and all other CometBFT settings.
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

func apartFlag(set *flag.FlagSet) *int {
	return set.Int("apart", 100,
		"validator port offset: the `number` added to the client port")
}

func initNodes(c cli.Console, path string, apart int) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	voters := dir.Genesis.Config.Voters
	addresses := make([]string, len(voters))
	peers := make([]string, len(voters))
	for i, m := range voters {
		if addresses[i], err = cometbft.NextPort(m.Address, apart); err != nil {
			return fmt.Errorf("%s is no cluster; make one with juno init DIR --nodes 4: %w",
				path, err)
		}
		home := filepath.Join(dir.Path, m.ID.String(), cometbft.HomeName)
		if peers[i], err = cometbft.CreatePeer(home, addresses[i]); err != nil {
			return err
		}
	}
	for i, m := range voters {
		path := filepath.Join(dir.Path, m.ID.String())
		others := append(append([]string(nil), peers[:i]...), peers[i+1:]...)
		if err := initNode(path, m.ID, addresses[i], others); err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "%s at %s, for validators at %s: juno-comet start %s\n", m.ID, m.Address,
			addresses[i], path)
	}
	fmt.Fprintf(c.Out, "next: start them, then juno shell --connect %s\n", dir.Path)
	return nil
}

var errBegun = errors.New("it has entries already, which its nodes have agreed on by themselves: " +
	"see juno-comet move")

// initNode prepares the directory of one node.
func initNode(path string, id juno.NodeID, address string, peers []string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	lock, err := dir.Lock()
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer lock.Close()
	// A node that has started may have voted already, and must not forget for what.
	settings, err := dir.Settings(os.LookupEnv)
	if err == nil && settings.Engine != datadir.OwnEngine {
		err = fmt.Errorf("%s: its engine is %s already", path, settings.Engine)
	}
	if err != nil {
		return err
	}
	log, err := wal.OpenReadOnly(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(),
	})
	if err != nil {
		return err
	}
	last := log.LastIndex()
	if err := log.Close(); err != nil {
		return err
	}
	if last > juno.Index(0) {
		return fmt.Errorf("%s: %w", path, errBegun)
	}
	home := filepath.Join(path, cometbft.HomeName)
	if err := cometbft.CreateHome(home, id.String(), address, peers); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return dir.SetEngine(cometbft.Name)
}

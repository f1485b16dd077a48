package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"

	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
)

var resetVerb = cli.Verb{
	Name:    "reset",
	Summary: "rebuild a damaged node from its peers",
	Help: `  juno-comet reset books/node3
  juno-comet start books/node3

Removes the node's log, state, snapshots and blocks, so that it replays all blocks from the first.
It keeps its keys, settings and voting record, so it never contradicts its own votes. A ledger's
only voter cannot be reset, because no other node need have all the data. Unless log_kept allows
deleting the old log, it is retained in the folder history.

--state fetches the newest state instead. That is faster, but the node does not serve the earlier
history. It is required if the ledger had entries before it moved to CometBFT, or if no peer has the
first blocks.

--from adopts another node's migration point. Use it if juno-comet move ended at a different entry
on this node than on the others.
`,
	Args:  "DIR",
	Setup: setupReset,
}

var errHistory = errors.New("the ledger had entries before it moved to CometBFT, which no block " +
	"holds: juno-comet reset --state goes on without them; make sure that another node's log " +
	"begins with entry 1, or keep a copy of this one")

func setupReset(set *flag.FlagSet) cli.Action {
	byState := set.Bool("state", false, "fetch the newest state, without the earlier history")
	from := set.String("from", "", "`directory` of a node whose migration point to adopt")
	return func(_ context.Context, c cli.Console, words []string) error {
		if err := othersHoldIt(words[0]); err != nil {
			return err
		}
		home := filepath.Join(words[0], cometbft.HomeName)
		if err := cometbft.CheckVotes(home); err != nil {
			return err
		}
		// known is the home whose genesis.json, if it has one, the node will have after the reset.
		known := home
		if *from != "" {
			known = filepath.Join(*from, cometbft.HomeName)
		}
		if moved, err := cometbft.HasMoved(known); err != nil {
			return err
		} else if moved && !*byState {
			return fmt.Errorf("%s: %w", words[0], errHistory)
		}
		return resetNode(c, words[0], known, *byState)
	}
}

// resetNode removes the data of the node at path, and copies genesis.json and the record of members
// from the home known. With byState the node will catch up by state sync.
func resetNode(c cli.Console, path, known string, byState bool) error {
	home := filepath.Join(path, cometbft.HomeName)
	if err := cometbft.CatchUp(home, byState); err != nil {
		return err
	}
	if err := node.Reset(path); err != nil {
		return err
	}
	if err := cometbft.ResetHome(home); err != nil {
		return err
	}
	if err := cometbft.Follow(home, known); err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "next: juno-comet start %s\n", path)
	return nil
}

var errOnlyVoter = errors.New("as far as its log can be read it is the only voter, so nobody " +
	"else has to have the ledger: put it back from a copy, or if others vote by now, give it a " +
	"new directory and key with juno node recover")

// othersHoldIt returns an error if the node is the ledger's only voter, because then no other node
// need have the data that a reset removes.
func othersHoldIt(path string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	id, err := dir.NodeID()
	if err != nil {
		return err
	}
	log, err := salvage.OpenLog(dir) // without one, the file of epochs decides
	if err == nil {
		defer log.Close()
	}
	// The memberships that can be read are used, even after an error.
	members, err := salvage.Members(dir, log)
	if members == nil {
		return err
	}
	voters := members.Newest().Config().Voters
	if len(voters) == 1 && voters[0].ID == id {
		return fmt.Errorf("%s: %w", path, errOnlyVoter)
	}
	return nil
}

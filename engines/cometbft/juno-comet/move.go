package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"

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

If the nodes are on different machines, run it on each.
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

func moveNodes(ctx context.Context, c cli.Console, paths []string, apart int) error {
	var first *cometbft.Origin
	all, err := convert(paths, func(n *conversion) error {
		bar := shell.NewProgressBar(c.Err, "verifying "+n.dir.Path)
		defer bar.Stop()
		origin, err := cometbft.ReadOrigin(ctx, n.dir, func(done, total int64) {
			bar.Report(int(done), int(total))
		})
		if err != nil {
			return err
		}
		// Every node's origin is compared with the first node's, and later written to its
		// genesis.json.
		first, n.finish = cmp.Or(first, origin), origin.Write
		if err := agree(paths[0], n.dir.Path, first, origin); err != nil {
			return err
		}
		return n.listenAbove(origin.Members, apart)
	})
	if err != nil {
		return err
	}
	for _, n := range all {
		fmt.Fprintf(c.Out, "%s, for the others %s: juno-comet start %s\n", n.id, n.peer, n.dir.Path)
	}
	fmt.Fprintf(c.Out, "%s goes on after entry %s, on all nodes\n"+
		"next: start them, then juno resume\n", first.ID(), first.Last)
	return nil
}

// agree returns an error unless two nodes have the same origin.
func agree(one, other string, a, b *cometbft.Origin) error {
	if a.ID() == b.ID() {
		return nil
	}
	if a.Ledger != b.Ledger {
		return fmt.Errorf("%s is of ledger %s, %s of ledger %s", one, a.Ledger.Short(),
			other, b.Ledger.Short())
	}
	return fmt.Errorf("%s ends at entry %s with state %s, halted by order %d, and %s at entry %s "+
		"with state %s, halted by order %d: start all with juno server, and when juno status "+
		"--connect says that they are at the same entry, stop them, the one that leads last",
		one, a.Last, a.State.Short(), a.Halt, other, b.Last, b.State.Short(), b.Halt)
}

// Command juno-comet runs Juno nodes on the CometBFT consensus engine. Its subcommands init, join
// and move configure the directories of nodes, start runs a node, and reset rebuilds a damaged one.
// Each has a file of its name; convert.go has what the first three share. Everything else is done
// with the program juno, which works with such a ledger as with any other.
//
// The source uses these terms of package cometbft:
//
//   - A node's home is the folder with CometBFT's files, in the node's directory. It has the voting
//     record: the last vote that the node has signed, which it must never contradict.
//   - The membership lists the nodes of a ledger with their keys and addresses. Its voters are
//     CometBFT's validators. Each node's CometBFT is a peer of the others, and has a peer ID.
//   - A ledger has moved if it began with Juno's own consensus. Its origin is its last entry and
//     its state before the move, which each home records in the file genesis.json.
//   - State sync lets a node fetch a recent state from its peers, instead of executing all blocks.
//   - A recovered ledger is one that juno recover has continued with new nodes.
package main

import (
	"cmp"

	"juno"
	"juno/internal/cli"
	"juno/internal/cli/release"
	"juno/internal/serve/service"
)

// version is set by the linker (see the Makefile), or else by main.
var version string

// program returns the command line.
func program() *cli.Program {
	p := &cli.Program{
		Name:    "juno-comet",
		About:   "Runs Juno nodes on the CometBFT consensus engine. Use juno for everything else.",
		Unknown: []error{juno.ErrUnknown},
	}
	p.Verbs = []cli.Verb{
		initVerb, moveVerb, startVerb, joinVerb, resetVerb, p.ManualVerb(),
		service.VersionVerb(p.Name, version),
	}
	return p
}

func main() {
	version = cmp.Or(version, release.Version())
	service.Main(program())
}

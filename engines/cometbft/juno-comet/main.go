// Command juno-comet runs Juno ledgers whose nodes agree by CometBFT. Everything else is done with
// the program juno, which speaks to such a ledger as to any other.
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

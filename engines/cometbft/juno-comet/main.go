// Command juno-comet runs Juno ledgers whose nodes agree by CometBFT. Everything else is done with
// the program juno, which speaks to such a ledger as to any other.
package main

import (
	"cmp"
	"context"
	"math"
	"os"
	"os/signal"
	"syscall"

	"juno"
	"juno/internal/cli"
	"juno/internal/cli/release"
	"juno/internal/sys/budget"
)

// version is set by the linker (see the Makefile), or else by main.
var version string

// program returns the command line.
func program() *cli.Program {
	return &cli.Program{
		Name:    "juno-comet",
		About:   "Runs Juno nodes on the CometBFT consensus engine. Use juno for everything else.",
		Unknown: []error{juno.ErrUnknown},
		Verbs:   []cli.Verb{initVerb, moveVerb, startVerb, joinVerb, resetVerb},
	}
}

func main() {
	version = cmp.Or(version, release.Version())
	budget.OwnProcess(math.MaxInt64)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c := cli.Console{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}
	os.Exit(int(program().Run(ctx, c, os.Args[1:])))
}

// Command juno makes, runs, queries and verifies Juno ledgers. One file per verb; this one finds
// the verb and turns its error into an exit code.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"juno"
	"juno/internal/bench"
	"juno/internal/cli"
	"juno/internal/demo"
)

// version is set by the linker, see the Makefile.
var version = "unknown"

// program returns the command line.
func program() *cli.Program {
	p := &cli.Program{
		Name:    "juno",
		About:   "Juno is a ledger database: signed commands in, SQL over every moment out.",
		Unknown: []error{juno.ErrUnknown},
	}
	p.Verbs = []cli.Verb{
		initVerb, serverVerb, shellVerb, gatewayVerb, tokenVerb, feedVerb,
		demo.Verb(demoTools(p)), verifyVerb, witnessVerb, snapshotVerb, importVerb, exportVerb,
		datasetVerb, archiveVerb, restoreVerb, receiptVerb, logVerb, backupVerb, keyVerb, nodeVerb,
		freezeVerb, resumeVerb, upgradeVerb, statusVerb, hopperVerb, bench.Verb(version),
		p.CompletionVerb(), p.ManualVerb(), versionVerb,
	}
	p.Verbs = withCommonSetup(p.Name, p.Verbs)
	return p
}

func main() {
	limitGarbage()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c := cli.Console{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}
	os.Exit(int(cli.Profiled(c, func() cli.ExitCode { return program().Run(ctx, c, os.Args[1:]) })))
}

// Package service has the code that the programs juno and juno-comet share: the setup of the
// process, the log, the notifications for systemd, and the subcommand that runs a node. Read
// node.go first.
//
// A node therefore has the same flags, socket and events on every consensus engine. The package
// links no engine but Juno's own: a program passes another one in [Node].
//
// An action is the function that runs a subcommand (cli.Action), and its words are the positional
// arguments. A node keeps its ledger in a directory. Other programs on the machine write to the
// ledger through a Unix socket in that directory. The node's ports are its network servers for
// applications, such as the HTTP gateway and the PostgreSQL port.
package service

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"juno/datadir"
	"juno/internal/cli"
)

// Main runs a program with the arguments of the process, and exits.
func Main(p *cli.Program) {
	if err := fitDataLimit(); err != nil {
		fmt.Fprintln(os.Stderr, "cannot start under ulimit -d:", err)
		os.Exit(int(cli.ExitFailed))
	}
	crashBySignal()
	limitGarbage()
	datadir.SetPassphrasePrompt(askPassphrase)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	c := cli.Console{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}
	os.Exit(int(cli.Profiled(c, func() cli.ExitCode { return p.Run(ctx, c, os.Args[1:]) })))
}

// VersionVerb returns the subcommand that prints the version of a program.
func VersionVerb(program, version string) cli.Verb {
	return cli.Verb{
		Name:    "version",
		Summary: "print the version",
		Help:    fmt.Sprintf("  %s version\n  %[1]s --version\n", program),
		Setup: cli.NoFlags(func(_ context.Context, c cli.Console, _ []string) error {
			_, err := fmt.Fprintln(c.Out, program, version)
			return err
		}),
	}
}

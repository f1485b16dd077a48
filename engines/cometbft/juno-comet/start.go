package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os/signal"
	"path/filepath"
	"syscall"

	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/server"
)

var startVerb = cli.Verb{
	Name:    "start",
	Summary: "run one node of a ledger",
	Help: `  juno-comet start books/node1
  juno-comet start books/node1 --log-level debug

The node runs until SIGINT or SIGTERM, and then shuts down cleanly. It logs its own and CometBFT's
events to standard error; debug logs every block.
`,
	Args:  "DIR",
	Setup: setupStart,
}

func setupStart(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "",
		"`host:port` to listen on for clients (default: the node's address in the membership)")
	level := slog.LevelInfo
	set.TextVar(&level, "log-level", slog.LevelInfo, "write events from this `level` on")
	return func(ctx context.Context, c cli.Console, words []string) error {
		log := slog.New(slog.NewTextHandler(c.Err, &slog.HandlerOptions{Level: level}))
		return start(ctx, c, words[0], *listen, log)
	}
}

// start runs a node until ctx ends or it fails.
func start(
	ctx context.Context, c cli.Console, path, listen string, log *slog.Logger,
) (err error) {
	signal.Ignore(syscall.SIGHUP) // a terminal that is closed
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	s, err := server.Open(path, server.Options{
		Listen: listen, Software: "juno-comet " + version, Log: log,
		Engine: cometbft.Engine(filepath.Join(path, cometbft.HomeName), dir.Genesis, log),
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	fmt.Fprintf(c.Out, "%s of ledger %s listens on %s\n", s.Ledger.NodeID(),
		dir.Genesis.ID().Short(), s.Address())
	return s.Wait(ctx)
}

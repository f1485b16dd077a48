package main

import (
	"context"
	"errors"
	"flag"
	"log/slog"
	"path/filepath"

	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/cli/logqueue"
	"juno/internal/serve"
	"juno/server"
)

var startVerb = cli.Verb{
	Name:    "start",
	Summary: "run one node of a ledger",
	Help: `  juno-comet start books/node1
  juno-comet start books/node1 --log-level debug
  juno-comet start books/node1 --gateway 127.0.0.1:7180 --pg 127.0.0.1:7132

The node runs until SIGINT or SIGTERM, and then shuts down cleanly. It logs its own and CometBFT's
events to standard error; debug logs every block. HTTP and PostgreSQL are served as by juno server,
and SIGHUP reloads their tokens and certificates.
`,
	Args:  "DIR",
	Setup: setupStart,
}

func setupStart(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "",
		"`host:port` to listen on for clients (default: the node's address in the membership)")
	level := slog.LevelInfo
	set.TextVar(&level, "log-level", slog.LevelInfo, "write events from this `level` on")
	o := serve.Options{Version: version}
	o.AddToNode(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		queue := logqueue.New(c.Err, false)
		defer queue.Close()
		o.Err, o.Reload = queue, serve.Hangups()
		o.Log = slog.New(slog.NewTextHandler(queue, &slog.HandlerOptions{Level: level}))
		return start(ctx, c, words[0], *listen, o)
	}
}

// start runs a node until ctx ends or it fails.
func start(
	ctx context.Context, c cli.Console, path, listen string, o serve.Options,
) (err error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	s, err := server.Open(path, server.Options{
		Listen: listen, Software: "juno-comet " + version, Log: o.Log,
		Engine: cometbft.Engine(filepath.Join(path, cometbft.HomeName), dir.Genesis, o.Log),
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	return serve.Node(ctx, s, o, c.Out, nil)
}

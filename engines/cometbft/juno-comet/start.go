package main

import (
	"flag"
	"log/slog"
	"path/filepath"

	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/archiver"
	"juno/internal/serve/service"
)

var startVerb = cli.Verb{
	Name:    "start",
	Summary: "run one node of a ledger",
	Help: `  juno-comet start books/node1
  juno-comet start books/node1 --log-level debug
  juno-comet start books/node1 --gateway 127.0.0.1:7180 --pg 127.0.0.1:7132
  juno-comet start books/node1 --archive s3://bucket/books
` + service.NodeHelp + `
With --archive it also archives the log, as juno server does. See docs/operate/ARCHIVES.md.
`,
	Args:  "DIR",
	Setup: setupStart,
}

func setupStart(set *flag.FlagSet) cli.Action {
	run := service.Node{
		Program: "juno-comet", Version: version, Engine: engineOf, Archive: archiver.AddFlags(set),
	}.Setup(set)
	return service.Logged("juno-comet start", set, service.CheckingEnvironment(run))
}

func engineOf(path string, log *slog.Logger) (node.Engine, error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return node.Engine{}, err
	}
	home := filepath.Join(path, cometbft.HomeName)
	return cometbft.Engine(home, dir.Genesis, log.With("event", cometbft.Name)), nil
}

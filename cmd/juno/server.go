package main

import (
	"flag"

	"juno/internal/cli"
	"juno/internal/serve/archiver"
	"juno/internal/serve/service"
)

var serverVerb = cli.Verb{
	Name:    "server",
	Summary: "run one node of a cluster",
	Help: `  juno init books --nodes 4
  juno server books/node1
  juno server books/node1 --log-format json 2>> /var/log/juno.log
  juno server books/node1 --archive s3://bucket/books
` + service.NodeHelp + archiveFlagHelp,
	Args:  "DIR",
	Setup: setupServer,
}

func setupServer(set *flag.FlagSet) cli.Action {
	node := service.Node{Program: "juno", Version: version, Archive: archiver.AddFlags(set)}
	return node.Setup(set)
}

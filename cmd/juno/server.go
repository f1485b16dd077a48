package main

import (
	"flag"

	"juno/internal/cli"
	"juno/internal/serve/service"
)

var serverVerb = cli.Verb{
	Name:    "server",
	Summary: "run one node of a cluster",
	Help: `  juno init books --nodes 4
  juno server books/node1
  juno server books/node1 --log-format json 2>> /var/log/juno.log
` + service.NodeHelp,
	Args:  "DIR",
	Setup: setupServer,
}

func setupServer(set *flag.FlagSet) cli.Action {
	return service.Node{Program: "juno", Version: version}.Setup(set)
}

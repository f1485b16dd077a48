package main

import (
	"flag"
	"slices"

	"juno/internal/cli"
	"juno/internal/serve/service"
)

// services are the long-running subcommands whose messages go through service.Logged.
var services = []string{
	"juno server", "juno gateway", "juno feed", "juno archive", "juno witness serve",
}

// withCommonSetup wraps the action of every subcommand below path. Each action then checks the
// environment, and explains its failure on a root or on the wrong kind of file. Services also log
// through a queue.
func withCommonSetup(path string, verbs []cli.Verb) []cli.Verb {
	verbs = slices.Clone(verbs)
	for i := range verbs {
		v, path := &verbs[i], path+" "+verbs[i].Name
		if len(v.Verbs) > 0 {
			v.Verbs = withCommonSetup(path, v.Verbs)
			continue
		}
		setup := v.Setup
		v.Setup = func(set *flag.FlagSet) cli.Action {
			action := explainingBooks(set, explainingFiles(path, v.Args, setup(set)))
			action = service.CheckingEnvironment(action)
			if slices.Contains(services, path) {
				return service.Logged(path, set, action)
			}
			return action
		}
	}
	return verbs
}

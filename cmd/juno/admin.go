package main

import (
	"context"
	"fmt"

	"juno/internal/cli"
	"juno/internal/cosign"
	"juno/internal/enrol"
)

var adminVerb = cli.Verb{
	Name:    "admin",
	Summary: "list and change a cluster's administrators",
	Help:    "  juno admin list books\n",
	Verbs: []cli.Verb{
		{
			Name: "list", Args: "DIR", Summary: "list the administrators and their fingerprints",
			Help: "  juno admin list books\n", Setup: cli.NoFlags(listAdmins),
		},
		protectVerb,
	},
}

func listAdmins(_ context.Context, c cli.Console, words []string) error {
	m, err := cosign.Members(words[0])
	if err != nil {
		return err
	}
	for _, a := range m.Admins {
		fmt.Fprintf(c.Out, "%s %s\n", a.Name, enrol.Fingerprint(a.Public))
	}
	return nil
}

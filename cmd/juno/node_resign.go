package main

import (
	"context"
	"flag"
	"fmt"

	"juno/internal/cli"
	"juno/internal/serve/backend"
)

var nodeResignVerb = cli.Verb{
	Name: "resign", Args: "NODEDIR", Summary: "make a running leader hand over to the next voter",
	Help: `  juno node resign books/node1

Run it on the node's machine, as the node's user; it needs no administrator. The node goes on as a
follower. If it does not lead, nothing changes.
`,
	Setup: func(*flag.FlagSet) cli.Action { return resign },
}

func resign(ctx context.Context, c cli.Console, words []string) error {
	r, err := backend.Resign(ctx, words[0])
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(c.Out, "%s follows %s in term %s\n", r.Node, r.Leader, r.Term)
	return err
}

package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"juno/db/hopper/script"
	"juno/internal/cli"
)

var hopperCostVerb = cli.Verb{
	Name: "cost", Args: "FILE|FORM...",
	Summary: "report the gas that commands use",
	Help: `  juno hopper cost '(transfer! "alice" "bob" "USD" 1)'
  juno hopper cost hold_test.hop      the gas of its commands, by function
  juno hopper cost hold               the same for a bundled contract

A form runs on a ledger with the accounts alice, bob and carol, all of whom sign it. A command's gas
limit is 100,000 by default, and at most 5,000,000.
`,
	Setup: cli.NoFlags(hopperCost),
}

// costs is the range of gas used by the commands that call the same function. Gas is the unit in
// which the ledger counts the work of a command.
type costs struct {
	least, most int64
	runs        int
}

func hopperCost(_ context.Context, c cli.Console, words []string) error {
	all := make(map[string]*costs)
	r := script.Runner{
		Prelude: script.Prelude,
		Ran: func(c *script.Command) {
			// Commands are grouped by the function that they call, and deployments by their module.
			f, gas := c.Form, c.Gas
			name := f.Name
			if len(f.List) > 0 {
				name = f.List[0].Name
			}
			if name == "module" {
				name += " " + f.List[1].Name
			}
			if all[name] == nil {
				all[name] = &costs{least: gas}
			}
			one := all[name]
			one.least, one.most = min(one.least, gas), max(one.most, gas)
			one.runs++
		},
	}
	failed := 0
	for _, word := range words {
		run := runScript
		if strings.HasPrefix(word, "(") {
			run = runForm
		}
		failures, err := run(&r, word)
		if err != nil {
			return err
		}
		for _, f := range failures {
			fmt.Fprintln(c.Out, f)
		}
		failed += len(failures)
	}
	if failed > 0 {
		return fmt.Errorf("%d commands did not run as they should", failed)
	}
	w := tabwriter.NewWriter(c.Out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "command\tleast gas\tmost\truns")
	for _, name := range slices.Sorted(maps.Keys(all)) {
		one := all[name]
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\n", name, one.least, one.most, one.runs)
	}
	return w.Flush()
}

// runForm runs one form as a command that all clients of the test ledger sign.
func runForm(r *script.Runner, form string) ([]script.Failure, error) {
	all := *r
	all.Prelude += "\n(as $alice $bob $carol $ops)"
	return all.Run("command", form)
}

package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"

	"juno/internal/admin/enrol"
	"juno/internal/cli"
)

var genesisVerb = cli.Verb{
	Name:    "genesis",
	Summary: "show a genesis with the fingerprints of its keys",
	Args:    "DIR|FILE",
	Help: `  juno genesis shared/ledger
  juno genesis books --publish shared/ledger

Check every line before juno join, and compare the ledger hash with the other parties. Equal hashes
prove that you all have the same genesis. --publish writes the files that a new party needs to join:
the genesis, the proofs of later membership changes, and the name of the transport. They contain no
secret.
` + sourceHelp,
	Setup: setupGenesis,
}

func setupGenesis(set *flag.FlagSet) cli.Action {
	format := set.String("format", "text", "output `format`: text or json")
	publish := set.String("publish", "", "also write the ledger's public files to this `directory`")
	from := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		if *format != "text" && *format != "json" {
			return cli.Usagef("--format %.40q: want text or json", *format)
		}
		from.path = words[0]
		if from.isPacked() && *publish != "" {
			return cli.Usagef("--publish: %s, which does not name the ledger's transport; give "+
				"a directory of the ledger", from.describe())
		}
		return from.withDirectory(ctx, c, func(path string) error {
			return printGenesis(ctx, c, path, *format, *publish)
		})
	}
}

// printGenesis prints the genesis in a directory or a file. format and publish are the values of
// the flags.
func printGenesis(ctx context.Context, c cli.Console, path, format, publish string) error {
	// Update the directory's proofs of membership changes first, so that the newest are published.
	if info, err := os.Stat(path); err == nil && info.IsDir() && publish != "" {
		if _, err := openUpdated(ctx, c, path); err != nil {
			return err
		}
	}
	l, err := enrol.ReadLedger(path)
	if err != nil {
		return err
	}
	s, err := enrol.Summarize(l.Genesis)
	if err == nil && publish != "" {
		err = l.Publish(publish)
	}
	if err != nil {
		return err
	}
	if format == "json" {
		return json.NewEncoder(c.Out).Encode(s)
	}
	printWarnings(c, s.Warnings)
	if len(l.Epochs) > len(l.Genesis.Epochs(nil)) {
		fmt.Fprintf(c.Err, "note: the membership has changed since the genesis; juno admin "+
			"list and juno status show the present one\n")
	}
	return s.Print(c.Out)
}

func printWarnings(c cli.Console, warnings []string) {
	for _, w := range warnings {
		fmt.Fprintf(c.Err, "warning: %s\n", w)
	}
}

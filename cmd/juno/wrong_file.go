package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/cli"
	"juno/internal/recovery/salvage"
)

// sourceReaders are the subcommands that read an export or an archive in place of a directory.
var sourceReaders = []string{
	"audit", "dataset", "diff", "export", "gateway", "genesis", "log", "receipt", "shell", "status",
}

// explainingFiles wraps an action. If the action fails because it was given an archive, an export
// or a snapshot that it cannot read, the error then names the right subcommand. command is the
// subcommand's full name, and args its cli.Verb.Args.
func explainingFiles(command, args string, action cli.Action) cli.Action {
	return func(ctx context.Context, c cli.Console, words []string) error {
		err := action(ctx, c, words)
		if err == nil || errors.As(err, new(cli.ExitCode)) {
			return err
		}
		// The advice applies only to an argument that must not be such a file:
		//
		//   - any argument of juno import and juno reconcile, which read statements and journals;
		//   - a first argument that must be a directory, such as a ledger's;
		//   - a snapshot, where an archive or an export could be restored or read.
		restores := command == "juno restore" || command == "juno snapshot import"
		needsDirectory := strings.HasPrefix(strings.TrimLeft(args, "["), "DIR") &&
			command != "juno init" && command != "juno verify"
		readsHistory := slices.Contains(sourceReaders, strings.TrimPrefix(command, "juno "))
		readsBooks := command == "juno import" || command == "juno reconcile"
		for i, word := range words {
			if strings.Contains(word, "://") && !strings.HasPrefix(word, "s3://") {
				continue
			}
			kind := salvage.KindOf(word)
			isInput := readsBooks || i == 0 && (needsDirectory && !readsHistory ||
				(restores || readsHistory) && kind == salvage.Snapshot)
			if advice := adviseOn(word, kind); isInput && advice != "" {
				return fmt.Errorf("%s is %s, %s", salvage.NameOf(word), kind, advice)
			}
		}
		return err
	}
}

// adviseOn returns the remedy for an archive, an export or a snapshot that was given in place of
// another input. It returns "" for other kinds of path.
func adviseOn(path string, kind salvage.Kind) string {
	switch kind {
	case salvage.Archive, salvage.Export:
		return "which must be restored first: juno restore " + shellWord(salvage.NameOf(path)) +
			" NEWDIR"
	case salvage.Snapshot:
		dir := filepath.Join(filepath.Dir(path), "..")
		if salvage.KindOf(dir) != salvage.Directory {
			dir = "DIR"
		}
		return fmt.Sprintf("which needs its ledger's directory. To copy the ledger: juno restore "+
			"%s NEWDIR. To write it to one file: juno snapshot export %[1]s FILE --whole",
			shellWord(dir))
	}
	return ""
}

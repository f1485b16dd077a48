package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"juno/contracts"
	"juno/internal/cli"
)

var hopperCopyVerb = cli.Verb{
	Name: "copy", Args: "CONTRACT...",
	Summary: "copy bundled contracts to files",
	Help: `  juno hopper copy hold      writes hold.hop, and its tests to hold_test.hop

Existing files are not overwritten.
`,
	Setup: cli.NoFlags(hopperCopy),
}

func hopperCopy(_ context.Context, c cli.Console, names []string) error {
	for _, name := range names {
		text, err := contracts.Text(name)
		if err != nil {
			return cli.Usagef("%v", err)
		}
		test, err := contracts.Test(name)
		if err != nil {
			return err
		}
		for _, file := range []struct{ name, text string }{
			{name + ".hop", text}, {name + "_test.hop", test},
		} {
			if err := writeNew(file.name, file.text); err != nil {
				return err
			}
			fmt.Fprintln(c.Out, file.name)
		}
	}
	return nil
}

// writeNew writes a new file, and fails if the file exists.
func writeNew(name, text string) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}

package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"strings"

	"juno/internal/cli"
	"juno/shell"
)

// yesFlag adds --yes to a subcommand that may call confirm.
func yesFlag(set *flag.FlagSet) *bool {
	return set.Bool("yes", false, "go on despite a warning that asks for a confirmation")
}

// confirm asks at a terminal whether to go on despite a warning that was just printed. yes is the
// flag --yes, which answers in advance. Without a terminal and without that flag, the answer is no.
// The error for that answer begins with undone, which says what has not happened.
func confirm(c cli.Console, yes bool, question, undone string) error {
	if yes {
		return nil
	}
	if !shell.IsTerminal(c.In) || !shell.IsTerminal(c.Err) {
		return fmt.Errorf("%s; to go on despite the warning, repeat the command with --yes", undone)
	}
	fmt.Fprintf(c.Err, "%s [y/N] ", question)
	line, _ := bufio.NewReader(c.In).ReadString('\n') // the end of the input means no
	if answer := strings.ToLower(strings.TrimSpace(line)); answer != "y" && answer != "yes" {
		return errors.New(undone)
	}
	return nil
}

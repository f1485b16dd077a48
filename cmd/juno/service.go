package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"juno"
	"juno/internal/cli"
	"juno/internal/cli/logqueue"
)

// services are the subcommands that run until they are stopped.
var services = []string{
	"juno server", "juno gateway", "juno feed", "juno archive", "juno witness serve",
}

// withCommonSetup returns the subcommands below path with what they have in common: all check the
// environment, and services log through a queue.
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
			action := checkingEnvironment(explainingFiles(path, v.Args, setup(set)))
			if slices.Contains(services, path) {
				return asService(path, set, action)
			}
			return action
		}
	}
	return verbs
}

// asService adds --log-format to an action, and runs it so that no state of standard error can
// block or end it.
func asService(path string, set *flag.FlagSet, action cli.Action) cli.Action {
	format := set.String("log-format", "text", "log format: `text` or json")
	return func(ctx context.Context, c cli.Console, words []string) error {
		if *format != "text" && *format != "json" {
			return cli.Usagef("--log-format %.40q: want text or json", *format)
		}
		follow := set.Lookup("follow")
		if follow != nil && follow.Value.String() == "false" && *format == "text" {
			return action(ctx, c, words) // one round, with a progress bar on a terminal
		}
		queue := logqueue.New(c.Err, *format == "json")
		defer queue.Close()
		if c.Err == os.Stderr {
			signal.Ignore(syscall.SIGPIPE)
			log.SetFlags(0)
			log.SetOutput(queue) // net/http logs there
		}
		c.Err = queue
		err := action(ctx, c, words)
		code := cli.Code(err, juno.ErrUnknown)
		if err == nil || code == cli.ExitUsage || errors.As(err, new(cli.ExitCode)) {
			return err
		}
		queue.Fail(fmt.Sprintf("%s: %v", path, err)) // printing it directly could block the exit
		return cli.Exit(int(code))
	}
}

// eventLog returns the structured log of a service.
func eventLog(c cli.Console) *slog.Logger {
	if queue, ok := c.Err.(*logqueue.Log); ok {
		return queue.Logger()
	}
	return slog.New(slog.NewTextHandler(c.Err, nil))
}

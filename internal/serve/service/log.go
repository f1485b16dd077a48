package service

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"os"
	"os/signal"
	"syscall"

	"juno"
	"juno/cluster/statecheck"
	"juno/db"
	"juno/internal/cli"
	"juno/internal/cli/logqueue"
)

// Logged adds the flag --log-format to an action, and sends the action's standard error through a
// queue, so that a blocked or closed standard error cannot block or end it. path is the name of the
// subcommand, with which the message of a failure begins.
//
// An action that has the flag --follow is a service only if that flag is set. Without it, and with
// the format text, the action writes to standard error directly.
func Logged(path string, set *flag.FlagSet, action cli.Action) cli.Action {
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
		// The systemd units do not restart a service that exits with ExitVerify. That is right for
		// a state that differs from the other nodes' states, which needs an operator. It is not
		// right if the state is also known to be damaged: the node has then failed while rebuilding
		// it.
		if errors.Is(err, statecheck.ErrDiffers) && !errors.Is(err, db.ErrDamaged) {
			code = cli.ExitVerify
		}
		queue.Fail(fmt.Sprintf("%s: %v", path, err)) // printing it directly could block the exit
		return cli.Exit(int(code))
	}
}

// EventLog returns the structured log of an action that is [Logged].
func EventLog(c cli.Console) *slog.Logger { return eventLog(c, slog.LevelInfo) }

func eventLog(c cli.Console, level slog.Level) *slog.Logger {
	if queue, ok := c.Err.(*logqueue.Log); ok {
		return queue.LoggerFrom(level)
	}
	return slog.New(slog.NewTextHandler(c.Err, &slog.HandlerOptions{Level: level}))
}

package demo

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"juno/internal/cli"
	"juno/internal/serve"
	"juno/internal/serve/backend"
	"juno/shell"
)

// Tools has what the demo needs from the program juno.
type Tools struct {
	// Call runs a subcommand, as juno would with these arguments.
	Call func(ctx context.Context, c cli.Console, words ...string) error
	// Version is the version of the program.
	Version string
	// HistoryFile is where the shell keeps what was typed.
	HistoryFile string
}

// Verb returns the subcommand juno demo.
func Verb(tools Tools) cli.Verb {
	return cli.Verb{
		Name:    "demo",
		Summary: "run a four-node cluster through load, a crash and verification",
		Help: `  juno demo
  juno demo --dir /tmp/demo --batch
  juno demo --alone
  juno demo --audit books

Runs four juno server processes and one client on this machine, for about half a minute. --alone
uses an embedded ledger instead. The demo ends in the shell, or exits if there is no terminal or
with --batch. It leaves no process running.

--audit only creates an embedded ledger with the invented books that docs/books/AUDIT.md examines.
`,
		Setup: func(set *flag.FlagSet) cli.Action { return setup(set, tools) },
	}
}

func setup(set *flag.FlagSet, tools Tools) cli.Action {
	dir := set.String("dir", "", "create the ledger in this `directory`, and keep it")
	batch := set.Bool("batch", false, "exit at the end instead of opening the shell")
	alone := set.Bool("alone", false, "use an embedded ledger, without a server")
	audit := set.String("audit", "", "create the sample books in this `directory`")
	writer := set.String("writer", "",
		"internal: send payments in this `directory` until killed")
	return func(ctx context.Context, c cli.Console, _ []string) error {
		if *writer != "" {
			return writeUntilKilled(ctx, c, *writer)
		}
		if *audit != "" {
			if err := createSampleBooks(ctx, *audit); err != nil {
				return err
			}
			fmt.Fprintf(c.Out, "sample books in %s\n", *audit)
			return nil
		}
		// A terminal that is closed takes the demo with it, and everything that it has made.
		ctx, stop := signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
		ends := *batch || !shell.IsTerminal(c.In) || !shell.IsTerminal(c.Out)
		run := runCluster
		if *alone {
			run = runAlone
		}
		err := run(ctx, stage{Console: c, tools: tools}, *dir, ends)
		if ctx.Err() != nil && err != nil {
			fmt.Fprintln(c.Err, "\njuno demo: interrupted")
			return cli.ExitInterrupted
		}
		return err
	}
}

// placeFor returns where the demo's ledger goes: a folder in a directory of its own.
func placeFor(dir, name string) (string, error) {
	if dir == "" {
		made, err := os.MkdirTemp("", "juno-demo-")
		if err != nil {
			return "", fmt.Errorf("make a directory for the demo: %w", err)
		}
		dir = made
	}
	path := filepath.Join(dir, name)
	if _, err := os.Stat(path); err == nil {
		return "", fmt.Errorf("%s exists already; give another --dir", path)
	}
	return path, nil
}

// stage is the output of a demo. Every step prints what it does, and its outcome.
type stage struct {
	cli.Console
	tools Tools
	step  int

	conclusions map[use][]string
}

// play runs the steps of a demo.
func (s *stage) play(ctx context.Context, steps ...func(context.Context) error) error {
	started := time.Now()
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.summarize()
	fmt.Fprintf(s.Out, "\nAll of it in %s.\n", time.Since(started).Round(100*time.Millisecond))
	return nil
}

// say prints a heading.
func (s *stage) say(format string, args ...any) {
	s.step++
	fmt.Fprintf(s.Out, "\n%d. %s\n", s.step, fmt.Sprintf(format, args...))
}

func (s *stage) printf(format string, args ...any) {
	fmt.Fprintf(s.Out, "   "+format+"\n", args...)
}

// inner returns the console for a subcommand that the demo runs.
func (s *stage) inner() cli.Console {
	c := s.Console
	c.Out = &indent{w: s.Out, text: "   "}
	return c
}

// show runs texts in the shell as if they were typed, and shows the answers.
func (s *stage) show(ctx context.Context, ledger shell.Ledger, lines ...string) error {
	for _, line := range lines {
		fmt.Fprintf(s.Out, "\n   juno> %s\n", line)
		w := &indent{w: s.Out, text: "   "}
		code := shell.Run(ctx, shell.Options{
			Ledger: ledger, Commands: []string{line}, Stdin: strings.NewReader(""), Stdout: w,
			Stderr: w,
		})
		if err := cli.Exit(code); err != nil {
			return err
		}
	}
	return nil
}

// backendOptions are how the demo opens its ledger.
func (s *stage) backendOptions() backend.Options {
	return backend.Options{Version: s.tools.Version, Err: s.Err}
}

// open hands the shell to the person at the terminal, and serves the ledger meanwhile.
func (s *stage) open(ctx context.Context, ledger shell.Ledger, served backend.Backend) error {
	ports, err := serve.Start(served, serve.Options{
		Flags: serve.Flags{Postgres: serve.PostgresAddress},
		HTTP:  serve.HTTPAddress, AnyPort: true, Version: s.tools.Version, Err: s.Err,
		GenerateToken: true,
	})
	if err != nil {
		return err
	}
	fmt.Fprintf(s.Out, "\nThe ledger in your browser: %s\n", ports.URL())
	if token := ports.Token(); token != "" {
		fmt.Fprintf(s.Out, "Sign in with the token:     %s\n", token)
	}
	fmt.Fprintf(s.Out, "The same for SQL clients:   psql %s\n", ports.PostgresURL())
	fmt.Fprintf(s.Out, "The shell is yours; \\? helps, \\q ends.\n")
	code := shell.Run(ctx, shell.Options{
		Ledger: ledger, HistoryFile: s.tools.HistoryFile, Stdin: s.In, Stdout: s.Out, Stderr: s.Err,
	})
	return errors.Join(cli.Exit(code), ports.Close())
}

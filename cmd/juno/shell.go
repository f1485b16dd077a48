package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/write/transaction"
	"juno/shell"
	"juno/wal"
)

var shellVerb = cli.Verb{
	Name:    "shell",
	Summary: "run commands, SQL and \\ commands",
	Help: `  juno shell books
  juno shell books --as alice \
      -c 'Post ref "rent-1" debit "alice" 12.50 USD, credit "bob" 12.50 USD'
  juno shell books --format json -f report.sql
  juno shell --connect books --as alice
  juno shell books.juno --ledger 3fa0…       an export or an archive, for reading only
  juno shell books --arg who=alice --arg at:index=6 \
      -c 'SELECT balance FROM accounts AS OF :at WHERE name = :who'

In the shell, \? lists what can be typed, and \h NAME explains one command. docs/books/SHELL.md
describes read_csv, temporary views and \copy.

Exit code 4 means that the outcome of a command is unknown. Send it again with the same reference
(ref): it is applied once. See docs/develop/RETRIES.md, which also explains --request.

--arg binds a SQL parameter: NAME=VALUE for :name, 1=VALUE for the first ? or ?1. Values are text,
but :name is a number if it reads like one and its place has no other type. NAME:KIND=VALUE gives
the type: text, int, amount, bool, index, time, bytes, real or null.

The statements of one -c apply atomically, and so do commands and SQL writes between BEGIN; and
COMMIT;. If the input ends before COMMIT, they are discarded and the exit code is 1.

--cosign bob adds bob's signature, for commands that need several. If his key is elsewhere, write
the command to a file with --sign-only FILE. He signs it with --with FILE and the same text after
-c, and the original sender submits it with --with FILE. A command with a ref is then a deal: it can
wait until the deadline of --until, and its sender can --withdraw it. If the deal has an id, any
party can end all proposals with that id by --cancel. See docs/develop/DEALS.md.
` + sourceHelp,
	Args:  "[DIR]",
	Setup: setupShell,
}

// texts is a flag that can be given more than once.
type texts []string

func (t *texts) String() string { return "" }

func (t *texts) Set(s string) error {
	*t = append(*t, s)
	return nil
}

// shellCall holds the flags of one run of juno shell.
type shellCall struct {
	options shell.Options
	texts   texts
	args    texts
	name    string // the client to act as
	request uint64 // number of the first command, if not 0
	terms   terms
}

func setupShell(set *flag.FlagSet) cli.Action {
	var s shellCall
	set.Func("c", "run this `text` as one transaction and exit; may be repeated",
		s.script(s.texts.Set))
	set.Var(&s.args, "arg", "bind a SQL parameter, `name=value`; may be repeated")
	set.Func("f", "run the commands and queries in this `file` and exit; - is standard input",
		s.script(func(name string) error {
			s.options.File = name
			return nil
		}))
	set.StringVar(&s.options.Format, "format", "", "output format: table, csv, json, markdown "+
		"or vertical")
	set.StringVar(&s.name, "as", "", "sign as the client with this `name`")
	set.Uint64Var(&s.request, "request", 0,
		"request `number` of the first command (default: the next unused)")
	read := readFlag(set)
	set.StringVar(&s.options.Transactions, "transactions", "", transaction.ModeUsage)
	set.StringVar(&s.options.Dialect, "dialect", "", "SQL dialect: juno (default) or postgres")
	set.StringVar(&s.options.TimeZone, "timezone", "",
		"time `zone` of SQL, such as Europe/Berlin (default: UTC)")
	s.terms.flags(set)
	far := set.String("connect", "", "connect to the cluster of this client `directory`")
	from := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if from.path, _, err = place(words, *far, ""); err != nil {
			return err
		}
		if err := refuseEmpty(set, "as"); err != nil {
			return err
		}
		ledger := sessionSource{source: from, far: *far != "", name: s.name}
		if err := ledger.setRead(set, *read); err != nil {
			return err
		}
		if done, err := s.terms.begin(ctx, c, from.path, s.name, &s.texts); done || err != nil {
			return err
		}
		s.options.Commands, s.options.Args = s.texts, s.args
		s.options.HistoryFile = historyFile()
		return ledger.with(ctx, c, func(d *backend.Session) error { return s.run(ctx, c, d) })
	}
}

// script returns the function that reads a flag -c or -f, and passes its value to keep. It refuses
// what would not run as it is written: the file runs last, and an empty value most likely comes
// from an unset variable.
func (s *shellCall) script(keep func(string) error) func(string) error {
	return func(value string) error {
		switch {
		case value == "":
			return errors.New("it is empty")
		case s.options.File != "":
			return errors.New(`no -c or -f may follow -f; run a file earlier with -c '\i FILE'`)
		}
		return keep(value)
	}
}

// run runs the shell in a session. With --sign-only or --read-deal, it only performs that action.
func (s *shellCall) run(ctx context.Context, c cli.Console, session *backend.Session) error {
	if len(s.texts) == 0 && s.options.File == "" {
		// An interactive shell opens the ledger now, so that an error appears before the first
		// prompt.
		switch err := session.Open(); {
		case errors.Is(err, wal.ErrCorrupt):
			fmt.Fprintf(c.Err, "warning: %v; \\verify finds the first bad entry\n", err)
		case err != nil:
			return err
		}
	}
	if s.terms.signOnly != "" {
		return s.terms.write(ctx, c, session, juno.RequestID(s.request), s.texts)
	}
	if s.terms.readDeal != "" {
		file, err := readChange(s.terms.readDeal)
		if err != nil {
			return err
		}
		// The zero id means that the reader's own key is not known.
		return s.terms.Show(ctx, session, file, juno.KeyID{}, c.Out)
	}
	session.Cosign = &s.terms.Sender
	session.SetRequest(juno.RequestID(s.request))
	s.options.Ledger = session.Shell()
	s.options.Stdin, s.options.Stdout, s.options.Stderr = c.In, c.Out, c.Err
	defer s.terms.noteOpenDeal(c)
	code := shell.Run(ctx, s.options)
	// The exit code 1 would say that the write has failed.
	if code <= shell.ExitFailed && session.HasSent() && cli.OutputLost(c.Out) {
		return cli.ExitUnknown
	}
	if code == shell.ExitFailed && !session.HasSent() && cli.ReaderGone(c.Out) {
		return nil // package cli gives the exit code of SIGPIPE
	}
	if code == 0 && s.terms.withdraw != "" {
		printWarnings(c, s.terms.WithdrawalWarnings(ctx, session, s.terms.ending))
	}
	return cli.Exit(code)
}

// historyFile returns the path of the shell's input history, which all ledgers share. It returns ""
// if the user has no home directory.
func historyFile() string {
	home, err := os.UserHomeDir()
	if err != nil {
		return ""
	}
	return filepath.Join(home, ".juno_history")
}

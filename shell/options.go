package shell

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"juno/internal/query"
	"juno/internal/write/transaction"
)

// Options configure a run of the shell.
type Options struct {
	Ledger Ledger
	// Commands are texts to run, each as if typed (-c). File is run after them (-f); "-" is
	// Stdin. If there is neither, Stdin is read: a person at a terminal, or a script.
	Commands []string
	File     string
	// Args are values for SQL parameters (--arg): name=value or 1=value, and name:kind=value for a
	// value that is not a text.
	Args []string
	// Format is how answers are printed; empty stands for FormatTable.
	Format string
	// Transactions is the setting juno.transactions: "strict" (default) or "immediate".
	Transactions string
	// HistoryFile keeps what was entered for the next session; empty: nothing is kept.
	HistoryFile string

	Stdin          io.Reader // nil stands for os.Stdin, and so on
	Stdout, Stderr io.Writer
	Getenv         func(string) string
	// Now is the clock that statements are timed with; nil stands for time.Now.
	Now func() time.Time

	// Dialect and TimeZone apply to the SQL statements; see juno.Query.
	Dialect, TimeZone string
}

func (o *Options) fill() {
	if o.Stdin == nil {
		o.Stdin = os.Stdin
	}
	if o.Stdout == nil {
		o.Stdout = os.Stdout
	}
	if o.Stderr == nil {
		o.Stderr = os.Stderr
	}
	if o.Getenv == nil {
		o.Getenv = os.Getenv
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Format == "" {
		o.Format = string(FormatTable)
	}
}

// Run runs the shell. It returns when the texts, the file or the input are done, at \q, at the
// first statement of a script that fails, and soon after ctx is done, unless it is blocked in
// reading a script. The result is the exit code of the process. A transaction that is still open is
// rolled back, which counts as a failure if it has written.
//
// Run handles the signals of the process while it runs. On a terminal, Ctrl-C (SIGINT) cancels the
// running statement and not the shell, even if ctx comes from signal.NotifyContext and ends at
// SIGINT. SIGTERM and SIGHUP end the shell and restore the terminal.
func Run(ctx context.Context, o Options) (code int) {
	o.fill()
	format, err := ParseFormat(o.Format)
	mode, errMode := transaction.ParseMode(o.Transactions)
	sql := query.Settings{Dialect: o.Dialect, TimeZone: o.TimeZone}
	if err := cmp.Or(err, errMode, sql.Check(), checkZone(o.TimeZone)); err != nil {
		fmt.Fprintf(o.Stderr, "juno: %v\n", err)
		return ExitUsage
	}
	ctx, stop := ownSignals(ctx)
	defer stop()
	s := newSession(o, format)
	defer s.close()
	s.mode, s.initialMode = mode, mode
	s.sql, s.initialZone = sql, o.TimeZone
	defer func() { code = s.abandon(code) }()
	if err := s.bindings.parseArgs(o.Args); err != nil {
		fmt.Fprintf(o.Stderr, "juno: %v\n", err)
		return ExitUsage
	}
	defer s.warnUnused()
	stdin, inTerminal := terminal(o.Stdin)
	switch {
	case len(o.Commands) > 0 || o.File != "":
		return s.batch(ctx, o)
	case inTerminal && s.screen.outTerminal:
		return s.converse(ctx, o, stdin)
	}
	return s.guarded(ctx, func(ctx context.Context) error {
		return s.script(ctx, "stdin", o.Stdin)
	})
}

// batch runs the texts of -c and the file of -f.
func (s *session) batch(ctx context.Context, o Options) int {
	return s.guarded(ctx, func(ctx context.Context) error {
		for _, text := range o.Commands {
			if err := s.text(ctx, text); err != nil {
				return err
			}
		}
		switch o.File {
		case "":
			return nil
		case "-":
			return s.script(ctx, "stdin", o.Stdin)
		}
		return s.include(ctx, o.File)
	})
}

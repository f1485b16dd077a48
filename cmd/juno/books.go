package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"sync"

	"juno"
	"juno/internal/admin/bookroot"
	"juno/internal/cli"
	"juno/shell"
)

// booksFlag adds --books to a subcommand that otherwise works on one directory.
func booksFlag(set *flag.FlagSet) *string {
	return set.String("books", "", "work on every book in this `directory`, as served by juno "+
		"gateway --books")
}

// checkBooksCall reports whether --books is given, and checks the positional arguments. With the
// flag, the argument DIR must be left out. after names the argument that follows DIR, such as
// "COPY", or is empty if there is none. excluded are the flags that need a single ledger, and are
// refused with --books.
func checkBooksCall(
	set *flag.FlagSet, words []string, after string, excluded ...string,
) (books bool, _ error) {
	books = cli.GivenFlags(set)["books"]
	want := len(strings.Fields(after))
	if !books {
		want++
	}
	if len(words) != want {
		return books, cli.Usagef("want %s, or %s", strings.TrimSpace("DIR "+after),
			strings.TrimSpace("--books ROOT "+after))
	}
	if !books {
		return false, nil
	}
	return true, errors.Join(refuseEmpty(set, "books"), refuseWithBooks(set, excluded...))
}

// refuseWithBooks fails if one of the named flags is given.
func refuseWithBooks(set *flag.FlagSet, names ...string) error {
	given := cli.GivenFlags(set)
	for _, name := range names {
		if given[name] {
			return cli.Usagef("--%s does not go with --books: use it on one book, as ROOT/NAME",
				name)
		}
	}
	return nil
}

// eachBook calls do for every book, with a console that begins each line with the book's name. It
// prints the error of a book, and goes on with the next one. The result is a *booksError if any
// book has failed, unless the command was interrupted.
func eachBook(
	ctx context.Context, c cli.Console, books []bookroot.Book,
	do func(c cli.Console, b bookroot.Book) error,
) error {
	failures := &booksError{total: len(books), code: cli.ExitFailed}
	for _, b := range books {
		if ctx.Err() != nil {
			return fmt.Errorf("stopped before the book %s: %w", juno.Clean(b.Name), ctx.Err())
		}
		named := bookConsole(c, b.Name)
		err := explainOpenBook(do(named, b))
		if err == nil {
			continue
		}
		// An exit code means that do has printed its own message.
		if !errors.As(err, new(cli.ExitCode)) {
			fmt.Fprintf(named.Err, "failed: %v\n", err)
		}
		failures.names = append(failures.names, juno.Clean(b.Name))
		if cli.Code(err) == cli.ExitVerify {
			failures.code = cli.ExitVerify
		}
	}
	if len(failures.names) == 0 {
		return nil
	}
	if errors.Is(ctx.Err(), context.Canceled) {
		return ctx.Err()
	}
	return failures
}

// booksError lists the books for which a subcommand has failed.
type booksError struct {
	names []string
	total int
	code  cli.ExitCode // ExitVerify if any book has failed with that code
}

// Error implements error.
func (e *booksError) Error() string {
	return fmt.Sprintf("%d of %d books failed: %s", len(e.names), e.total,
		strings.Join(e.names, ", "))
}

// exitWithBooks turns the result of eachBook into the last message and the exit code.
func exitWithBooks(c cli.Console, err error) error {
	var failures *booksError
	if !errors.As(err, &failures) {
		return err
	}
	fmt.Fprintln(c.Err, failures)
	return failures.code
}

// bookConsole returns a console whose lines begin with the name of a book.
func bookConsole(c cli.Console, name string) cli.Console {
	prefix := juno.Clean(name) + ": "
	c.Out = &linePrefixer{to: c.Out, prefix: prefix}
	c.Err = &linePrefixer{to: c.Err, prefix: prefix}
	return c
}

// withTerminal gives a book's console the standard error of the process, if that is a terminal,
// because a subcommand asks for a confirmation only at a terminal. The lines then have no prefix,
// so a heading names the book.
func withTerminal(book, process cli.Console, name string) cli.Console {
	if shell.IsTerminal(process.Err) {
		fmt.Fprintf(process.Err, "%s:\n", juno.Clean(name))
		book.Err = process.Err
	}
	return book
}

// linePrefixer writes a prefix before every line.
type linePrefixer struct {
	to     io.Writer
	prefix string

	// mu is needed because progress and warnings are printed by different goroutines.
	mu     sync.Mutex
	inLine bool
}

// Write implements io.Writer.
func (p *linePrefixer) Write(text []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []byte
	for line := range bytes.Lines(text) {
		if !p.inLine {
			out = append(out, p.prefix...)
		}
		out, p.inLine = append(out, line...), !bytes.HasSuffix(line, []byte("\n"))
	}
	if _, err := p.to.Write(out); err != nil {
		return 0, err
	}
	return len(text), nil
}

// forBooks adds --books to a subcommand whose only argument is DIR. With the flag, the subcommand
// runs once for each book. excluded are the flags that need a single ledger.
func forBooks(
	setup func(*flag.FlagSet) cli.Action, excluded ...string,
) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		action, root := setup(set), booksFlag(set)
		return func(ctx context.Context, c cli.Console, words []string) error {
			if all, err := checkBooksCall(set, words, "", excluded...); err != nil {
				return err
			} else if !all {
				return action(ctx, c, words)
			}
			books, err := bookroot.List(*root, warnTo(c))
			if err != nil {
				return err
			}
			run := func(named cli.Console, b bookroot.Book) error {
				if b.Problem != nil {
					return b.Problem
				}
				return action(ctx, withTerminal(named, c, b.Name), []string{b.Path})
			}
			return exitWithBooks(c, eachBook(ctx, c, books, run))
		}
	}
}

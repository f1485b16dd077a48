package cli

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
)

// Program is a command-line program with subcommands.
type Program struct {
	Name  string
	About string // one sentence
	Verbs []Verb
	// Notes end the man page, after the common exit codes. They are written in troff's man macros.
	Notes string
	// Unknown lists the errors that mean that the outcome of a command is unknown. They end the
	// process with ExitUnknown.
	Unknown []error
	// Suggest returns advice for a word that names no verb, or "". It may be nil.
	Suggest func(word string, verbs []Verb) string
}

// Run runs the verb that the arguments name, prints its error, and returns the exit code. A verb
// whose standard output could not be written has failed.
func (p *Program) Run(ctx context.Context, c Console, args []string) ExitCode {
	if len(args) == 0 {
		p.list(c.Err)
		return ExitUsage
	}
	out := &checkedOutput{to: c.Out}
	c.Out = out
	path, err := p.call(ctx, c, args)
	err = out.verdict(err, path, c.Err)
	switch {
	// There is nothing to print: a subcommand that returns an ExitCode has printed its own
	// messages.
	case err == nil, errors.As(err, new(ExitCode)):
	case isUsage(err):
		fmt.Fprintf(c.Err, "%s: %v\nsee: %s help%s\n", path, err, p.Name, path[len(p.Name):])
	default:
		fmt.Fprintf(c.Err, "%s: %v\n", path, err)
	}
	return Code(err, p.Unknown...)
}

// Call runs a subcommand as part of another one: its error is returned and not printed.
func (p *Program) Call(ctx context.Context, c Console, args ...string) error {
	_, err := p.call(ctx, c, args)
	return err
}

// call runs a subcommand. It also returns the subcommand's full name, such as "juno init".
func (p *Program) call(ctx context.Context, c Console, args []string) (path string, err error) {
	switch args[0] {
	case "help", "-h", "-help", "--help":
		return p.Name, p.help(c.Out, args[1:])
	case "-version", "--version":
		args = append([]string{"version"}, args[1:]...)
	}
	path = p.Name
	v := find(p.Verbs, args[0])
	if v == nil {
		return path, Usagef("no subcommand %.40q%s", args[0], p.suggestion(args[0]))
	}
	path += " " + v.Name
	// Descend to the innermost subcommand, such as export in "juno snapshot export".
	for args = args[1:]; len(v.Verbs) > 0; {
		inner, rest, err := v.choose(args)
		if errors.Is(err, flag.ErrHelp) {
			v.help(c.Out, path)
			return path, nil
		}
		if err != nil {
			return path, err
		}
		v, args = inner, rest
		path += " " + v.Name
	}
	set, action := v.flags()
	words, err := parse(set, args)
	if errors.Is(err, flag.ErrHelp) {
		v.help(c.Out, path)
		return path, nil
	}
	if err == nil {
		err = v.checkWords(words)
	}
	if err != nil {
		return path, err
	}
	return path, action(ctx, c, words)
}

// suggestion returns the advice for an unknown subcommand, after "; ", or "" if there is none.
func (p *Program) suggestion(word string) string {
	if p.Suggest == nil {
		return ""
	}
	return strings.TrimSuffix("; "+p.Suggest(word, p.Verbs), "; ")
}

// help prints the help of the program, or of the verb that the words name.
func (p *Program) help(w io.Writer, words []string) error {
	if len(words) == 0 {
		p.list(w)
		return nil
	}
	at := Verb{Verbs: p.Verbs}
	path := p.Name
	for _, word := range words {
		v := find(at.Verbs, word)
		if v == nil {
			advice := ""
			if path == p.Name {
				advice = p.suggestion(word)
			}
			return Usagef("no subcommand %.40q after %s%s", word, path, advice)
		}
		at = *v
		path += " " + word
	}
	at.help(w, path)
	return nil
}

// list prints the verbs with their summaries.
func (p *Program) list(w io.Writer) {
	fmt.Fprintf(w, "%s\n", p.About)
	for i, v := range p.Verbs {
		if p.beginsGroup(i) {
			fmt.Fprintf(w, "\n%s:\n", cmp.Or(v.group, "Subcommands"))
		}
		fmt.Fprintf(w, "  %s %-10s %s\n", p.Name, v.Name, v.Summary)
	}
	fmt.Fprintf(w, "\n%s help SUBCOMMAND shows its examples and flags.\n", p.Name)
}

// beginsGroup reports whether verb i is the first under its heading.
func (p *Program) beginsGroup(i int) bool {
	return i == 0 || p.Verbs[i].group != p.Verbs[i-1].group
}

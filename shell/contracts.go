package shell

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno"
)

// contracts returns the shell commands that inspect programs and the effects of ledger commands.
func contracts() []*backslashCommand {
	return []*backslashCommand{
		{
			name: "source", usage: "module[@version]", help: "show the source of a contract module",
			least: 1, most: 1, argument: argumentModule, run: (*session).moduleSource,
		},
		{
			name: "diff", usage: "N | [--why] (FROM TO [query] | receipt)", raw: true,
			help: "show what an entry or a range has changed", run: (*session).diff,
		},
		{
			name: "gas", usage: "command", raw: true, run: (*session).gas,
			help: "dry run: show a command's effects and gas",
		},
		{
			name: "why", usage: "[N]", most: 1, run: (*session).why,
			help: "explain entry N's refusal, or your last one",
		},
	}
}

// moduleSource is \source.
func (s *session) moduleSource(ctx context.Context, args []string) error {
	name, version, versioned := strings.Cut(args[0], "@")
	q := juno.Query{
		Text: "SELECT source FROM modules WHERE name = ? AND current",
		Args: juno.Args(textValue(name)),
	}
	if versioned {
		n, err := strconv.ParseInt(version, 10, 32)
		if err != nil {
			return fmt.Errorf("%s: want module@version, as hold@2", clip(args[0]))
		}
		q.Text = "SELECT source FROM modules WHERE name = ? AND version = ?"
		q.Args = juno.Args(textValue(name), integerValue(n))
	}
	text, found, err := s.cell(ctx, q)
	if err != nil {
		return err
	}
	if !found {
		return fmt.Errorf("there is no module %s; SELECT name, version FROM modules shows them",
			clip(args[0]))
	}
	return s.print(text)
}

// cell returns the first cell of an answer.
func (s *session) cell(ctx context.Context, q juno.Query) (text string, found bool, err error) {
	rows, err := s.read(ctx, q)
	if err != nil {
		return "", false, &failedStatement{q.Text, err}
	}
	defer rows.Close()
	if values, ok := rows.Next(); ok {
		return values[0].Text, true, nil
	}
	return "", false, rows.Err()
}

// print prints a text unchanged, except that it is cleaned for a terminal.
func (s *session) print(text string) error {
	out, err := s.output()
	if err != nil {
		return err
	}
	if out.look.terminal {
		text = cleanLines(text)
	}
	_, _ = out.WriteString(strings.TrimSuffix(text, "\n") + "\n")
	return errors.Join(out.Flush(), out.close())
}

// gas is \gas.
func (s *session) gas(ctx context.Context, args []string) error {
	client := s.ledger.Identity().Client
	switch {
	case args[0] == "":
		return errors.New(`usage: \gas command, as \gas Post debit "a" 5 USD, credit "b" 5 USD`)
	case client == "":
		return errors.New("this shell has no key; EXPLAIN CALL command AS client says for whom")
	}
	if err := s.bindings.checkCommand(args[0]); err != nil {
		return err
	}
	return s.ask(ctx, "EXPLAIN CALL "+s.respelledCommand(args[0])+" AS "+client, s.format)
}

// reads reports whether a command is a Hopper program whose text shows no sign of a change. A
// program that changes something calls a function whose name ends in !, or deploys a module. The
// test is textual, so a ! in a string also makes it false.
func reads(text string) bool {
	return strings.HasPrefix(text, "(") && !strings.Contains(text, "!") &&
		!strings.Contains(text, "(module") && juno.CommandLanguage(text) == juno.LanguageHopper
}

// evaluate answers a program that only reads, without a key and without an entry in the log.
func (s *session) evaluate(ctx context.Context, program string) error {
	return s.ask(ctx, "SELECT hopper(?) AS value", s.format, juno.Args(textValue(program))...)
}

// why is \why.
func (s *session) why(ctx context.Context, args []string) error {
	q := juno.Query{
		Text: "SELECT 'entry ' || log_index || ': ' || error_code || ' ' || result FROM commands " +
			"WHERE client = ? AND status = 'refused' ORDER BY log_index DESC LIMIT 1",
		Args: juno.Args(textValue(s.ledger.Identity().Client)),
	}
	none := "none of your commands in the log was refused"
	if len(args) > 0 {
		n, err := parseIndex(args[0])
		if err != nil {
			return err
		}
		q.Text = "SELECT error_code || ' ' || result FROM commands " +
			"WHERE log_index = ? AND status = 'refused'"
		q.Args = juno.Args(juno.IndexValue(juno.Index(n)))
		none = fmt.Sprintf("entry %d is no refused command", n)
	}
	text, found, err := s.cell(ctx, q)
	if err == nil && !found {
		text = none
	}
	if found {
		text += advice(text)
	}
	if err != nil {
		return err
	}
	return s.print(text)
}

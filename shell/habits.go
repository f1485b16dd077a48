package shell

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"juno/internal/command/syntax"

	"juno/internal/sys/home"
	"juno/internal/text/lazy"
)

// This file has the commands that people know from psql and sqlite3.

// dotCommand is a command of sqlite3. It has either a backslash command that does the same, or
// advice.
type dotCommand struct{ name, backslash, advice string }

var dotCommands = []dotCommand{
	{name: "tables", backslash: "dt"},
	{name: "schema", backslash: "d"},
	{name: "mode", backslash: "format"},
	{name: "output", backslash: "o"},
	{name: "read", backslash: "i"},
	{name: "timer", backslash: "timing"},
	{name: "databases", backslash: "status"},
	{name: "shell", backslash: "!"},
	{name: "help", backslash: "?"},
	{name: "quit", backslash: "q"},
	{name: "exit", backslash: "q"},
	{name: "headers", advice: `results always have a header; \copy has the option HEADER false`},
	{name: "once", advice: `end the query with \g FILE`},
	{name: "import", advice: importHint},
	{name: "dump", advice: "juno export --format sql writes a table, and juno backup the ledger"},
	{name: "open", advice: "quit, and run juno shell DIR"},
}

// sqliteModes are sqlite3's names of formats, where they differ.
var sqliteModes = map[string]Format{
	"box": FormatTable, "column": FormatTable, "line": FormatVertical,
}

func isDot(line string) bool {
	return len(line) > 1 && line[0] == '.' && 'a' <= line[1] && line[1] <= 'z'
}

// dot runs a dot command. As in sqlite3, its name may be shortened.
func (s *session) dot(ctx context.Context, u unit) error {
	line := trimSemicolon(u.text[1:])
	name := firstWord(line)
	rest := strings.TrimSpace(line[len(name):])
	i := slices.IndexFunc(dotCommands,
		func(d dotCommand) bool { return strings.HasPrefix(d.name, name) })
	if i < 0 {
		return fmt.Errorf(`no command .%s; \? shows what there is`, clip(name))
	}
	d := dotCommands[i]
	switch {
	// Results always have a header, so there is nothing to do.
	case d.name == "headers" && rest == "on":
		return nil
	case d.advice != "":
		return fmt.Errorf(".%s is not supported: %s", clip(line), d.advice)
	case d.name == "mode" && sqliteModes[rest] != "":
		rest = string(sqliteModes[rest])
	case d.name == "tables":
		rest = strings.ReplaceAll(rest, "%", "*")
	case d.name == "output" && rest == "stdout":
		rest = ""
	}
	return s.backslash(ctx, unit{text: d.backslash + " " + rest})
}

// sendMark matches \g, \gx and \gset at the end of a line, and the argument after them.
var sendMark = lazy.Regexp(`\\(gx|gset|g)(?:\s+([^\s'";]+|:?'[^']+'))?\s*;?\s*$`)

// The commands that end a query in place of a semicolon.
const (
	markShow     = "g"
	markVertical = "gx"
	markStore    = "gset"
)

// sending says how a statement was ended, such as \gx out.txt. The zero value is a semicolon.
type sending struct {
	mark string
	// argument is the file for the result, or the prefix of the variables of \gset.
	argument string
}

// cutSendMark returns a line of SQL with a semicolon in place of its sendMark, if it ends with one.
func (a *assembler) cutSendMark(line string) (string, sending) {
	if !strings.Contains(line, `\g`) || a.program {
		return line, sending{}
	}
	m := sendMark().FindStringSubmatch(line)
	if m == nil {
		return line, sending{}
	}
	before := strings.TrimSuffix(line, m[0])
	text := strings.TrimLeft(a.pending+"\n"+before, " \t\n")
	if !syntax.BeginsSQL(text) || a.reader.Detect(text).Command {
		return line, sending{}
	}
	// The \g counts only outside strings and comments, which is where a semicolon would end the
	// statement.
	all := a.reader.Split(text + ";x")
	if len(all) < 2 || all[len(all)-1].Offset != len(text)+1 {
		return line, sending{}
	}
	return before + ";", sending{m[1], m[2]}
}

// send runs a statement, and shows its result as u.sending says.
func (s *session) send(ctx context.Context, u unit) (err error) {
	format, file := s.format, s.file
	defer func() { s.format, s.file = format, file }()
	if u.sending.mark == markVertical {
		s.format = FormatVertical
	}
	if u.sending.argument == "" || u.sending.mark == markStore {
		return s.query(ctx, u)
	}
	if s.file, err = os.Create(home.Expand(u.sending.argument)); err != nil {
		return err
	}
	err = s.query(ctx, u)
	return errors.Join(err, s.file.Close())
}

// sendTyped is send for a statement from the input, whose mark has its argument as it was typed.
func (s *session) sendTyped(ctx context.Context, u unit) error {
	arg, _, err := s.bindings.cutArgument(u.sending.argument)
	if err != nil {
		return err
	}
	u.sending.argument = arg.text
	return s.send(ctx, u)
}

// resend returns the function for a mark without a statement before it. It repeats the last query,
// and never a write.
func resend(mark string) func(*session, context.Context, []string) error {
	return func(s *session, ctx context.Context, args []string) error {
		if s.lastQuery == "" {
			return errors.New("there is no query to repeat: run a SELECT first")
		}
		return s.send(ctx, unit{text: s.lastQuery, sending: sending{mark, strings.Join(args, "")}})
	}
}

// system is \!. A script cannot use it, so running another person's SQL file starts no program.
func (s *session) system(_ context.Context, args []string) error {
	switch {
	case !s.interactive || s.depth > 0:
		return errors.New(`\! works only at the prompt of a terminal`)
	case args[0] == "":
		return errors.New(`usage: \! command`)
	}
	if err := s.release(); err != nil {
		return err
	}
	cmd := exec.Command("sh", "-c", args[0])
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, s.screen.outFile, os.Stderr
	return cmd.Run()
}

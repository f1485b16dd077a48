package shell

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"juno"
)

// argumentKind selects how Tab completes the argument of a backslash command.
type argumentKind uint8

const (
	argumentNone argumentKind = iota
	argumentTable
	argumentAccount
	argumentFile
	argumentWord
	argumentModule
)

// where selects the kinds of ledger for which a shell command is available.
type where uint8

const (
	everywhere  where = iota
	localOnly         // the ledger is in this process
	clusterOnly       // a cluster answers
)

// offers reports whether a command is available for the given ledger.
func (w where) offers(ledger Ledger) bool {
	switch w {
	case localOnly:
		return !ledger.Identity().Remote
	case clusterOnly:
		_, cluster := ledger.(Cluster)
		return cluster
	}
	return true
}

// backslashCommand is one command of the shell itself.
type backslashCommand struct {
	name     string
	usage    string // the syntax of the arguments
	help     string // one line
	argument argumentKind
	words    []string // the choices for argumentWord
	least    int      // the least and the most arguments
	most     int
	// raw is true if the only argument is the rest of the line, which is not split or unquoted.
	raw bool
	// where selects the ledgers for which help and completion offer the command.
	where where
	run   func(s *session, ctx context.Context, args []string) error
}

// backslashes lists the commands in the order that \? shows. It is filled by init, because the
// command \? refers to this list, which would be an initialization cycle.
var backslashes []*backslashCommand

func init() {
	backslashes = append(backslashes, &backslashCommand{
		name: "?", help: "this help", run: (*session).help,
	}, &backslashCommand{
		name: "h", usage: "[name]", help: "show a command's syntax, and an example", raw: true,
		argument: argumentWord, words: topicNames(), run: (*session).helpOn,
	})
	backslashes = slices.Concat(backslashes, inspections(), contracts(), results(),
		variables(), settings())
}

// inspections returns the commands that inspect the ledger, or take a snapshot of it.
func inspections() []*backslashCommand {
	return []*backslashCommand{
		{
			name: "d", usage: "[name]", help: "list tables, or describe a table or function",
			most:     1,
			argument: argumentTable, run: (*session).describe,
		},
		{
			name: "d+", usage: "[name]", help: "also show keys, values and hidden columns",
			most: 1, argument: argumentTable, run: (*session).describeMore,
		},
		{name: "dv", help: "list temporary views", run: (*session).listViews},
		{
			name: "dt", usage: "[pattern]", help: "list tables; * and ? are wildcards", most: 1,
			argument: argumentTable, run: (*session).listTables,
		},
		{
			name: "df", usage: "[word]", help: "list SQL functions, or those that match a " +
				"word", most: 1,
			run: (*session).describeFunctions,
		},
		{
			name: "accounts", usage: "[prefix]", help: "accounts and their balances", most: 1,
			argument: argumentAccount, run: (*session).accounts,
		},
		{
			name: "log", usage: "[account] [n]", raw: true, argument: argumentAccount,
			help: "show the last 10 or n entries, or an account's", run: (*session).log,
		},
		{
			name: "tx", usage: "N | reference", raw: true, run: (*session).tx,
			help: "show an entry, also by reference or payment id",
		},
		{
			name: "receipt", usage: "[N | file]", most: 1, run: (*session).receipt,
			help: "prove entry N or the last query, as JSON",
		},
		{
			name: "verify", usage: "[from to]", most: 2, run: (*session).verify, where: localOnly,
			help: "verify the ledger, or the entries from <= N < to",
		},
		{name: "nodes", help: "list the nodes and their progress", run: (*session).nodes},
		{name: "status", help: "show the ledger's status", run: (*session).status},
		{
			name: "snapshot", usage: "[list]", help: "create a snapshot, or list the snapshots",
			most: 3, argument: argumentWord, words: []string{"list"}, run: (*session).snapshot,
			where: localOnly,
		},
	}
}

// results returns the commands that redirect the result of one query.
func results() []*backslashCommand {
	return []*backslashCommand{
		{
			name: "copy", usage: "table|(query) TO file", raw: true, run: (*session).copyCommand,
			argument: argumentTable, help: "write rows to a file as CSV, JSON or Markdown",
		},
		{
			name: "g", usage: "[file]", most: 1, argument: argumentFile, run: resend(markShow),
			help: "end a query, or repeat the last one",
		},
		{
			name: "gx", usage: "[file]", most: 1, argument: argumentFile, run: resend(markVertical),
			help: "the same, and show each row vertically",
		},
	}
}

// settings returns the commands that configure or control the shell itself.
func settings() []*backslashCommand {
	onOff := []string{"on", "off"}
	formats := make([]string, len(Formats))
	for i, f := range Formats {
		formats[i] = string(f)
	}
	return []*backslashCommand{
		{
			name: "timing", usage: "[on|off]", help: "show elapsed times", most: 1,
			argument: argumentWord, words: onOff, run: (*session).setTiming,
		},
		{
			name: "quorum", usage: "[on|off]", most: 1, argument: argumentWord, words: onOff,
			help: "use quorum reads, or local reads from one node", run: (*session).setQuorum,
			where: clusterOnly,
		},
		{
			name: "format", usage: "[" + strings.Join(formats, "|") + "]", most: 1,
			help: "set the output format", argument: argumentWord, words: formats,
			run: (*session).setFormat,
		},
		{
			name: "x", usage: "[on|off|auto]", most: 1, argument: argumentWord, words: onOff,
			help: "show each row vertically", run: (*session).setExpanded,
		},
		{
			name: "dialect", usage: "[juno|postgres]", most: 1, argument: argumentWord,
			words: []string{juno.DialectJuno, juno.DialectPostgres},
			help:  "set the SQL dialect", run: (*session).setDialect,
		},
		{
			name: "request", usage: "[N]", most: 1, run: (*session).setRequest,
			help: "set the next request number; see docs/develop/RETRIES.md",
		},
		{
			name: "places", usage: "[on|off]", most: 1, argument: argumentWord, words: onOff,
			help: "pad amounts, and show fractions as decimals", run: (*session).setPlaces,
		},
		{
			name: "pager", usage: "[on|off|auto]", help: "show all, no or long results in $PAGER",
			most: 1, argument: argumentWord, words: []string{"on", "off", "auto"},
			run: (*session).setPager,
		},
		{
			name: "watch", usage: "[seconds]", most: 1, run: (*session).watch,
			help: "repeat the last query until Ctrl-C",
		},
		{
			name: "i", usage: "file", help: "run a file", least: 1, most: 1,
			argument: argumentFile, run: (*session).includeFile,
		},
		{
			name: "o", usage: "[file]", most: 1, argument: argumentFile, run: (*session).setOutput,
			help: "send results to a file, or back to the terminal",
		},
		{
			name: "bind", usage: "[name=]value …", raw: true, run: (*session).bind,
			help: "bind ?, ?1 or :name in SQL; text, or n:int=1",
		},
		{name: "e", help: "edit the last query in $EDITOR", run: (*session).editLast},
		{
			name: "history", usage: "[n]", help: "show the input history", most: 1,
			run: (*session).showHistory,
		},
		{name: "!", usage: "command", help: "run a program", raw: true, run: (*session).system},
		{name: "q", help: "quit (or Ctrl-D)", run: (*session).quit},
	}
}

func (s *session) quit(context.Context, []string) error { return errQuit }

func (b *backslashCommand) synopsis() string {
	return strings.TrimSpace(`\` + b.name + " " + b.usage)
}

func findBackslash(name string) *backslashCommand {
	if name == "help" { // as in psql
		name = "h"
	}
	for _, b := range backslashes {
		if b.name == name {
			return b
		}
	}
	return nil
}

// backslash runs a backslash command.
func (s *session) backslash(ctx context.Context, u unit) error {
	// The name of a raw command ends at a blank or a parenthesis, as in \copy(SELECT …). It gets
	// the rest of the line without any splitting.
	end := strings.IndexAny(u.text+" ", " \t(")
	name := strings.TrimSuffix(u.text[:end], ";")
	if err := s.checkImplicit(name); err != nil {
		return err
	}
	if b := findBackslash(name); b != nil && b.raw {
		return b.run(s, ctx, []string{strings.TrimSpace(u.text[end:])})
	}
	arguments, err := s.bindings.splitArguments(u.text)
	if err != nil {
		return err
	}
	var fields []string
	for _, a := range arguments {
		fields = append(fields, a.text)
	}
	if len(fields) == 0 {
		return errors.New(`\ alone is no command; \? shows what there is`)
	}
	b := findBackslash(fields[0])
	if b == nil {
		return fmt.Errorf(`no command \%s; %s`, fields[0], suggestion(fields[0]))
	}
	args := fields[1:]
	if len(args) < b.least || len(args) > b.most {
		return errors.New("usage: " + b.synopsis())
	}
	return b.run(s, ctx, args)
}

// suggestion returns a hint for an unknown command: the commands whose names begin with it, or have
// several characters and are a prefix of it.
func suggestion(name string) string {
	var near []string
	for _, b := range backslashes {
		if hasPrefixFold(b.name, name) || (hasPrefixFold(name, b.name) && len(b.name) > 1) {
			near = append(near, `\`+b.name)
		}
	}
	if len(near) == 0 {
		return `\? shows what there is`
	}
	return "perhaps " + listed(near)
}

// argument is one argument of a backslash command, without its quotes.
type argument struct {
	text string
	// isText is true if it was in quotes, or has a variable that is a text. It is then no number.
	isText bool
}

// splitArguments splits a text at blanks, except inside an argument of the form '…' or "…". A
// semicolon at the end is dropped, since people type it out of habit.
func (b *bindings) splitArguments(text string) (args []argument, _ error) {
	for text = trimSemicolon(text); text != ""; {
		arg, rest, err := b.cutArgument(text)
		if err != nil {
			return nil, err
		}
		args, text = append(args, arg), rest
	}
	return args, nil
}

// cutArgument cuts off the first argument. Outside quotes, it replaces variables by their values.
// psql keeps the name of an unknown variable, so that a misspelling goes unnoticed into a report.
func (b *bindings) cutArgument(text string) (arg argument, rest string, err error) {
	text = strings.TrimLeft(text, " \t")
	arg.text, rest, err = cutValue(text)
	rest = strings.TrimLeft(rest, " \t")
	if err != nil || strings.IndexAny(text, `'"`) == 0 {
		return argument{arg.text, true}, rest, err
	}
	if strings.HasPrefix(text, "|") {
		return arg, rest, errors.New("the shell sends no output to a program; pipe its own output")
	}
	for _, m := range mention().FindAllStringSubmatch(arg.text, -1) {
		name := strings.Trim(m[2], `'"`)
		v, isSet := b.named[name]
		if !isSet && juno.CheckArgName(name) == nil {
			return arg, rest, noVariable(name)
		}
		arg.isText = arg.isText || v.Kind == juno.Text || m[2] != name
	}
	arg.text = b.replace(arg.text, false,
		func(name string) string { return b.named[name].text() })
	return arg, rest, nil
}

// help prints what can be typed.
func (s *session) help(context.Context, []string) error {
	out, err := s.output()
	if err != nil {
		return err
	}
	st := out.look.style
	fmt.Fprintf(out, "%s\n", st.bold("Ledger commands, one per line"))
	for _, v := range taughtVerbs {
		helpLine(out, helpColumns+4, v.example, v.help)
	}
	fmt.Fprint(out, "  "+
		"docs/reference/COMMANDS.md has the 2016 prototype's commands, and load tests.\n\n")
	fmt.Fprintf(out, "%s\n%s\n", st.bold("SQL, on one or more lines, ending with a semicolon"),
		helpSQL)
	fmt.Fprintf(out, "%s\n", st.bold("Shell"))
	for _, b := range backslashes {
		if !b.where.offers(s.ledger) {
			continue
		}
		helpLine(out, helpColumns, b.synopsis(), b.help)
	}
	fmt.Fprintf(out, "\n%s\n", st.bold("Outside the shell; juno help lists more"))
	fmt.Fprintln(out, "  "+snapshotExport+"\n  "+snapshotImport)
	return errors.Join(out.Flush(), out.close())
}

// helpLine prints a head and its explanation, which goes below a head that is too wide.
func helpLine(out io.Writer, width int, head, help string) {
	if utf8.RuneCountInString(head) > width {
		fmt.Fprintf(out, "  %s\n", head)
		head = ""
	}
	fmt.Fprintf(out, "  %-*s  %s\n", width, head, help)
}

const (
	snapshotExport = "juno snapshot export DIR FILE --whole"
	snapshotImport = "juno snapshot import FILE NEW_DIR"
)

// helpColumns is the width of the first column of the help, after which the explanations begin.
const helpColumns = 28

const helpSQL = `  SELECT name, balance FROM accounts;
  INSERT INTO transfers (reference, source, target, amount, currency)
    VALUES ('inv-17', 'A', 'B', 12.50, 'USD');
  BEGIN;   then commands and SQL, which apply together at COMMIT; or not at all after ROLLBACK;
  SELECT balance FROM accounts AS OF 1200 WHERE name = 'A';
  SELECT * FROM accounts AS OF DATE '2026-03-31';
  SELECT * FROM accounts_history WHERE name = 'A' ORDER BY log_index;
  SELECT balance FROM accounts AS OF :at WHERE name = :who;   after \bind who=A at:index=1200
  SELECT * FROM statement('A', '2026-03-01', '2026-04-01');
  CREATE TEMP VIEW list AS SELECT * FROM read_csv('list.csv');
  SELECT * FROM verify_all();
`

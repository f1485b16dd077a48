package shell

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// The shell accepts three languages, and recognizes each from the text alone.
//
//   - A backslash begins a shell command; \? lists them. A dot begins a command of sqlite3.
//   - A text that Text.Detect recognizes as a ledger command is a command for the ledger. It takes
//     one line, or more while a program has open brackets or a journal command continues. A
//     semicolon at its end is dropped, since people type it out of habit. A semicolon in the middle
//     of a one-line command is refused, so that it does not become part of a name, unless the line
//     has a ( or a #, and so may hold a program. In journal and one-line commands, keywords in any
//     case, single quotes and bare names are respelled before the command is signed. A text that
//     the ledger can read is signed unchanged. CreateAccount 'bob' is refused, because the ledger
//     would make the quotes part of the name.
//   - `batch test:N` and `many test:N` send N commands, with one signature for each client batch or
//     for each command. They send the prototype's one-dollar transfer, or the command that follows
//     N.
//   - A text that begins like SQL continues to its semicolon. The word help, and MySQL's SHOW
//     TABLES and DESCRIBE, run shell commands. So do quit, exit and ? at a prompt. Anything else is
//     an error, which ends with its line.

// statementBytesMax limits the text that is collected until a statement is complete. The SQL engine
// accepts no longer statement.
const statementBytesMax = 1 << 20

// unitKind is the language of a unit.
type unitKind uint8

const (
	unitSQL unitKind = iota
	unitCommand
	unitBackslash
	unitBulk
	unitDot
)

// unit is one complete piece of input, which the session can run.
type unit struct {
	kind unitKind
	text string // SQL without its semicolon; a command; a backslash command without its backslash
	line int    // the line of the input where text begins, from 1; 0 at the prompt
	// typed is a journal command before it was respelled, which puts its bare names in quotes.
	typed string
	// bulk is set for `batch test:N` and `many test:N`.
	bulk bulk
	// sending is set for SQL that ends with \g, \gx or \gset.
	sending sending
	// invalid is set for a journal command that parses in no spelling.
	invalid *journal.Error
}

// assembler collects lines into units. It recognizes the three languages from their text alone: a
// backslash begins a shell command, reader recognizes a ledger command, and SQL continues to its
// semicolon over any number of lines.
type assembler struct {
	reader Text
	// escapes is true at the prompt. A line that begins with a backslash is then a shell command
	// even inside unfinished SQL, so that a person who forgot the semicolon can still quit. In a
	// script or inside a string, such a line belongs to the SQL.
	escapes bool
	// pasting is true at the prompt if the line that is being added is not the last of a paste.
	pasting bool
	// following yields the lines after the one that is being added. It is nil at the prompt, which
	// continues after an error, so that any line may follow.
	following iter.Seq[string]
	// findApostrophe is scriptLines.openApostrophe. It is nil at the prompt.
	findApostrophe func(line string) int
	// apostrophe is the offset of a quote in the current command that opens no string, as in the
	// memo Rent Jan '26, or 0 if there is none. See input_apostrophe.go.
	apostrophe int

	line    int    // how many lines were added
	pending string // the text of the unit that is not complete yet
	begins  int    // the line where pending begins
	program bool   // pending is a ledger command
	journal bool   // pending is a journal command; program is true too
	// awaits is true if pending is a complete journal command that is held back, because the next
	// line may add clauses; see input_clauses.go.
	awaits bool

	lineEnd string     // the line end before the next line; empty means LF
	quotes  quoteState // the strings and comments of pending
}

// open reports whether a unit is incomplete, and needs more lines.
func (a *assembler) open() bool { return a.pending != "" }

// clear discards the incomplete unit.
func (a *assembler) clear() {
	a.pending, a.program, a.journal, a.quotes = "", false, false, quoteState{}
	a.awaits = false
}

// add takes one line, without its line end, and returns the units that it completes.
func (a *assembler) add(line string) ([]unit, error) {
	if a.awaits && !a.continuedBy(strings.TrimSuffix(line, "\r")) {
		units, err := a.end()
		if err != nil {
			return units, err
		}
		next, err := a.add(line)
		return append(units, next...), err
	}
	line, how := a.cutSendMark(strings.TrimSuffix(line, "\r"))
	units, err := a.addLine(line)
	if len(units) > 0 {
		units[len(units)-1].sending = how
	}
	return units, err
}

// addLine is like add, for a line that has no \g and does not end a command that awaits clauses.
func (a *assembler) addLine(line string) ([]unit, error) {
	a.line++
	if a.pending == "" {
		line = strings.TrimPrefix(line, "\ufeff") // joined files have several byte order marks
		a.begins = a.line
		return a.take(line, true)
	}
	if a.escapes && !a.program && strings.HasPrefix(line, `\`) &&
		!a.quotes.scan(a.pending, syntaxSQL) {
		return []unit{{kind: unitBackslash, text: strings.TrimSpace(line[1:]), line: a.line}}, nil
	}
	if a.program {
		return a.continueCommand(line)
	}
	if len(a.pending)+len(line) >= statementBytesMax {
		a.clear()
		return nil, fmt.Errorf("statement from line %d is longer than %d bytes",
			a.begins, statementBytesMax)
	}
	text := a.pending + a.joint() + line
	// Only a semicolon or the end of a comment can complete the text. Splitting it again after each
	// of n lines would take n² steps.
	if !strings.Contains(line, ";") && !strings.Contains(line, "*/") {
		a.pending = text
		return nil, nil
	}
	a.clear()
	return a.take(text, true)
}

// end returns the remaining units at the end of the input. The last statement needs no semicolon.
func (a *assembler) end() ([]unit, error) {
	if a.pending == "" {
		return nil, nil
	}
	// An unfinished program is sent on as it is, so that the refusal names what is missing.
	text, program := a.pending, a.program && !a.journal
	a.clear()
	if program {
		return []unit{{kind: unitCommand, text: trimSemicolon(text), line: a.begins}}, nil
	}
	return a.take(text, false)
}

// take splits a text, which begins at line a.begins, into units. If more is true, lines may follow,
// and an incomplete rest is kept in a.pending.
func (a *assembler) take(text string, more bool) ([]unit, error) {
	var units []unit
	for {
		rest := strings.TrimLeft(text, " \t\n")
		a.begins += strings.Count(text[:len(text)-len(rest)], "\n")
		if text = rest; text == "" {
			return units, nil
		}
		some, n, err := a.first(text, more)
		units = append(units, some...)
		if err != nil || n == 0 {
			return units, err
		}
		a.begins += strings.Count(text[:n], "\n")
		text = text[n:]
	}
}

// first returns the first units of a text that does not begin with a blank, and the number of bytes
// that they take. Without an error, that number is 0 if the rest of the text has been moved to
// a.pending. more is as for take.
func (a *assembler) first(text string, more bool) ([]unit, int, error) {
	line, _, _ := strings.Cut(text, "\n")
	u := unit{line: a.begins}
	verb, _ := cutLineVerb(line)
	a.apostrophe = 0
	// The first case that matches decides the language, so SQL is what remains at the end.
	switch {
	case text[0] == ';':
		return nil, len(line) - len(a.afterSemicolons(line)), nil
	case strings.HasPrefix(text, `\`):
		u.kind, u.text = unitBackslash, strings.TrimSpace(line[1:])
	case isBulk(line):
		b, err := parseBulk(strings.TrimSpace(line))
		if err == nil {
			err = a.checkCommand(b.text)
		}
		if err != nil {
			return nil, 0, err
		}
		u.kind, u.text, u.bulk = unitBulk, line, b
	case a.beginsMemo(text, line):
		return a.command(line, more)
	case a.beginsJournal(line):
		return a.journalCommand(text, more)
	case a.beginsParenthesizedQuery(text):
		return a.statements(text, more)
	case verb != "", a.reader.Detect(line).Command:
		return a.command(line, more)
	// MySQL's SHOW TABLES and DESCRIBE are run as the dot commands that do the same.
	case describing().MatchString(line):
		found := describing().FindStringSubmatch(line)
		u.kind, u.text = unitDot, ".tables"
		if found[1] != "" {
			u.text = ".schema " + found[1]
		}
		return []unit{u}, len(found[0]), nil
	case strings.EqualFold(firstWord(line), "help"):
		u.kind, u.text = unitBackslash, "?"+trimSemicolon(line)[len("help"):]
	case isDot(line):
		u.kind, u.text = unitDot, line
	case !syntax.BeginsSQL(text): // a mistyped verb must not wait for a semicolon
		return nil, 0, unknownCommand(line)
	default:
		return a.statements(withCalledVerb(text), more)
	}
	return []unit{u}, len(line), nil
}

// beginsParenthesizedQuery reports whether a text that begins with a parenthesis is SQL and not a
// program. It takes the whole text, since the first line may have only the parenthesis.
func (a *assembler) beginsParenthesizedQuery(text string) bool {
	return text[0] == '(' && syntax.BeginsSQL(text) && !a.reader.Detect(text).Command
}

// afterSemicolons takes a line that begins with semicolons, and returns the SQL that follows them.
// Any other text there is a comment in the syntax of programs, and is dropped.
func (a *assembler) afterSemicolons(line string) string {
	rest := strings.TrimLeft(line, "; \t")
	if rest == "" || !syntax.BeginsSQL(rest) || a.reader.Detect(rest).Command {
		return ""
	}
	return rest
}

// statements takes the SQL statements at the beginning of a text, and stops at anything else. Its
// results are as for first.
func (a *assembler) statements(text string, more bool) (units []unit, n int, err error) {
	counted, line := 0, a.begins
	for _, s := range a.reader.Split(text) {
		if s.Offset > 0 && !a.isPlainSQL(s.Text) {
			return units, s.Offset, nil
		}
		line += strings.Count(text[counted:s.Offset], "\n")
		counted = s.Offset
		// The last statement is incomplete, and waits for further lines.
		if more && !s.Complete {
			a.pending, a.begins = text[s.Offset:], line
			return units, 0, nil
		}
		units = append(units, unit{kind: unitSQL, text: s.Text, line: line})
	}
	return units, len(text), nil
}

// isPlainSQL reports whether a statement is SQL that withCalledVerb leaves unchanged.
func (a *assembler) isPlainSQL(text string) bool {
	return syntax.BeginsSQL(text) && !a.reader.Detect(text).Command && withCalledVerb(text) == text
}

// command takes the ledger command in a line. A program with an open bracket is kept in a.pending
// until its further lines arrive.
func (a *assembler) command(typed string, more bool) ([]unit, int, error) {
	line, err := a.respelled(typed)
	if err != nil {
		return nil, 0, err
	}
	if err := a.checkCommand(line); err != nil {
		return nil, 0, err
	}
	if more && a.reader.Detect(a.withoutApostrophe(line)).Open {
		a.pending, a.program = line, true
		return nil, 0, nil
	}
	body := trimSemicolon(line)
	// A command with ( or # may hold a program, in which a semicolon begins a comment.
	if i := strings.IndexByte(body, ';'); i >= 0 && !strings.ContainsAny(body, "(#") {
		return nil, 0, fmt.Errorf("%q holds a semicolon; write one command per line", clip(body))
	}
	return []unit{{kind: unitCommand, text: body, line: a.begins}}, len(typed), nil
}

// journalCommand takes the journal command that a text begins with, and the semicolons after it. If
// it is not complete, it waits in a.pending. The results are as for first.
func (a *assembler) journalCommand(text string, more bool) ([]unit, int, error) {
	c, ok := syntax.CutRelaxed(text)
	// A command is open if more must follow, for example after an unclosed quote or a comma. It
	// then waits for further lines. If ok is false, the text may be a memo with a program instead,
	// and waits only if its mark is inside a string.
	if c.Open && more && (ok || markIsText(text)) {
		a.pending, a.program, a.journal = text, true, true
		return nil, 0, nil
	}
	u := unit{kind: unitCommand, line: a.begins, typed: text}
	if ok {
		u.typed = text[:c.End]
	}
	u.text, u.invalid = journal.Respell(text)
	// readsAsMemo is true if the ledger would not take the text for a journal command, but would
	// split it at the mark into a memo and a program. Such a text must not be sent as it is.
	readsAsMemo := strings.Contains(u.text, juno.CodeMark) &&
		juno.CommandLanguage(u.text) != juno.LanguageJournal
	switch {
	case c.Open && u.invalid != nil && markIsText(text):
		return []unit{u}, len(text), nil // it is refused, like any other unclosed string
	case !ok || readsAsMemo && (u.invalid == nil || c.Open):
		return nil, 0, fmt.Errorf("the command from line %d is not complete before its %s",
			a.begins, juno.CodeMark)
	// The command is complete, but has no semicolon, so the next line may add clauses.
	case more && c.End == len(text) && a.awaitsClauses(text):
		a.pending, a.program, a.journal, a.awaits = text, true, true, true
		return nil, 0, nil
	}
	rest := strings.TrimLeft(text[c.End:], "; \t")
	return []unit{u}, len(text) - len(rest), nil
}

// continueCommand adds a line to the incomplete ledger command in a.pending.
func (a *assembler) continueCommand(line string) ([]unit, error) {
	text := a.pending + a.joint() + line
	if len(text) > juno.CommandTextBytesMax {
		a.clear()
		return nil, fmt.Errorf("program from line %d is longer than %d bytes",
			a.begins, juno.CommandTextBytesMax)
	}
	if a.journal {
		a.clear()
		return a.take(text, true)
	}
	// The first line looked like the start of a program, but the text turns out to be SQL.
	if a.beginsParenthesizedQuery(text) {
		a.clear()
		return a.take(text, true)
	}
	if a.reader.Detect(a.withoutApostrophe(text)).Open {
		a.pending = text
		return nil, nil
	}
	a.clear()
	if err := a.checkCommand(text); err != nil {
		return nil, err
	}
	return []unit{{kind: unitCommand, text: trimSemicolon(text), line: a.begins}}, nil
}

// trimSemicolon removes the semicolon at the end of a command. People type it out of habit from
// SQL, and never mean it as part of a name.
func trimSemicolon(text string) string {
	text = strings.TrimSuffix(strings.TrimRight(text, " \t\n"), ";")
	return strings.TrimRight(text, " \t\n")
}

func firstWord(text string) string {
	end := 0
	for end < len(text) && isNameByte(text[end]) {
		end++
	}
	return text[:end]
}

// unknownCommand returns the error, with a hint, for a line that is in none of the languages.
func unknownCommand(line string) error {
	word := line
	if i := strings.IndexAny(line, " \t("); i > 0 {
		word = line[:i]
	}
	hint := `\? shows what can be typed`
	for _, v := range verbs {
		name := strings.TrimRight(v.begins, " (")
		abbreviates := len(word) > 1 && hasPrefixFold(name, word)
		if name != "" && (abbreviates || hasPrefixFold(line, name)) {
			hint = "a command is written as in " + v.example
			break
		}
	}
	switch strings.ToLower(trimSemicolon(word)) {
	case "show", "describe", "desc":
		hint = `\d lists the tables, and \d accounts the columns of one`
	case "balance", "balances":
		hint = `\accounts` + clip(trimSemicolon(line[len(word):])) + " shows balances"
	case "pay", "send":
		hint = "a payment is written as in " + postExample
	case "export", "import", "backup", "restore":
		hint = "outside the shell, see juno help " + strings.ToLower(trimSemicolon(word)) +
			" and juno help snapshot"
	}
	if markIsText(line) {
		hint = quotedMarkHint
	}
	if b := findBackslash(strings.ToLower(trimSemicolon(word))); b != nil && len(b.name) > 2 {
		hint = "the shell's command is " + b.synopsis()
	}
	return &failedStatement{line, &juno.QueryError{
		Message: `unknown command "` + clip(word) + `"`, Hint: hint,
	}}
}

// clip shortens a text for a message.
func clip(s string) string { return cut(clean(s), 60) }

// bulk is `batch test:N` or `many test:N`, the prototype's load test.
type bulk struct {
	batch bool
	count int
	text  string // the command that is sent count times
}

const (
	// bulkCommandsMax bounds N; ten million transfers take minutes.
	bulkCommandsMax = 10_000_000
	// bulkText is what the prototype sends.
	bulkText = "transfer(Acct1->Acct2, 1%1)"
)

func isBulk(line string) bool {
	return hasPrefixFold(line, "batch test:") || hasPrefixFold(line, "many test:")
}

// parseBulk reads `batch test:8000`, and as an extension `batch test:8000 COMMAND`.
func parseBulk(line string) (bulk, error) {
	kind, rest, _ := strings.Cut(line, ":")
	number, text, _ := strings.Cut(strings.TrimSpace(rest), " ")
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > bulkCommandsMax {
		return bulk{}, fmt.Errorf("%s:%s: want a number of commands from 1 to %d, as in %s:8000",
			kind, clip(number), bulkCommandsMax, kind)
	}
	b := bulk{batch: hasPrefixFold(kind, "batch"), count: n, text: strings.TrimSpace(text)}
	if b.text == "" {
		b.text = bulkText
	}
	return b, nil
}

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

// statementBytesMax bounds what is collected until a statement is complete; the SQL engine takes
// no longer one.
const statementBytesMax = 1 << 20

// unitKind says what a unit is.
type unitKind uint8

const (
	unitSQL unitKind = iota
	unitCommand
	unitBackslash
	unitBulk
	unitDot
)

// unit is one thing to do.
type unit struct {
	kind unitKind
	text string // SQL without its semicolon; a command; a backslash command without its backslash
	line int    // of the input where text begins, from 1
	// bulk is set for `batch test:N` and `many test:N`.
	bulk bulk
	// sending is set for SQL that ends with \g or \gx.
	sending sending
	// invalid is set for a journal command that parses in no spelling.
	invalid *journal.Error
}

// assembler makes units of lines. It tells the three languages apart by their text alone:
// a backslash begins a shell command, the reader of the ledger's languages recognizes a ledger
// command, and what is left is SQL, which goes on to its semicolon over as many lines as it takes.
type assembler struct {
	reader Text
	// escapes lets a backslash at the beginning of a line through even where SQL is unfinished:
	// a person who forgot the semicolon must get out. In a file or a string it belongs to the SQL.
	escapes bool
	// ahead says that the line after the one that is added can be read without waiting.
	ahead bool
	// piped says that ahead depends on the speed of another program.
	piped bool
	// following yields the lines after the one that is added, as far as they can be read without
	// waiting. It is nil at the prompt, which goes on after an error: there any line may follow.
	following iter.Seq[string]
	// findApostrophe is scriptLines.openApostrophe. It is nil at the prompt.
	findApostrophe func(line string) int
	// apostrophe is the offset of a quote that opens no string in the current command, or 0.
	apostrophe int

	line    int    // how many lines were added
	pending string // what is not complete yet
	begins  int    // line where pending begins
	program bool   // pending is a ledger command
	journal bool   // and that is a journal command
	awaits  bool   // which is complete, unless the next line has more clauses

	lineEnd string     // before the line that is added next; empty means LF
	quotes  quoteState // of pending
}

// open says whether more lines are needed.
func (a *assembler) open() bool { return a.pending != "" }

// clear forgets what is not complete.
func (a *assembler) clear() {
	a.pending, a.program, a.journal, a.quotes = "", false, false, quoteState{}
	a.awaits = false
}

// add takes one line, without its end, and returns what is complete now.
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

// addLine is add for a line that has no \g, and ends no earlier command.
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
		return a.goOn(line)
	}
	if len(a.pending)+len(line) >= statementBytesMax {
		a.clear()
		return nil, fmt.Errorf("statement from line %d is longer than %d bytes",
			a.begins, statementBytesMax)
	}
	text := a.pending + a.joint() + line
	// Without one of these nothing can have become complete, and to look at a text of n lines
	// after each of them would take n² steps.
	if !strings.Contains(line, ";") && !strings.Contains(line, "*/") {
		a.pending = text
		return nil, nil
	}
	a.clear()
	return a.take(text, true)
}

// end returns what is left when the input is over: the last statement needs no semicolon.
func (a *assembler) end() ([]unit, error) {
	if a.pending == "" {
		return nil, nil
	}
	text, program := a.pending, a.program && !a.journal
	a.clear()
	if program { // the ledger says what is missing
		return []unit{{kind: unitCommand, text: withoutHabit(text), line: a.begins}}, nil
	}
	return a.take(text, false)
}

// take cuts a text that begins at line a.begins into units. more says that lines may follow.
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

// first returns the first units of a text that does not begin with a blank, and how many bytes
// they take; 0 if the rest became a.pending.
func (a *assembler) first(text string, more bool) ([]unit, int, error) {
	line, _, _ := strings.Cut(text, "\n")
	u := unit{line: a.begins}
	verb, _ := cutLineVerb(line)
	a.apostrophe = 0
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
	case describing.MatchString(line):
		found := describing.FindStringSubmatch(line)
		u.kind, u.text = unitDot, ".tables"
		if found[1] != "" {
			u.text = ".schema " + found[1]
		}
		return []unit{u}, len(found[0]), nil
	case strings.EqualFold(firstWord(line), "help"):
		u.kind, u.text = unitBackslash, "?"+withoutHabit(line)[len("help"):]
	case isDot(line):
		u.kind, u.text = unitDot, line
	case !syntax.BeginsSQL(text): // a mistyped verb must not wait for a semicolon
		return nil, 0, neither(line)
	default:
		return a.statements(withCalledVerb(text), more)
	}
	return []unit{u}, len(line), nil
}

// beginsParenthesizedQuery looks beyond the first line, which may have only the parenthesis.
func (a *assembler) beginsParenthesizedQuery(text string) bool {
	return text[0] == '(' && syntax.BeginsSQL(text) && !a.reader.Detect(text).Command
}

// afterSemicolons returns the SQL after semicolons that end nothing. Anything else after them is
// a comment of a program, which needs no place in the ledger.
func (a *assembler) afterSemicolons(line string) string {
	rest := strings.TrimLeft(line, "; \t")
	if rest == "" || !syntax.BeginsSQL(rest) || a.reader.Detect(rest).Command {
		return ""
	}
	return rest
}

// statements takes the statements of SQL that a text begins with, up to something that is none.
func (a *assembler) statements(text string, more bool) (units []unit, n int, err error) {
	counted, line := 0, a.begins
	for _, s := range a.reader.Split(text) {
		if s.Offset > 0 && (!syntax.BeginsSQL(s.Text) || a.reader.Detect(s.Text).Command ||
			withCalledVerb(s.Text) != s.Text) {
			return units, s.Offset, nil
		}
		line += strings.Count(text[counted:s.Offset], "\n")
		counted = s.Offset
		if more && (!s.Complete || endsInCalledString(text[s.Offset:])) {
			a.pending, a.begins = text[s.Offset:], line
			return units, 0, nil
		}
		units = append(units, unit{kind: unitSQL, text: s.Text, line: line})
	}
	return units, len(text), nil
}

// command takes the ledger command in a line. If it is a program with an open bracket, it waits in
// a.pending for the lines that belong to it.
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
	body := withoutHabit(line)
	if i := strings.IndexByte(body, ';'); i >= 0 && !strings.ContainsAny(body, "(#") {
		return nil, 0, fmt.Errorf("%q holds a semicolon; write one command per line", clip(body))
	}
	return []unit{{kind: unitCommand, text: body, line: a.begins}}, len(typed), nil
}

// journalCommand takes the journal command that a text begins with, and the semicolons after it.
// If it is not complete, it waits in a.pending.
func (a *assembler) journalCommand(text string, more bool) ([]unit, int, error) {
	c, ok := syntax.CutRelaxed(text)
	if c.Open && more && (ok || markIsText(text)) {
		a.pending, a.program, a.journal = text, true, true
		return nil, 0, nil
	}
	u := unit{kind: unitCommand, line: a.begins}
	u.text, u.invalid = journal.Respell(text)
	readsAsMemo := strings.Contains(u.text, juno.CodeMark) &&
		juno.CommandLanguage(u.text) != juno.LanguageJournal
	switch {
	case c.Open && u.invalid != nil && markIsText(text):
		return []unit{u}, len(text), nil // it is refused, like any other unclosed string
	case !ok || readsAsMemo && (u.invalid == nil || c.Open):
		return nil, 0, fmt.Errorf("the command from line %d is not complete before its %s",
			a.begins, juno.CodeMark)
	case more && c.End == len(text) && a.awaitsClauses(text):
		a.pending, a.program, a.journal, a.awaits = text, true, true, true
		return nil, 0, nil
	}
	rest := strings.TrimLeft(text[c.End:], "; \t")
	return []unit{u}, len(text) - len(rest), nil
}

// goOn adds a line to the program in a.pending, all of whose lines left a bracket open.
func (a *assembler) goOn(line string) ([]unit, error) {
	text := a.pending + a.joint() + line
	if len(text) > juno.CommandTextBytesMax {
		a.clear()
		return nil, fmt.Errorf("program from line %d is longer than %d bytes",
			a.begins, juno.CommandTextBytesMax)
	}
	if a.journal {
		err := a.checkLateClause(line)
		a.clear()
		if err != nil {
			return nil, err
		}
		return a.take(text, true)
	}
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
	return []unit{{kind: unitCommand, text: withoutHabit(text), line: a.begins}}, nil
}

// withoutHabit drops the semicolon at the end of a command: people type it after an hour of SQL,
// and no name was meant to end in one.
func withoutHabit(text string) string {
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

// neither refuses a line that is no language at all.
func neither(line string) error {
	word := line
	if i := strings.IndexAny(line, " \t("); i > 0 {
		word = line[:i]
	}
	hint := `\? shows what can be typed`
	for _, v := range verbs {
		name := strings.TrimRight(v.begins, " (")
		if name != "" && (len(word) > 1 && hasPrefixFold(name, word) || hasPrefixFold(line, name)) {
			hint = "a command is written as in " + v.example
			break
		}
	}
	switch strings.ToLower(withoutHabit(word)) {
	case "show", "describe", "desc":
		hint = `\d lists the tables, and \d accounts the columns of one`
	case "balance", "balances":
		hint = `\accounts` + clip(withoutHabit(line[len(word):])) + " shows balances"
	case "pay", "send":
		hint = "a payment is written as in " + postExample
	case "export", "import", "backup", "restore":
		hint = "outside the shell, see juno help " + strings.ToLower(withoutHabit(word)) +
			" and juno help snapshot"
	}
	if markIsText(line) {
		hint = quotedMarkHint
	}
	if b := findBackslash(strings.ToLower(withoutHabit(word))); b != nil && len(b.name) > 2 {
		hint = "the shell's command is " + b.synopsis()
	}
	return &failedStatement{line, &juno.QueryError{
		Message: `unknown command "` + clip(word) + `"`, Hint: hint,
	}}
}

// clip shortens a text for a message.
func clip(s string) string { return cut(clean(s), 60) }

// bulk is `batch test:N` or `many test:N`: the prototype's test of speed.
type bulk struct {
	batch bool
	count int
	text  string // of the command that is sent count times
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

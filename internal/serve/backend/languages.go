package backend

import (
	"errors"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	"juno/shell"
)

// Languages implements shell.Text over the readers that the ledger has.
type Languages struct{}

// sqlWords begin SQL statements, those that are refused too: the engine says why better than a
// ledger that takes them for a program.
var sqlWords = map[string]bool{
	"select": true, "with": true, "values": true, "explain": true,
	"pragma": true, "insert": true, "update": true, "delete": true, "replace": true,
	"create": true, "drop": true, "alter": true, "attach": true, "detach": true, "begin": true,
	"call": true, "commit": true, "end": true, "rollback": true, "savepoint": true, "release": true,
	"vacuum": true, "analyze": true, "reindex": true,
}

// Detect implements shell.Text.
func (Languages) Detect(text string) shell.Detection {
	word := text
	if i := strings.IndexFunc(text, notLetter); i >= 0 {
		word = text[:i]
	}
	word = strings.ToLower(word)
	if sqlWords[word] && !isMemo(word, text) || strings.HasPrefix(text, "--") ||
		strings.HasPrefix(text, "/*") {
		return shell.Detection{}
	}
	language := juno.CommandLanguage(text)
	if c, ok := syntax.Cut(text); ok && (language == juno.LanguageJournal || beginsJournal(c)) {
		return shell.Detection{Command: true, Language: juno.LanguageJournal, Open: c.Open}
	}
	if isOpenProgram(text) {
		return shell.Detection{Command: true, Language: juno.LanguageHopper, Open: true}
	}
	program := language == juno.LanguageHopper
	if program && !strings.HasPrefix(text, "(") && !strings.HasPrefix(text, ";") {
		return shell.Detection{}
	}
	open := openBrackets(language, text) > 0
	return shell.Detection{Command: true, Language: language, Open: open}
}

// isMemo reports whether a text that begins with a word of SQL is a command with a memo: its mark
// is part of the first statement, and in no string or comment of it.
func isMemo(word, text string) bool {
	memo, _, marked := strings.Cut(text, juno.CodeMark)
	switch {
	case !marked:
		return false
	case word != "call":
		return statementsEnded(memo) == 1
	case statementsEnded(memo) > 0:
		return true
	}
	// "Call Ann's bank": the apostrophe opens no string, since nothing closes it.
	called := strings.TrimLeft(text[len(word):], juno.Blanks)
	_, journal := syntax.Cut(called)
	// In a journal command, a string that begins after a blank may go on in the next line.
	journal = journal || syntax.Verb(called) != "" &&
		(strings.Contains(memo, " '") || strings.Contains(memo, " E'"))
	return !journal && statementsEnded(text+"\n") == 0
}

// statementsEnded returns how many statements a semicolon after the text would leave complete; 0 if
// it would be in a string or a comment.
func statementsEnded(text string) int {
	all := sql.Split(text + ";x")
	if last := len(all) - 1; last > 0 && all[last].Offset == len(text)+1 {
		return last
	}
	return 0
}

// beginsJournal reports whether what precedes a mark in a comment, or in the next statement, is a
// journal command or the beginning of one, and so no memo.
func beginsJournal(c syntax.Command) bool {
	_, err := journal.Parse(c.Text)
	return err == nil || c.Open && strings.ContainsAny(c.Text, `"{(`) &&
		(err.Offset == len(c.Text) || c.Text[err.Offset] == '(')
}

// isOpenProgram reports whether a text is the beginning of a program with a mark in a comment or a
// closed string. Sent as it is, it would be a memo and a command.
func isOpenProgram(text string) bool {
	before, _, marked := strings.Cut(text, juno.CodeMark)
	return marked && strings.HasPrefix(text, "(") && hopper.Unclosed(text) > 0 &&
		!endsInCode(before) && endsInCode(text+"\n")
}

// endsInCode reports whether the end of a program's text is in neither a string nor a comment.
func endsInCode(text string) bool {
	s := syntax.Scan(text, syntax.InProgram)
	return !s.Quoted && !s.Comment
}

func notLetter(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }

// openBrackets counts brackets that are not closed, of a program; other commands are one line.
func openBrackets(language juno.Language, text string) int {
	if _, program, ok := strings.Cut(text, juno.CodeMark); ok && language != juno.LanguageHopper {
		text = program
	}
	if !strings.HasPrefix(strings.TrimLeft(text, juno.Blanks), "(") {
		return 0
	}
	return hopper.Unclosed(text)
}

// Misread implements shell.Text. The reader is the ledger's own. What another version may
// understand is the ledger's to refuse.
func (Languages) Misread(text string) *juno.Result {
	c, err := command.Read(text)
	if r, ok := errors.AsType[*juno.RefusalError](err); ok {
		return &juno.Result{Status: juno.StatusRefused, Code: r.Code, Message: r.Message}
	}
	return misread(c)
}

// misread returns the refusal of a command that does not parse, or nil.
func misread(c command.Parsed) *juno.Result {
	if e := c.Invalid; e != nil {
		return &juno.Result{Status: juno.StatusRefused, Code: e.Code, Message: e.Error()}
	}
	_, program, _ := strings.Cut(c.Text, juno.CodeMark)
	if c.Journal != nil || strings.HasPrefix(syntax.SkipBlanks(program), "(") &&
		juno.CommandLanguage(program) == juno.LanguageHopper {
		return nil // the interpreter reads a program
	}
	_, refusal := state.Parse(c.Language, c.Text)
	if refusal == nil || refusal.Code != juno.CodeSyntax {
		return nil
	}
	result := refusal.Result()
	return &result
}

// Split implements shell.Text.
func (Languages) Split(text string) []juno.Statement { return sql.Split(text) }

// ParseWrite implements shell.Text.
func (Languages) ParseWrite(text string, args []juno.Arg) (*juno.Write, error) {
	if !sql.Writes(text) {
		return nil, nil
	}
	return sql.ParseWrite(text, args)
}

// Parameters implements shell.Text.
func (Languages) Parameters(text string) (names []string, positions int) {
	names, positions, err := sql.Parameters(text)
	if err != nil {
		return nil, 0 // the engine says what is wrong
	}
	return names, positions
}

// Schema implements shell.Text.
func (Languages) Schema() juno.Schema {
	return juno.Schema{Tables: sql.Tables(), Functions: sql.FunctionUsages()}
}

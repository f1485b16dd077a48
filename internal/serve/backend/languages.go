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
	"juno/internal/sql/parse"
	"juno/shell"
)

// Languages implements shell.Text with the ledger's own parsers. Besides SQL, a text may be a
// journal command such as Post, an administrative command such as CreateAccount, a Hopper
// program, which is written in brackets, or a command in Hoplite, the prototype's language.
//
// In this file a mark is juno.CodeMark, which separates a memo from the command that follows
// it, as in "rent##CODEtransfer(a->b, 1 USD)". A memo is free text, and so may begin like SQL.
type Languages struct{}

// Detect implements shell.Text. The zero Detection means SQL, and Open means that the command
// continues on the next line.
func (Languages) Detect(text string) shell.Detection {
	// quoted says that the first mark is inside a string, and so ends no memo.
	quoted, _ := syntax.MarkIsText(text)
	if syntax.BeginsSQL(text) && (quoted || !isMemo(text)) {
		return shell.Detection{}
	}
	language := juno.CommandLanguage(text)
	if c, ok := syntax.Cut(text); ok && (language == juno.LanguageJournal || beginsJournal(c)) {
		return shell.Detection{Command: true, Language: juno.LanguageJournal, Open: c.Open}
	}
	if isOpenProgram(text) {
		return shell.Detection{Command: true, Language: juno.LanguageHopper, Open: true}
	}
	// If the mark is inside a string, the text after it is data, which the ledger would run as
	// a command. Such a text is reported as SQL, like any text that begins no command.
	if quoted && command.HasMemo(text) || !beginsCommand(language, text) {
		return shell.Detection{}
	}
	open := openBrackets(language, text) > 0
	return shell.Detection{Command: true, Language: language, Open: open}
}

// beginsCommand reports whether a text begins as a command of its language does. That must be
// checked because every text has a language, even the clause "memo 'rent (#1)'".
func beginsCommand(language juno.Language, text string) bool {
	return language != juno.LanguageHopper && language != juno.LanguageHoplite ||
		command.HasMemo(text) || strings.HasPrefix(text, juno.VerbTransfer) ||
		strings.HasPrefix(text, "(") || strings.HasPrefix(text, ";")
}

// isMemo reports whether a text that begins like SQL is a command with a memo. That is so if its
// mark is in the first statement, outside of strings and comments, and the text begins with neither
// a comment nor CALL.
func isMemo(text string) bool {
	memo, _, marked := strings.Cut(text, juno.CodeMark)
	if !marked || strings.HasPrefix(text, "--") || strings.HasPrefix(text, "/*") ||
		parse.Tokens(text).Next().Is(parse.TokenWord, "call") {
		return false
	}
	// In "Start of Ann's lease" the apostrophe opens no string, since nothing closes it.
	prose := syntax.WithoutApostrophes(memo)
	if !strings.ContainsAny(prose, `'"`) && statementsEnded(text+"\n") == 0 {
		memo = prose
	}
	return statementsEnded(memo) == 1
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

// beginsJournal reports whether c is a journal command or an unfinished one that has a string or a
// bracket. If so, a mark in one of its comments or in the next statement does not make it a memo.
func beginsJournal(c syntax.Command) bool {
	_, err := journal.Parse(c.Text)
	// Either the text parses, or it is unfinished and has a string or a bracket, and the parser has
	// stopped only at its end or at a program.
	return err == nil || c.Open && strings.ContainsAny(c.Text, `"{(`) &&
		(err.Offset == len(c.Text) || c.Text[err.Offset] == '(')
}

// isOpenProgram reports whether a text is an unfinished program with a mark in a comment or a
// closed string. If it were sent as it is, the ledger would read it as a memo and a command.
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

// openBrackets counts the unclosed brackets of a program. It returns 0 for other commands, and for
// a program that begins with a comment.
func openBrackets(language juno.Language, text string) int {
	if _, program, ok := strings.Cut(text, juno.CodeMark); ok && language != juno.LanguageHopper {
		text = program
	}
	if !strings.HasPrefix(strings.TrimLeft(text, juno.Blanks), "(") {
		return 0
	}
	return hopper.Unclosed(text)
}

// Misread implements shell.Text with the ledger's own parser. A command that another rules version
// may understand is left for the ledger to refuse.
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
		return nil // command.Read has parsed a journal command; the interpreter parses a program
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
		return nil, 0 // the SQL engine reports the error when the statement runs
	}
	return names, positions
}

// Schema implements shell.Text.
func (Languages) Schema() juno.Schema {
	return juno.Schema{Tables: sql.Tables(), Functions: sql.FunctionUsages()}
}

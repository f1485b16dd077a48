package main

import (
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/journal"
	"juno/shell"
)

// languages implements shell.Text over the readers that the ledger has.
type languages struct{}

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
func (languages) Detect(text string) shell.Detection {
	word := text
	if i := strings.IndexFunc(text, notLetter); i >= 0 {
		word = text[:i]
	}
	word = strings.ToLower(word)
	if word == "call" && strings.Contains(text, juno.CodeMark) {
		word = "" // a memo may begin so
	}
	if sqlWords[word] || strings.HasPrefix(text, "--") ||
		strings.HasPrefix(text, "/*") {
		return shell.Detection{}
	}
	language := juno.CommandLanguage(text)
	program := language == juno.LanguageHopper
	if program && !strings.HasPrefix(text, "(") && !strings.HasPrefix(text, ";") {
		return shell.Detection{}
	}
	return shell.Detection{Command: true, Language: language, Open: openBrackets(text) > 0}
}

func notLetter(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }

// openBrackets counts brackets that are not closed, of a program; other commands are one line.
func openBrackets(text string) int {
	if _, program, ok := strings.Cut(text, juno.CodeMark); ok {
		text = program
	}
	if !strings.HasPrefix(strings.TrimLeft(text, juno.Blanks), "(") {
		return 0
	}
	return hopper.Unclosed(text)
}

// Misread implements shell.Text. The reader is the ledger's own. What another version may
// understand is the ledger's to refuse.
func (languages) Misread(text string) *juno.Result {
	language := juno.CommandLanguage(text)
	if language == juno.LanguageJournal {
		if _, err := journal.Parse(text); err != nil && err.Code == juno.CodeSyntax {
			return &juno.Result{Status: juno.StatusRefused, Code: err.Code, Message: err.Error()}
		}
		return nil
	}
	_, refusal := state.Parse(language, text)
	if refusal == nil || refusal.Code != juno.CodeSyntax {
		return nil
	}
	result := refusal.Result()
	return &result
}

// Split implements shell.Text.
func (languages) Split(text string) []juno.Statement { return sql.Split(text) }

// ParseWrite implements shell.Text.
func (languages) ParseWrite(text string, args []juno.Arg) (*juno.Write, error) {
	if !sql.Writes(text) {
		return nil, nil
	}
	return sql.ParseWrite(text, args)
}

// Parameters implements shell.Text.
func (languages) Parameters(text string) (names []string, positions int) {
	names, positions, err := sql.Parameters(text)
	if err != nil {
		return nil, 0 // the engine says what is wrong
	}
	return names, positions
}

// Schema implements shell.Text.
func (languages) Schema() juno.Schema {
	return juno.Schema{Tables: sql.Tables(), Functions: sql.FunctionUsages()}
}

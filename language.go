package juno

import (
	"slices"
	"strings"

	"juno/internal/syntax"
)

// CodeMark stands between the data of a command and its program: "data##CODEprogram".
const CodeMark = "##CODE"

// Blanks are the characters that may stand between words; a command is one line.
const Blanks = " \t\r\n"

// The words that commands begin with. VerbTransfer includes the parenthesis.
const (
	VerbCreateAccount  = "CreateAccount"
	VerbCreateCurrency = "CreateCurrency"
	VerbAdjust         = "AdjustAccount"
	VerbObserve        = "ObserveAccount"
	VerbObserveAll     = "ObserveAccounts"
	VerbInputQuery     = "CommandInputQuery"
	VerbContracts      = "EnableContracts"
	VerbTransfer       = "transfer("
)

// adminVerbs are the first words of commands in LanguageAdmin.
var adminVerbs = []string{
	VerbCreateAccount, VerbCreateCurrency, VerbAdjust, VerbObserve, VerbObserveAll,
	VerbInputQuery, VerbContracts,
}

// CommandLanguage returns the language to sign a text with. It differs from DetectLanguage in two
// ways: it knows LanguageJournal, and a CodeMark in a string or a comment of a journal command or a
// program does not end a memo.
func CommandLanguage(text string) Language {
	if strings.HasPrefix(text, VerbTransfer) {
		return LanguageHoplite // most commands
	}
	trimmed := strings.TrimLeft(text, Blanks)
	marked := strings.Contains(trimmed, CodeMark)
	switch {
	case syntax.Verb(trimmed) != "" && (!marked || marksAreText(trimmed, false)):
		return LanguageJournal
	case marked && (trimmed[0] == '(' || trimmed[0] == ';') && marksAreText(trimmed, true):
		return LanguageHopper
	}
	return DetectLanguage(text)
}

// marksAreText reports whether every CodeMark of s is in a string or a comment, and all strings and
// parentheses are closed. Outside of parentheses only a program has comments.
func marksAreText(s string, program bool) bool {
	depth, quoted, comment := 0, false, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case comment:
			comment = c != '\n'
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == ';':
			comment = program || depth > 0
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == '\\' || strings.HasPrefix(s[i:], CodeMark):
			return false
		}
	}
	return !quoted && depth == 0
}

// DetectLanguage returns the language of a text as rules versions 0 to 2 define it, for ever. To
// sign a command, use CommandLanguage.
func DetectLanguage(text string) Language {
	trimmed := strings.TrimLeft(text, Blanks)
	if strings.HasPrefix(trimmed, VerbTransfer) {
		return LanguageHoplite
	}
	word := trimmed
	if i := strings.IndexAny(word, Blanks); i >= 0 {
		word = word[:i]
	}
	if slices.Contains(adminVerbs, word) {
		return LanguageAdmin
	}
	if strings.Contains(trimmed, CodeMark) || hasPrimitive(trimmed) {
		return LanguageHoplite
	}
	return LanguageHopper
}

// hasPrimitive reports whether a list anywhere in a program begins with an atom that begins with
// '#', which is how Hoplite calls what is built in. Strings and comments do not count.
func hasPrimitive(s string) bool {
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
		case ';':
			for i < len(s) && s[i] != '\n' {
				i++
			}
		case '(':
			rest := strings.TrimLeft(s[i+1:], Blanks)
			if strings.HasPrefix(rest, "#") {
				return true
			}
		}
	}
	return false
}

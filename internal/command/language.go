package command

import (
	"fmt"
	"regexp"
	"strings"
	"sync"

	"juno"
	"juno/internal/command/syntax"
)

// errTwoReadings refuses an ambiguous text (see Language). Its message is the same for every text,
// so that it can be the result of a command.
var errTwoReadings = &juno.RefusalError{
	Code: juno.CodeSyntax,
	Message: "the text has two readings: " + juno.CodeMark + " may end a memo, or be part of a " +
		"comment or a string; write such a memo with Post or INSERT, and check the quotes and " +
		"parentheses of a program",
}

// Language returns the language to sign a text with.
//
// In the language Hoplite, a text may begin with a memo, which juno.CodeMark separates from the
// code. The mark can also occur in a comment or a string of a program. So Language returns a
// *juno.RefusalError if the text has two readings: as a memo with a command, and as a program or a
// journal command (docs/internals/VERIFIERS.md). That never happens for a text from
// juno.TransferText, or for a canonical text without a program.
func Language(text string) (juno.Language, error) {
	language, err := SignedLanguage(text)
	memo, rest, marked := strings.Cut(text, juno.CodeMark)
	// The text before the mark reads as the beginning of a program, so the mark may be inside a
	// comment of that program.
	if marked && language == juno.LanguageHoplite && syntax.OpensCode(memo) && !breaksLine(rest) {
		return language, errTwoReadings // the ledger would run what may be a comment
	}
	return language, err
}

// SignedLanguage is Language for a text that is signed already. It accepts a memo that reads as a
// mistyped program: that reading cannot be executed, and clients may sign such memos.
func SignedLanguage(text string) (juno.Language, error) {
	language := juno.CommandLanguage(text)
	first := strings.Index(text, juno.CodeMark)
	if first < 0 {
		return language, nil
	}
	if language == juno.LanguageHoplite && !strings.Contains(text[first+1:], juno.CodeMark) {
		return language, nil // its only mark ends the memo
	}
	// The ledger does not take the last mark for the end of a memo. If a whole command follows that
	// mark, the author may have meant everything before it as one.
	if last := strings.LastIndex(text, juno.CodeMark); isWhole(text[last+len(juno.CodeMark):]) {
		return language, errTwoReadings // the ledger would run what may be a memo
	}
	return language, nil
}

// HasMemo reports whether the ledger would read a text as a memo and a command.
func HasMemo(text string) bool {
	return strings.Contains(text, juno.CodeMark) && !strings.HasPrefix(text, juno.VerbTransfer) &&
		juno.CommandLanguage(text) == juno.LanguageHoplite
}

// CheckName refuses a command such as CreateAccount 'bob'. The ledger would take the quotes for a
// part of the name, which nobody expects who writes SQL.
func CheckName(text string) error {
	verb, rest, _ := strings.Cut(text, " ")
	rest = syntax.SkipBlanks(rest)
	if verb != juno.VerbCreateAccount && verb != juno.VerbAdjust && verb != juno.VerbObserve ||
		!strings.HasPrefix(rest, "'") {
		return nil
	}
	name, after, closed := syntax.CutString(rest)
	if !closed || after != "" && !syntax.IsBlank(after[0]) {
		return nil // The quote is an apostrophe, as in 't Hooft.
	}
	return fmt.Errorf("%s would take the single quotes as part of the name: write %s, or %s to "+
		"keep them", verb, syntax.Quote(name), syntax.Quote(strings.TrimSuffix(rest, after)))
}

// breaksLine reports whether the text after a memo is a transfer that has a line break before its
// verb or before its last parenthesis. juno.TransferText adds such a break after a memo that
// resembles a program, to show that the transfer is meant.
func breaksLine(rest string) bool {
	return strings.HasPrefix(rest, "\n"+juno.VerbTransfer) ||
		strings.HasPrefix(rest, juno.VerbTransfer) && strings.HasSuffix(rest, "\n)")
}

// afterMemo matches a whole transfer, a whole AdjustAccount, or the beginning of a program. Its
// only subexpression is the program's opening parenthesis.
var afterMemo = sync.OnceValue(func() *regexp.Regexp {
	const blank, quoted = `[ \t\r\n]`, `"(?:[^"\\]|\\.)*"`
	return regexp.MustCompile(`(?s)^` + blank + `*(?:` +
		`transfer\((?:` + quoted + `|[^"()])*\)` + blank + `*$|` +
		`AdjustAccount` + blank + `+(?:` + quoted + `|[^" \t\r\n]+` + blank + `)[^"]*$|` +
		`(?:;[^\n]*\n` + blank + `*)*(\())`)
})

// isWhole reports whether a text has the form of a command that can follow a memo.
func isWhole(text string) bool {
	found := afterMemo().FindStringSubmatch(text)
	if found == nil || found[1] == "" {
		return found != nil
	}
	return syntax.Scan(text, syntax.InProgram).Closed()
}

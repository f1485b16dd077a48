package shell

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	"juno/internal/text/lazy"
)

// Commands may be typed in the style of SQL, with keywords in any case and single quotes. Package
// journal respells journal commands, and this file respells the one-line commands, such as
// CreateCurrency.

var (
	verbsWithName = []string{juno.VerbAdjust, juno.VerbCreateAccount, juno.VerbObserve}
	lineVerbs     = append([]string{
		juno.VerbCreateCurrency, juno.VerbObserveAll, juno.VerbContracts,
	}, verbsWithName...)
)

// beginsJournal reports whether a line begins a journal command in any spelling.
func (a *assembler) beginsJournal(line string) bool {
	if a.reader.Detect(line).Language == juno.LanguageJournal {
		return true
	}
	memo, _, marked := strings.Cut(line, juno.CodeMark)
	_, closed := syntax.CutRelaxed(line)
	if marked && !closed && syntax.OpensCode(memo) && a.reader.Detect(line).Command {
		// The line may be a memo with a program, or a journal command whose unclosed quote or
		// parenthesis contains the mark. It is passed on as a plain command, which Text.Misread
		// then refuses as ambiguous.
		return false
	}
	return journal.BeginsRelaxed(line)
}

// cutLineVerb returns the one of lineVerbs that a line begins with, in any case, and the rest.
func cutLineVerb(line string) (verb, rest string) {
	word := firstWord(line)
	rest = trimSemicolon(line[len(word):])
	for _, verb := range lineVerbs {
		if strings.EqualFold(verb, word) && (rest == "" || syntax.IsBlank(rest[0])) {
			return verb, syntax.SkipBlanks(rest)
		}
	}
	return "", ""
}

// respelled returns a line that begins with one of lineVerbs in the ledger's spelling. Any other
// line, and one that the ledger can parse already, is returned unchanged.
func (a *assembler) respelled(line string) (string, error) {
	verb, rest := cutLineVerb(line)
	if verb == "" {
		return line, nil
	}
	isMemo := strings.Contains(line, juno.CodeMark) && !markIsText(line)
	isValid := a.reader.Detect(line).Command && a.reader.Misread(trimSemicolon(line)) == nil
	if isMemo || isValid {
		return line, command.CheckName(trimSemicolon(line))
	}
	if strings.HasPrefix(rest, "'") {
		value, after, closed := syntax.CutString(rest)
		if !closed || after != "" && !syntax.IsBlank(after[0]) {
			return "", &failedStatement{line, &juno.QueryError{
				Message: "unterminated quoted string", Offset: strings.IndexByte(line, '\''),
				Hint: "double a quote inside a name, as in 'O''Brien'",
			}}
		}
		if slices.Contains(verbsWithName, verb) {
			rest = syntax.Quote(value) + after
		} else if juno.ValidCurrency(value) {
			rest = value + after
		}
	}
	if words := strings.Fields(rest); verb == juno.VerbCreateCurrency && len(words) == 2 {
		// The scale is a number or the word any, which may be typed in any case.
		rest = words[0] + " " + strings.ToLower(words[1])
	}
	return strings.TrimSuffix(verb+" "+rest, " "), nil
}

// describing matches MySQL's SHOW TABLES, and its DESCRIBE with the table as a submatch.
var describing = lazy.Regexp(
	`^(?i:show\s+tables|desc(?:ribe)?\s+([\w.-]+))\s*(?:;|--.*|$)`)

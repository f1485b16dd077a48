package shell

import (
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/syntax"
	"juno/internal/text/lazy"
)

// trailingComment matches text that looks like a comment after an unquoted name. It does not match
// "flat #3", which is a plausible name.
var trailingComment = lazy.Regexp(`[ \t](--|/\*|//|#([^0-9]|$))|(--|#)[ \t]`)

const quotedMarkHint = "in quotes, " + juno.CodeMark + " is text; Post and INSERT take any memo"

// markIsText reports whether juno.CodeMark is inside a quoted string in the text, and so does not
// begin a program.
func markIsText(text string) bool {
	is, _ := syntax.MarkIsText(text)
	return is
}

// isCommand reports whether a line is a ledger command. A line with the mark looks like a memo
// followed by a program. But the mark may instead be inside a string that a later line closes, and
// a part of that string must not be run as a program. Text.Detect sees only the line itself, so the
// following lines are checked here.
func (a *assembler) isCommand(line string) bool {
	found := a.reader.Detect(line).Command
	return found && (markIsText(line) || !syntax.MarkIsTextBefore(line, a.following))
}

// checkCommand refuses a command if the ledger would execute a part that the user has probably
// meant as a string or a comment: a program after a mark that is inside a string of several lines,
// or one of the cases of checkComments.
func (a *assembler) checkCommand(command string) error {
	plain := a.withoutApostrophe(command)
	if syntax.MarkIsTextBefore(plain, a.following) && !a.isCommand(plain) {
		return fmt.Errorf("%q is not a command: %s", clip(command), quotedMarkHint)
	}
	return checkComments(command)
}

// checkComments refuses a command with a part that looks like a comment to a person, but that the
// ledger would take as a memo or a name.
func checkComments(command string) error {
	commented := strings.HasPrefix(command, "#") || strings.HasPrefix(command, "//")
	if commented && !strings.HasPrefix(command, juno.CodeMark) {
		return fmt.Errorf("%q looks like a comment, but would run as a command; begin a comment "+
			"with --, and write such a memo with Post or INSERT", clip(command))
	}
	for _, verb := range []string{juno.VerbCreateAccount, juno.VerbObserve} {
		name, found := strings.CutPrefix(command, verb)
		if found && strings.TrimLeft(name, " \t") != name && trailingComment().MatchString(name) &&
			!strings.HasPrefix(strings.TrimLeft(name, " \t"), `"`) {
			return fmt.Errorf("%q: the comment would become part of the name; put it on a line of "+
				"its own, after --, or write the name in double quotes", clip(command))
		}
	}
	return nil
}

package shell

import (
	"fmt"
	"strings"

	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// A command such as Capture "r" is complete, and moves all the money. So before it is sent, the
// next line is asked whether it has further clauses, such as an amount. A line that begins nothing
// else belongs to the command too: if it is a mistake, the command is refused and not sent.

// awaitsClauses reports whether a complete journal command waits for the next line. Programs that
// write a line to a pipe wait for its answer, so only a Capture and a respelled Post wait for a
// line that is not there.
func (a *assembler) awaitsClauses(text string) bool {
	verb := syntax.RelaxedVerb(text)
	if verb == "Group" || journalClauses[verb] == nil {
		return false // its brace ends a group
	}
	return a.ahead || !a.escapes && (verb == "Capture" || verb == "Post" && isRespelled(text))
}

func isRespelled(source string) bool {
	c, _ := syntax.CutRelaxed(source)
	text, _ := journal.Respell(source)
	return text != c.Text
}

// checkLateClause refuses a clause below a Post that would not have waited for it. Otherwise a
// script could work in a test, and lose its ref or pending when the pipe is slower.
func (a *assembler) checkLateClause(line string) error {
	if !a.piped || syntax.Verb(a.pending) != "Post" || firstWord(syntax.SkipBlanks(line)) == "" {
		return nil
	}
	c, _ := syntax.CutRelaxed(a.pending)
	if complete, _ := journal.Parse(c.Text); complete == nil {
		return nil
	}
	return fmt.Errorf("%q follows the complete Post from line %d, so neither was sent; in a pipe, "+
		"write its clauses before the postings, or use -f", clip(line), a.begins)
}

// continuedBy reports whether a line belongs to the command that awaits clauses.
func (a *assembler) continuedBy(line string) bool {
	line = strings.TrimLeft(line, " \t")
	verb, _ := cutLineVerb(line)
	switch {
	case line == "":
		return true
	case a.beginsJournal(line):
		return journal.Continues(a.pending, line)
	case strings.IndexAny(line, "\\;#/\ufeff") == 0, isBulk(line), isDot(line),
		verb != "", describing.MatchString(line), a.isCommand(line):
		return false
	}
	return strings.HasPrefix(line, "--") || !syntax.BeginsSQL(line)
}

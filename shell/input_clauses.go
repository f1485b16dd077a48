package shell

import (
	"fmt"
	"strings"

	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// A command such as Capture "r" is complete by itself, and pays out the whole amount that the
// pending payment r has reserved. But the next line may limit it, with amount 5 USD. So before such
// a command is sent, the shell checks whether the next line has further clauses. A line that begins
// no other kind of unit also counts as part of the command. If that line is a mistyped clause, the
// command is thus refused instead of being sent without it.

// awaitsClauses reports whether a complete journal command must wait for the next line. A command
// that takes clauses waits if that line is available already. If it is not, most commands are sent
// at once, because a program that writes a command to a pipe may be waiting for its outcome. The
// exceptions, in a script, are a Capture and a Post in the relaxed spelling.
func (a *assembler) awaitsClauses(text string) bool {
	verb := syntax.RelaxedVerb(text)
	if verb == "Group" || journalClauses[verb] == nil {
		return false // a group ends with its closing brace
	}
	if a.ahead {
		return true
	}
	inScript := !a.escapes
	return inScript && (verb == "Capture" || (verb == "Post" && isRespelled(text)))
}

// isRespelled reports whether a journal command was typed in another spelling than the one that is
// signed.
func isRespelled(source string) bool {
	c, _ := syntax.CutRelaxed(source)
	text, _ := journal.Respell(source)
	return text != c.Text
}

// checkLateClause refuses a line of clauses that follows a complete Post in a pipe. In the ledger's
// own spelling, a Post waits for the next line only if that line has already arrived. Without this
// check, a script could work in a test, and lose its ref or pending when the pipe is slower.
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
	// A line that begins a shell command, a comment other than --, another file (with its byte
	// order mark) or another ledger command ends the waiting command.
	case strings.IndexAny(line, "\\;#/\ufeff") == 0, isBulk(line), isDot(line),
		verb != "", describing.MatchString(line), a.isCommand(line):
		return false
	}
	return strings.HasPrefix(line, "--") || !syntax.BeginsSQL(line)
}

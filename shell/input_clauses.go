package shell

import (
	"strings"

	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// A command such as Capture "r" is complete by itself, and pays out the whole amount that the
// pending payment r has reserved. But the next line may limit it, with amount 5 USD. So before such
// a command is sent, the shell checks whether the next line has further clauses. A line that begins
// no other kind of unit also counts as part of the command. If that line is a mistyped clause, the
// command is thus refused instead of being sent without it.

// awaitsClauses reports whether a complete journal command must wait for the next line. In a
// script, every command that takes clauses does, also if a pipe has not delivered that line yet. A
// program that waits for the outcome of a command must therefore end it with a semicolon.
func (a *assembler) awaitsClauses(text string) bool {
	verb := syntax.RelaxedVerb(text)
	if verb == "Group" || journalClauses[verb] == nil {
		return false // a group ends with its closing brace
	}
	inScript := !a.escapes
	return inScript || a.pasting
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
		verb != "", describing().MatchString(line), a.isCommand(line):
		return false
	}
	return strings.HasPrefix(line, "--") || !syntax.BeginsSQL(line)
}

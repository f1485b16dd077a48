package shell

import (
	"errors"
	"io"

	"juno"
	"juno/internal/command/syntax"
)

// The line "Credit note Jan '26##CODE…" has two readings. It may be a memo with an apostrophe,
// followed by a program. Or it may be the clause credit, with a string that continues in the next
// line. A script is read to its end, and if the quote is never closed, the line is a memo.

// openApostrophe returns the offset of such a quote in the current line if the rest of the input
// does not close it. Otherwise it returns -1.
func (s *scriptLines) openApostrophe(line string) int {
	var last error
	at := syntax.OpenApostrophe(line, func(yield func(string) bool) {
		for i := 1; s.queue[i-1].err == nil; i++ {
			if i == len(s.queue) {
				s.queue = append(s.queue, s.read())
			}
			last = s.queue[i].err
			if !yield(s.queue[i].text) {
				return
			}
		}
	})
	if last != nil && !errors.Is(last, io.EOF) { // the unread rest may have the closing quote
		return -1
	}
	return at
}

// beginsMemo reports whether the current line is a memo with an open apostrophe, followed by a
// program. If so, it sets a.apostrophe. text is the input that remains to be split, and must be
// that line alone.
func (a *assembler) beginsMemo(text, line string) bool {
	if a.findApostrophe == nil || text != line {
		return false
	}
	a.apostrophe = max(a.findApostrophe(line), 0)
	if a.apostrophe == 0 {
		return false
	}
	// Without its apostrophe, the line must be a command, but neither a one-line command nor a
	// journal command. And as it is, the ledger must read it as Hoplite, the language of the
	// programs that follow a memo.
	plain := a.withoutApostrophe(line)
	if verb, _ := cutLineVerb(line); verb != "" || a.beginsJournal(plain) ||
		!a.reader.Detect(plain).Command || juno.CommandLanguage(line) != juno.LanguageHoplite {
		a.apostrophe = 0
	}
	return a.apostrophe > 0
}

// withoutApostrophe returns the current command in the form by which it is classified: the quote at
// a.apostrophe is replaced by a blank.
func (a *assembler) withoutApostrophe(command string) string {
	if a.apostrophe == 0 {
		return command
	}
	return command[:a.apostrophe] + " " + command[a.apostrophe+1:]
}

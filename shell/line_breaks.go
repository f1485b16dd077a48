package shell

import (
	"slices"

	"github.com/chzyer/readline"
)

// The line editor knows only one line. An input of several lines, such as a statement from the
// history, has markNewline in it. This file shows those as line ends, and lets Up and Down move
// between them before they browse the history.

// brokenRowsMax is the most rows of the screen on which an input is shown with its line ends. The
// editor draws the whole input after each key, which works only while it fits the screen. A longer
// input is shown with ↵.
const brokenRowsMax = 20

// Paint returns what the editor prints for its line.
func (e *lineEditor) Paint(line []rune, pos int) []rune {
	out := slices.Clone(line)
	// A search prints its prompt on the row below the cursor, where it would hide the later lines.
	row, full := e.out.measure(line)
	broken := row < brokenRowsMax && !e.instance.Operation.IsSearchMode()
	for i, r := range out {
		switch {
		case r == markNewline && !broken:
			out[i] = '↵'
		case r >= markPaste && r <= markDown:
			out[i] = ' ' // OnChange removes the mark at once
		}
	}
	e.out.painted(out, pos)
	above, below := slices.Contains(out[:pos], markNewline), slices.Contains(out[pos:], markNewline)
	e.mutex.Lock()
	e.above, e.below = above, below
	e.mutex.Unlock()
	for i, r := range out {
		if r == markNewline {
			out[i] = '\n'
		}
	}
	// A terminal leaves a full row only when another character follows.
	if full && (above || below) && out[len(out)-1] != '\n' {
		out = append(out, ' ', '\b')
	}
	return out
}

// markArrows replaces Up and Down by their marks, if they move within the input.
func (e *lineEditor) markArrows(key rune) (_ rune, process bool) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	switch {
	case key == readline.CharPrev && e.above:
		return markUp, true
	case key == readline.CharNext && e.below:
		return markDown, true
	}
	return key, true
}

// nextLine returns the position one line above or below pos, in the same column if that
// line is long enough. It returns pos if there is no such line.
func nextLine(input []rune, pos int, up bool) int {
	begin := func(at int) int {
		for at > 0 && input[at-1] != markNewline {
			at--
		}
		return at
	}
	end := func(at int) int {
		for at < len(input) && input[at] != markNewline {
			at++
		}
		return at
	}
	other := end(pos) + 1
	if up {
		other = begin(pos) - 1
	}
	if other < 0 || other > len(input) {
		return pos
	}
	return min(begin(other)+pos-begin(pos), end(other))
}

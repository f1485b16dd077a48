package shell

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"juno/internal/text/lazy"
)

// echo is the writer to which the line editor prints. After printing the whole line, the editor
// moves the cursor back with one backspace for each character. That is wrong if a character takes
// two columns, and if the terminal moves to the line above for a backspace at the left edge, as
// tmux does. echo replaces the backspaces by an exact movement. The editor also knows of no line
// ends inside its line, so echo corrects how it erases a line that has some.
type echo struct {
	w     io.Writer
	width func() int

	mutex  sync.Mutex
	prompt int // columns of the prompt
	// behind is true if the cursor is not at the end of the line, so that the next write ends with
	// a movement back. end and cursor are the two positions, in columns from the beginning of the
	// prompt.
	behind      bool
	end, cursor int
	// broken is true if the line on the screen has line ends inside it.
	broken bool
}

// erasing begins the write with which the editor erases its line.
const erasing = "\x1b[J\x1b[2K"

// tabColumns is the number of columns that the line editor prints for a tab.
const tabColumns = 4

// backwards matches the editor's movement back at the end of a write.
var backwards = lazy.Regexp(`(?:\x08|\x1b\[A\r\x1b\[[0-9]+C)+$`)

// sgr matches the escape sequences for colours, which take no column.
var sgr = lazy.Regexp(`\x1b\[[0-9;]*m`)

func (e *echo) setPrompt(prompt string) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.prompt = textWidth(sgr().ReplaceAllString(prompt, ""))
}

// painted records the line that the next write prints, and the position of the cursor in it.
func (e *echo) painted(line []rune, pos int) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	// A line that was entered ends with a line end, and stays on the screen.
	e.broken = slices.Contains(line, markNewline) && line[len(line)-1] != '\n'
	if e.behind = pos < len(line); e.behind || e.broken {
		e.cursor, e.end = e.advance(line[:pos]), e.advance(line)
	}
}

// measure returns the row on which a line would end, from 0, and whether a row that is full has
// ended it.
func (e *echo) measure(line []rune) (row int, full bool) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	end, width := e.advance(line), e.width()
	return end / width, end%width == 0 && len(line) > 0 && line[len(line)-1] != markNewline
}

// advance returns the position after a line, in columns from the beginning of the prompt. A line
// end takes the rest of its row.
func (e *echo) advance(line []rune) int {
	n, begin, width := e.prompt, 0, e.width()
	for _, r := range line {
		switch r {
		case '\t':
			n += tabColumns
		case markNewline:
			n = (max(n, begin+1) + width - 1) / width * width
			begin = n
		default:
			n += runeWidth(r)
		}
	}
	return n
}

// Write writes b, with the editor's movement back replaced.
func (e *echo) Write(b []byte) (int, error) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	out := b
	if e.broken && bytes.HasPrefix(b, []byte(erasing)) {
		e.broken = false
		out = []byte(strings.Repeat("\x1b[A", e.cursor/e.width()) + "\r\x1b[J")
	} else if e.behind && bytes.IndexByte(b, '\b') >= 0 {
		e.behind = false
		out = append(backwards().ReplaceAll(b, nil), e.back()...)
	}
	if _, err := e.w.Write(out); err != nil {
		return 0, err
	}
	return len(b), nil
}

// back returns the escape sequence that moves from the end of the line to the cursor.
func (e *echo) back() string {
	width := e.width()
	var s strings.Builder
	if up := e.end/width - e.cursor/width; up > 0 {
		fmt.Fprintf(&s, "\x1b[%dA", up)
	}
	s.WriteByte('\r')
	if column := e.cursor % width; column > 0 {
		fmt.Fprintf(&s, "\x1b[%dC", column)
	}
	return s.String()
}

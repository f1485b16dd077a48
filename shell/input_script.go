package shell

import (
	"bufio"
	"bytes"
	"io"
)

// scriptLines reads the lines of a file, a text or a pipe, and can look ahead at later lines.
type scriptLines struct {
	source *lookahead
	in     *lines
	// queue has the current line, followed by the lines that were read ahead.
	queue []scriptLine
}

type scriptLine struct {
	text   string
	before string // the line end that precedes it, as it was written
	ahead  bool   // the next line, or the end, can be read without waiting
	err    error
}

func newScriptLines(r io.Reader) *scriptLines {
	source := newLookahead(r)
	return &scriptLines{source: source, in: newLines(source), queue: make([]scriptLine, 1)}
}

func (s *scriptLines) current() scriptLine { return s.queue[0] }

// next makes the next line the current one, and returns it as lines.next does.
func (s *scriptLines) next() (string, error) {
	if len(s.queue) == 1 {
		s.queue[0] = s.read()
	} else {
		s.queue = s.queue[1:]
	}
	return s.queue[0].text, s.queue[0].err
}

func (s *scriptLines) read() scriptLine {
	text, err := s.in.next()
	return scriptLine{text, s.in.Before(), err == nil && s.source.more(), err}
}

// following yields the lines after the current one that can be read without waiting, up to the
// length of a statement.
func (s *scriptLines) following(yield func(string) bool) {
	for i, size := 1, 0; s.queue[i-1].ahead && size < statementBytesMax; i++ {
		if i == len(s.queue) {
			s.queue = append(s.queue, s.read())
		}
		if !yield(s.queue[i].text) {
			return
		}
		size += len(s.queue[i].text) + 1
	}
}

// lookahead is a reader that returns at most one line of a pipe at a time. Its buffer thus shows
// whether more input has arrived.
type lookahead struct {
	in     *bufio.Reader
	stored bool // the input is a file or a text, so reading it never waits
}

func newLookahead(r io.Reader) *lookahead {
	l := &lookahead{in: bufio.NewReader(r)}
	if s, ok := r.(io.Seeker); ok {
		_, err := s.Seek(0, io.SeekCurrent)
		l.stored = err == nil
	}
	return l
}

// Read implements io.Reader.
func (l *lookahead) Read(p []byte) (int, error) {
	if _, err := l.in.Peek(1); err != nil {
		return 0, err
	}
	arrived, _ := l.in.Peek(l.in.Buffered()) // which cannot fail
	if i := bytes.IndexByte(arrived, '\n'); i >= 0 && !l.stored {
		arrived = arrived[:i+1]
	}
	return l.in.Discard(copy(p, arrived))
}

// more reports whether the next line, or the end, can be read without waiting.
func (l *lookahead) more() bool { return l.stored || l.in.Buffered() > 0 }

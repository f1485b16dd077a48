package shell

import "io"

// scriptLines reads the lines of a file, a text or a pipe, and can look ahead at later lines. It
// waits for the lines that a pipe has not delivered yet, so the meaning of a script never depends
// on the speed of the program that writes it.
type scriptLines struct {
	in *lines
	// await calls a function that reads a line, which may take long.
	await func(read func() (string, error)) (string, error)
	// queue has the current line, followed by the lines that were read ahead.
	queue []scriptLine
}

type scriptLine struct {
	text   string
	before string // the line end that precedes it, as it was written
	err    error
}

func (s *session) newScriptLines(r io.Reader) *scriptLines {
	return &scriptLines{in: newLines(r), await: s.awaitInput, queue: make([]scriptLine, 1)}
}

// next makes the next line the current one, and returns it with the error of lines.next.
func (s *scriptLines) next() scriptLine {
	if len(s.queue) == 1 {
		s.queue[0] = s.read()
	} else {
		s.queue = s.queue[1:]
	}
	return s.queue[0]
}

func (s *scriptLines) read() scriptLine {
	text, err := s.await(s.in.next)
	return scriptLine{text, s.in.Before(), err}
}

// following yields the lines after the current one, up to the length of a statement.
func (s *scriptLines) following(yield func(string) bool) {
	for i, size := 1, 0; s.queue[i-1].err == nil && size < statementBytesMax; i++ {
		if i == len(s.queue) {
			s.queue = append(s.queue, s.read())
		}
		if !yield(s.queue[i].text) {
			return
		}
		size += len(s.queue[i].text) + 1
	}
}

package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
)

// Scanner reads the lines of a file or a pipe. Once it has the three bytes that a byte order mark
// can take, it never waits for input beyond a line's end.
type Scanner struct {
	in           *bufio.Reader
	lineBytesMax int
	before, last string // the ends before and after the current line
}

// NewScanner returns a scanner that refuses lines longer than lineBytesMax, without their end.
func NewScanner(r io.Reader, lineBytesMax int) *Scanner {
	return &Scanner{in: bufio.NewReader(decoded(r)), lineBytesMax: lineBytesMax}
}

// Next returns the next line without its end, or io.EOF.
func (s *Scanner) Next() (string, error) {
	s.before, s.last = s.last, ""
	var line []byte
	for {
		c, err := s.in.ReadByte()
		switch {
		case errors.Is(err, io.EOF) && len(line) > 0:
			return string(line), nil
		case err != nil:
			return "", err
		// This LF completes the CRLF of the previous line, which was returned at its CR without
		// waiting.
		case c == '\n' && len(line) == 0 && s.before == "\r":
			s.before = "\r\n"
		case c == '\n' || c == '\r':
			s.last = string(rune(c))
			return string(line), nil
		case c == 0:
			return "", ErrZeroBytes
		case len(line) == s.lineBytesMax:
			return "", fmt.Errorf("a line is longer than %d bytes", s.lineBytesMax)
		default:
			line = append(line, c)
		}
	}
}

// Before returns the line end that preceded the current line, as it was written.
func (s *Scanner) Before() string { return s.before }

// Lines returns a file's lines, without the empty ones at its end. A byte order mark is removed
// from the start of any line, where joining two files leaves one.
func Lines(data []byte) ([]string, error) {
	var lines []string
	// No line can reach this limit, since UTF-16 grows by at most half when it becomes UTF-8.
	for s := NewScanner(bytes.NewReader(data), 2*len(data)); ; {
		line, err := s.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", len(lines)+1, err)
		}
		lines = append(lines, strings.TrimPrefix(line, "\ufeff"))
	}
	for len(lines) > 0 && strings.TrimSpace(lines[len(lines)-1]) == "" {
		lines = lines[:len(lines)-1]
	}
	return lines, nil
}

// Compact returns a file's non-empty lines, each without surrounding blanks and followed by LF. It
// restores a key file that went through an editor or a clipboard.
func Compact(data []byte) (string, error) {
	lines, err := Lines(data)
	var text strings.Builder
	for _, line := range lines {
		if line = strings.TrimSpace(line); line != "" {
			text.WriteString(line + "\n")
		}
	}
	return text.String(), err
}

package shell

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/text/textfile"
)

// lines reads the lines of a file or a pipe.
type lines struct{ *textfile.Scanner }

func newLines(r io.Reader) *lines { return &lines{textfile.NewScanner(r, statementBytesMax)} }

// next returns the next line without its end, or io.EOF. A line that is too long or not UTF-8 is
// an error.
func (l *lines) next() (string, error) {
	line, err := l.Next()
	if err == nil && !utf8.ValidString(line) {
		return "", fmt.Errorf("the text is not UTF-8: %.40q", line)
	}
	return line, err
}

// joint returns what joins the pending text to the next line: the line end as it was written if it
// is inside a quoted string, and LF otherwise.
func (a *assembler) joint() string {
	if a.lineEnd == "" || a.lineEnd == "\n" {
		return "\n"
	}
	text, kind := a.pending, syntaxSQL
	switch {
	case a.journal:
		kind = syntaxJournal
	case a.program:
		kind = syntaxProgram
		first, _, _ := strings.Cut(text, "\n")
		if memo, _, found := strings.Cut(first, juno.CodeMark); found && text[0] != '(' {
			text = text[len(memo):]
		}
	}
	if a.quotes.scan(text, kind) {
		return a.lineEnd
	}
	return "\n"
}

// syntaxKind says how a text writes strings and comments.
type syntaxKind uint8

const (
	syntaxSQL syntaxKind = iota
	syntaxProgram
	syntaxJournal // SQL's comments, but those of a program inside parentheses
)

// quoteState follows the strings and comments of a text that grows by whole lines.
type quoteState struct {
	scanned, depth int
	closer         string // what ends the open string or comment
}

// scan reports whether the text ends inside a string.
func (q *quoteState) scan(text string, kind syntaxKind) bool {
	for q.scanned < len(text) {
		rest, step := text[q.scanned:], 1
		program := kind == syntaxProgram || kind == syntaxJournal && q.depth > 0
		switch c := rest[0]; {
		case q.closer == `"` && kind != syntaxSQL && c == '\\':
			step = 2
		case q.closer != "":
			if strings.HasPrefix(rest, q.closer) {
				step, q.closer = len(q.closer), ""
			}
		case program && c == ';', !program && strings.HasPrefix(rest, "--"):
			q.closer = "\n"
		case !program && strings.HasPrefix(rest, "/*"):
			step, q.closer = 2, "*/"
		case c == '"', c == '\'' && !program:
			q.closer = rest[:1]
		case c == '(':
			q.depth++
		case c == ')':
			q.depth--
		}
		q.scanned += step
	}
	return q.quoted()
}

func (q *quoteState) quoted() bool { return q.closer == `"` || q.closer == "'" }

package shell

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/text/lazy"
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
		// Skip the memo before a program, because a quote in a memo opens no string.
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

// syntaxKind selects the syntax of strings and comments.
type syntaxKind uint8

const (
	syntaxSQL syntaxKind = iota
	syntaxProgram
	syntaxJournal // as in SQL, but as in a program inside parentheses
)

// quoteState follows the strings and comments of a text that grows by whole lines.
type quoteState struct {
	escapes        bool   // a backslash in the string escapes the next character
	scanned, depth int    // the bytes scanned so far, and the open parentheses
	closer         string // what ends the open string or comment
}

// scan continues from where the previous call stopped, and reports whether the text ends inside a
// string.
func (q *quoteState) scan(text string, kind syntaxKind) bool {
	for q.scanned < len(text) {
		rest, step := text[q.scanned:], 1
		before := text[max(0, q.scanned-2):q.scanned]
		program := kind == syntaxProgram || kind == syntaxJournal && q.depth > 0
		switch c := rest[0]; {
		case q.quoted() && q.escapes && c == '\\':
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
			// A doubled quote continues its string, and keeps that string's rule for backslashes.
			// In a new string, a backslash escapes in double quotes outside SQL, and in E'…'.
			if !strings.HasSuffix(before, rest[:1]) {
				q.escapes = c == '"' && kind != syntaxSQL ||
					c == '\'' && escapePrefix().MatchString(before)
			}
			q.closer = rest[:1]
		// A dollar sign may begin PostgreSQL's $tag$…$tag$ string.
		case c == '$' && kind == syntaxSQL && !wordEnd().MatchString(before):
			q.closer, q.escapes = dollarTag().FindString(rest), false
			step = max(1, len(q.closer))
		case c == '(':
			q.depth++
		case c == ')':
			q.depth--
		}
		q.scanned += step
	}
	return q.quoted()
}

func (q *quoteState) quoted() bool { return strings.ContainsAny(q.closer, `"'$`) }

var (
	dollarTag    = lazy.Regexp(`^\$([\pL_][\pL\w]*)?\$`)
	escapePrefix = lazy.Regexp(`\b[Ee]$`)
	wordEnd      = lazy.Regexp(`\w$`)
)

package parse

import (
	"strings"

	"juno/internal/command/syntax"
)

// A journal command is a write in the ledger's own language. After CALL it is one TokenCommand,
// unless it has values of SQL, such as parameters and strings in single quotes:
//
//	CALL Post ref $1 memo 'Ann''s' run hold.place!($2, 12.50)
//
// Then those values and the words after the verb are tokens of SQL. The other parts, such as the
// verb and an amount outside parentheses, are each a TokenPiece, which is passed on as it is
// written.

// commandState is where the lexer is in a journal command with values. open is set within such a
// command. braces counts its open braces, within which a semicolon does not end the statement.
type commandState struct {
	open           bool
	braces, parens int // parens counts only the parentheses of SQL
}

// command reads a journal command or a piece of one into t, if that comes next, and reports whether
// it did. A command without values is cut by its own rules, since its quotes are not PostgreSQL's.
func (l *Lexer) command(t *Token) bool {
	if l.journal.open {
		return l.piece(t)
	}
	if !l.call.Expected() {
		return false
	}
	rest := l.text[l.pos:]
	verb := syntax.Verb(rest)
	c, ok := syntax.Cut(rest)
	// Cut declines a command whose unclosed quote or comment has the mark. It is read in pieces, so
	// that no semicolon inside that quote ends the statement.
	if verb != "" && (l.hasValues(verb) || !ok && c.Open) {
		t.Kind, t.Text, l.journal.open = TokenPiece, verb, true
		l.pos += len(verb)
		return true
	}
	if ok {
		t.Kind, t.Text = TokenCommand, c.Text
		l.pos += len(c.Text)
	}
	return ok
}

// hasValues reports whether the command that begins here contains a value of SQL. It reads ahead on
// a copy of the lexer. No valid journal command has such a value.
//
// The result is false if syntax.Mark (##CODE) occurs in the statement outside any comment, string
// or program. Such a text is a memo with a program, which a dry run takes and CALL refuses.
func (l *Lexer) hasValues(verb string) (found bool) {
	ahead := *l
	ahead.pos, ahead.journal.open = l.pos+len(verb), true
	ahead.call.Next(verb)
	for {
		last := ahead.last
		t := ahead.Next()
		switch {
		case t.Kind == TokenEnd, t.Is(TokenSymbol, ";"):
			return found
		case t.Kind == TokenString || t.Kind == TokenQuoted:
			found = true
		case t.Kind == TokenPiece && (t.Text[0] == '"' || t.Text[0] == '('):
		// The mark may begin in this token and end in the following ones.
		case strings.Contains(l.text[t.Start:min(t.End+len(syntax.Mark)-1, len(l.text))],
			syntax.Mark):
			return false
		// After a number or a quoted name, NULL is the name of a currency and not a value.
		case t.Kind == TokenWord:
			found = found || t.Text == "null" && last.Kind == TokenWord
		default:
			found = found || t.Kind == TokenParam || t.Kind == TokenDecimal ||
				t.Is(TokenSymbol, "(")
		}
	}
}

// piece reads the next part of a command into t, if SQL would read that part differently from the
// ledger, and reports whether it did. Otherwise the caller reads a token of SQL. Parentheses that
// are not a program enclose SQL, such as the arguments of a function.
func (l *Lexer) piece(t *Token) bool {
	s, rest, n := &l.journal, l.text[l.pos:], 1
	afterProgram := l.last.Kind == TokenPiece && l.last.Text[0] == '('
	switch c := rest[0]; {
	case c == ';' && (s.braces == 0 || s.parens > 0):
		*s = commandState{}
		return false
	case c == '(' && s.parens == 0 && (l.last.Is(TokenWord, "run") || afterProgram),
		c == '"' && s.parens == 0:
		// A name in double quotes, and a program in parentheses after "run", are one piece each.
		n, _ = syntax.Enclosed(rest)
	case c == '(':
		s.parens++
		return false
	case s.parens > 0:
		if c == ')' {
			s.parens--
		}
		return false
	case c == '{':
		s.braces++
	case c == '}':
		s.braces = max(s.braces-1, 0)
	case c == ',' || c == ';':
	// An amount or a date, such as 12.50, 1%3 or 2026-03-31, would be several tokens or another
	// value in SQL.
	case isDigit(c) || c == '-':
		if n = numeralLength(rest); hasExponent(rest[:n]) {
			return false
		}
	default:
		return false
	}
	t.Kind, t.Text = TokenPiece, rest[:n]
	l.pos += n
	return true
}

// numeralLength returns the length of the amount or date that a text begins with.
func numeralLength(text string) int {
	n := 1
	for n < len(text) && (isWordByte(text[n]) || strings.IndexByte(".%+-", text[n]) >= 0) &&
		!strings.HasPrefix(text[n:], "--") {
		n++
	}
	return n
}

// hasExponent reports whether a numeral is one that only SQL reads. Drivers write 100 as 1E+2.
func hasExponent(numeral string) bool {
	if !strings.ContainsAny(numeral, "eE") {
		return false
	}
	_, err := syntax.PlainNumber(numeral)
	return err == nil
}

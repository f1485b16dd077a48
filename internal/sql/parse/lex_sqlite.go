package parse

import (
	"strconv"
	"strings"
)

// sqliteToken reads the tokens in which SQLite differs from PostgreSQL, if one is next.
func (l *Lexer) sqliteToken(t *Token) bool {
	switch c := l.at(0); {
	case c == '`':
		t.Kind, t.Text = TokenQuoted, l.quoted(c)
	case c == '[' || c == ']':
		l.squareBracket(t)
	case c|0x20 == 'x' && l.at(1) == '\'':
		l.blob(t)
	case c == '0' && l.at(1)|0x20 == 'x' && isHexDigit(l.at(2)):
		l.hexadecimal(t)
	case c == '?':
		for l.pos++; isDigit(l.at(0)); {
			l.pos++
		}
		t.Kind, t.Text = TokenParam, l.text[t.Start:l.pos]
	// These are PostgreSQL's tokens: a cast, a named argument, and the colon of a slice.
	case c == ':' && (l.at(1) == ':' || l.at(1) == '=' || l.isSlice()):
		return false
	case c == ':' || c == '$' || c == '@' && isWordByte(l.at(1)):
		return l.namedParam(t)
	case isOperatorByte(c):
		l.sqliteOperator(t)
	default:
		return false
	}
	return true
}

// isSlice reports whether the colon that is next separates the bounds of a slice, as in a[1:n].
// After an operator, a comma, a colon or an opening bracket, as in a[:n], a colon before a word
// begins a named parameter instead.
func (l *Lexer) isSlice() bool {
	return l.brackets > 0 && (!isWordStart(l.at(1)) || l.last.Kind != TokenOperator &&
		!l.last.Is(TokenSymbol, "[") && !l.last.Is(TokenSymbol, ",") &&
		!l.last.Is(TokenSymbol, "(") && !l.last.Is(TokenSymbol, ":"))
}

// squareBracket reads a square bracket. In SQLite it begins a quoted name, [name]. It is read as
// PostgreSQL's symbol instead if it follows ARRAY or another [, or follows a name, a parameter or a
// closing bracket without a space, as in a[1].
func (l *Lexer) squareBracket(t *Token) {
	last := l.last
	value := last.Kind == TokenQuoted || last.Kind == TokenParam ||
		last.Is(TokenSymbol, ")") || last.Is(TokenSymbol, "]") ||
		last.Kind == TokenWord && !sqliteReserved[last.Text] && !continues[last.Text] &&
			last.Text != "by" && last.Text != "with"
	switch {
	case l.at(0) == ']':
		l.brackets = max(l.brackets-1, 0)
	case value && last.End == l.pos, last.Is(TokenWord, "array"), last.Is(TokenSymbol, "["):
		l.brackets++
	default:
		name, _, closed := strings.Cut(l.text[l.pos+1:], "]")
		if !closed {
			l.failWith(l.pos, "close it with the same quote", "quoted text without end")
		}
		t.Kind, t.Text, l.pos = TokenQuoted, name, min(l.pos+len(name)+2, len(l.text))
		return
	}
	l.pos++
	t.Kind, t.Text = TokenSymbol, l.text[t.Start:l.pos]
}

func (l *Lexer) blob(t *Token) {
	digits, _, closed := strings.Cut(l.text[l.pos+2:], "'")
	if !closed || len(digits)%2 != 0 || strings.Trim(digits, "0123456789abcdefABCDEF") != "" {
		l.fail(l.pos, "malformed blob literal")
	}
	t.Kind, t.Text, l.pos = TokenBytes, digits, min(l.pos+len(digits)+3, len(l.text))
}

// hexadecimal reads a literal such as 0xff, whose 64 bits are taken as a signed integer.
func (l *Lexer) hexadecimal(t *Token) {
	for l.pos += 2; isHexDigit(l.at(0)) || l.at(0) == '_' && isHexDigit(l.at(1)); {
		l.pos++
	}
	n, err := strconv.ParseUint(strings.ReplaceAll(l.text[t.Start+2:l.pos], "_", ""), 16, 64)
	if l.numberEnd(t.Start); err != nil {
		l.fail(t.Start, "hexadecimal literal beyond 64 bits")
	}
	t.Kind, t.Text = TokenInteger, strconv.FormatInt(int64(n), 10)
}

// namedParam reads :name, @name or $name. It returns false for $tag$, which begins a text in dollar
// quotes.
func (l *Lexer) namedParam(t *Token) bool {
	n := 1
	for isWordByte(l.at(n)) {
		n++
	}
	text := l.text[l.pos : l.pos+n]
	if text[0] == '$' && strings.Contains(text[1:], "$") && !isDigit(text[1]) {
		return false
	}
	if t.Kind, t.Text = TokenParam, text; n == 1 {
		t.Kind = TokenSymbol
		l.failWith(l.pos, "a parameter is ?, ?1 or :name", strconv.Quote(text)+" without a name")
	}
	l.pos += n
	return true
}

// sqliteOperators are the operators of several bytes, the longer ones first. They are listed,
// because SQLite reads 1<-2 and 1|~2 as two operators each.
var sqliteOperators = strings.Fields(`!~~* ->> #>> !~~ !~* ~~* ||/ -> || << >> <= >= <> == != !~ ~*
	~~ #> #- @> <@ && => ^@ |/`)

func (l *Lexer) sqliteOperator(t *Token) {
	rest := l.text[l.pos:]
	t.Kind, t.Text = TokenOperator, rest[:1]
	for _, s := range sqliteOperators {
		if !strings.HasPrefix(rest, s) {
			continue
		}
		last, next := s[len(s)-1], l.at(len(s))
		// The last byte may instead begin a parameter, as in <@name, or a comment, as in ||/*.
		if (last != '@' || !isWordByte(next)) && (last != '/' || next != '*') {
			t.Text = s
			break
		}
	}
	if l.pos += len(t.Text); t.Text == "!" {
		l.unexpected(t)
	}
}

package parse

import (
	"juno"
	"juno/internal/query"
	"juno/internal/sql/types"
)

// Split cuts a text at its semicolons. Statements that hold nothing but space and comments are left
// out, except that an open /* at the end is an incomplete statement. A statement whose prefix names
// a dialect is read with the tokens of that dialect.
func Split(text string, profile *types.Profile) []juno.Statement {
	var all []juno.Statement
	l := NewLexer(text, 0, profile)
	// first and last are the offsets at which the current statement begins and ends so far. first
	// is -1 until it has a token.
	first, last := -1, -1
	for {
		t := l.Next()
		switch {
		case t.Kind == TokenEnd:
			if l.openComment > 0 && first < 0 {
				first = l.openComment - 1
			}
			if l.openComment > 0 {
				last = len(text)
			}
			if first >= 0 {
				all = append(all, juno.Statement{Text: text[first:last], Offset: first})
			}
			return all
		case t.Is(TokenSymbol, ";"):
			if first >= 0 {
				s := juno.Statement{Text: text[first:last], Offset: first, Complete: true}
				all = append(all, s)
			}
			first, l.sqlite = -1, profile.SQLiteTokens
		case first >= 0:
			last = t.End
		default:
			first, last = t.Start, t.End
			if s, n, err := query.Cut(text[first:]); err == nil && n > 0 {
				own := profile
				if s.Dialect != "" {
					own = types.ProfileOf(s.Dialect)
				}
				l, last = NewLexer(text, first+n, own), first+n
			}
		}
	}
}

// Tokens returns a lexer for the statement after the prefix of a text. A malformed prefix is read
// as tokens.
func Tokens(text string) *Lexer {
	s, start, err := query.Cut(text)
	if err != nil {
		return NewLexer(text, 0, types.Juno)
	}
	return NewLexer(text, start, types.ProfileOf(s.Dialect))
}

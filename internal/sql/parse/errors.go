package parse

import (
	"fmt"
	"unicode/utf8"

	"juno"
	"juno/internal/sql/types"
)

// The SQLSTATEs of the parser.
const (
	SyntaxError  = "42601"
	TooComplex   = "54001"
	NoParameter  = "42P02"
	internalCode = "XX000"
)

// failure carries an error out of the recursion.
type failure struct{ err error }

// Abort ends a parse with an error, which Catch returns.
func Abort(err error) { panic(failure{err}) }

// Fail ends a parse with a *juno.QueryError.
func Fail(code string, offset int, hint, format string, args ...any) {
	Abort(&juno.QueryError{
		Message: fmt.Sprintf(format, args...), Offset: offset, Hint: hint, Code: code,
	})
}

// Refuse ends a parse with feature_not_supported.
func Refuse(offset int, hint, format string, args ...any) {
	Fail(types.FeatureNotSupported, offset, hint, format, args...)
}

// Catch must be deferred by every user of a Parser. It also turns a bug into an error: whoever
// sends a text must not end the process with it.
func Catch(err *error) {
	switch p := recover().(type) {
	case nil:
	case failure:
		*err = p.err
	default:
		bug := types.Errorf(internalCode, "the statement could not be parsed: %v", p)
		bug.Hint = "This is a bug: please report the statement."
		*err = bug
	}
}

// FailHere complains about the next token where want was expected.
func (p *Parser) FailHere(want string) {
	t := p.Peek()
	switch near := cut(p.Source(t)); {
	case t.Kind == TokenEnd && p.sqlite:
		Fail(SyntaxError, t.Start, "", "the statement ends where %s is expected", want)
	case t.Kind == TokenEnd:
		Fail(SyntaxError, t.Start, "", "syntax error at end of input: expected %s", want)
	case p.sqlite:
		Fail(SyntaxError, t.Start, "", "syntax error near %.60q: expected %s", p.Source(t), want)
	default:
		Fail(SyntaxError, t.Start, "", "syntax error at or near %q: expected %s", near, want)
	}
}

// cut shortens a text for a message, between characters.
func cut(s string) string {
	const bytesMax = 60
	if len(s) <= bytesMax {
		return s
	}
	n := bytesMax
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n] + "…"
}

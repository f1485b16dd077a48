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

// Catch must be deferred by every user of a Parser. It also turns any other panic into an error, so
// that no client can end the process by sending a text.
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

// FailHere ends a parse with a syntax error at the next token; want describes what was expected.
func (p *Parser) FailHere(want string) {
	t, hint := p.Peek(), p.foreignSyntaxHint()
	switch near := cut(p.Source(t)); {
	case t.Kind == TokenEnd && p.sqlite:
		Fail(SyntaxError, t.Start, "", "the statement ends where %s is expected", want)
	case t.Kind == TokenEnd:
		Fail(SyntaxError, t.Start, "", "syntax error at end of input: expected %s", want)
	case p.sqlite:
		Fail(SyntaxError, t.Start, hint, "syntax error near %.60q: expected %s", p.Source(t), want)
	default:
		Fail(SyntaxError, t.Start, hint, "syntax error at or near %q: expected %s", near, want)
	}
}

// TopHint is the advice for SELECT TOP n, which SQL Server has.
const TopHint = "there is no TOP: end the query with LIMIT, as in ORDER BY amount DESC LIMIT 10"

const qualifyHint = "there is no QUALIFY: compute the window function in a subquery, and filter " +
	"outside, as in SELECT * FROM (SELECT …, row_number() OVER (…) AS n FROM …) s WHERE n = 1"

// foreignSyntaxHint returns advice if a syntax error at the next token comes from a clause of
// another database, and otherwise "". The clause's keyword is an ordinary name in Juno, so the
// parser may have taken it for a column or an alias, and fails only at the token after it.
func (p *Parser) foreignSyntaxHint() string {
	before := func(n int, word string) bool {
		return p.pos >= n && p.IsWord(-n, word)
	}
	startsList := func(n int) bool { return before(n, "select") || before(n, "distinct") }
	switch {
	case p.IsWord(0, "qualify"), before(1, "qualify"):
		return qualifyHint
	case before(1, "top") && startsList(2):
		return TopHint
	}
	return ""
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

package sql

import (
	"juno/internal/sql/parse"
)

// A statement has parameters of one style, ? or ?1 and $1 or :name, @name and $name, wherever an
// expression may stand, after AS OF too. But the default dialect refuses a parameter as a whole key
// of GROUP BY, ORDER BY or DISTINCT ON. PostgreSQL's dialect has only $1. Each parameter needs an
// argument ([juno.Arg]). Each argument needs a parameter, unless the statement's settings declare
// its type. The error names the one that is missing or left over. A value never becomes a part of
// the text or of a plan, but an error or a warning may quote it.
//
// An argument has a kind. A plan is made, and cached, for a text and the shape of its arguments:
// their kinds, and whether a text looks like a number, a date or a time. Values are bound per
// execution. Like a literal, a text or an integer that meets an amount is read as an amount, and
// one that meets a time as a time. A text that looks like a date or a time is read as one after AS
// OF and, in the default dialect, in + and -. In that dialect, a log index and a LIMIT must be
// integers, and not texts that look like one, unless the settings declare the parameter as a text.
// After AS OF, an argument of the kind time needs no TIMESTAMP. An amount or a time is bound as its
// canonical text, which is how the engine represents both. Only a Float is floating point.

// Parameters returns the parameters of a statement: the named ones without their sign, each once,
// or the number of arguments that positional ones need. It looks only at tokens, and leaves it to
// Query to report what else is wrong with a statement. A malformed token, such as a malformed
// parameter, gives an error.
func Parameters(text string) (names []string, positions int, err error) {
	defer parse.Catch(&err)
	seen := map[string]bool{}
	l := parse.Tokens(text)
	for t := l.Next(); t.Kind != parse.TokenEnd; t = l.Next() {
		if t.Kind != parse.TokenParam {
			continue
		}
		switch name, number := l.Param(t); {
		case name == "" && number == 0:
			positions++
		case name == "":
			positions = max(positions, number)
		case !seen[name]:
			seen[name] = true
			names = append(names, name)
		}
	}
	return names, positions, nil
}

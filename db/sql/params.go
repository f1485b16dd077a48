package sql

import (
	"juno/internal/sql/parse"
)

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

package resolve

import (
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// Arguments returns the properties of arguments on which the meaning of a statement depends.
func Arguments(args []juno.Arg) []Argument {
	if len(args) == 0 {
		return nil
	}
	shape := make([]Argument, len(args))
	for i, a := range args {
		shape[i] = Argument{Name: a.Name, Kind: a.Value.Kind, Form: formOf(&a.Value)}
	}
	return shape
}

// formOf returns the Argument.Form of a value: Numeric for a text such as "-12.50", Date for one
// that looks like "2026-01-31", and Timestamptz for a longer one that begins so. For any other
// value it returns 0. It does not check that a date is valid.
func formOf(v *juno.Value) types.Type {
	const date = len("2026-01-31")
	switch s := v.Text; {
	case v.Kind != juno.Text:
		return 0
	case isDecimal(strings.TrimPrefix(s, "-")):
		return types.Numeric
	case len(s) < date || s[4] != '-' || s[7] != '-':
		return 0
	case len(s) == date:
		return types.Date
	}
	return types.Timestamptz
}

// isDecimal reports whether a text is digits with an optional point.
func isDecimal(text string) bool {
	rest := trimDigits(strings.TrimSuffix(trimDigits(text), "."))
	return rest == "" && text != "" && text != "."
}

// trimDigits removes the digits at the end of a text. It runs for each row of a sort, where
// strings.TrimRight would build its set of characters each time.
func trimDigits(text string) string {
	end := len(text)
	for end > 0 && '0' <= text[end-1] && text[end-1] <= '9' {
		end--
	}
	return text[:end]
}

package resolve

import (
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// Arguments returns what the meaning of a statement depends on of its arguments.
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

// formOf returns Argument.Form.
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
	digits := strings.Replace(text, ".", "", 1)
	return digits != "" && strings.Trim(digits, "0123456789") == ""
}

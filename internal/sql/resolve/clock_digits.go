package resolve

import (
	"regexp"
	"slices"
	"strings"
)

// PostgreSQL's dialect can add to the digits of a strftime, as in strftime('%Y', t) + 1, although
// that function returns a text.

// digitsFormat matches the formats of strftime that print a number, such as '%Y%m'. %f and %J print
// a fraction, so they may only come last.
var digitsFormat = regexp.MustCompile(`^(%[dGgHIjMmSsUuVWwY])*%[dfGgHIJjMmSsUuVWwY]$`)

// printsDigits reports whether a value is a call of strftime whose result is meant as a number. A
// format that begins with '%Y%m%d' prints a date or a time instead.
func printsDigits(v value) bool {
	if !isClockText(v) || v.Func.Name != "strftime" {
		return false
	}
	format := v.Args[0].Value.Text
	return digitsFormat.MatchString(format) && !strings.HasPrefix(format, "%Y%m%d")
}

// addsDigits reports whether a call adds or subtracts only numbers, and the digits of a strftime.
func addsDigits(name string, args []value) bool {
	other := func(v value) bool { return !isNumeric(v.Type) && !printsDigits(v) }
	return (name == "+" || name == "-") && slices.ContainsFunc(args, isClockText) &&
		!slices.ContainsFunc(args, other)
}

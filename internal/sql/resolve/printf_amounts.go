package resolve

import (
	"regexp"
	"strconv"
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// directive matches the flags, width, precision and verb of a directive of SQLite's printf.
var directive = regexp.MustCompile(`%([-+ #!,0]*)(\*|\d*)(\.\*|\.\d*)?l*(.)`)

// printedMax bounds the width and the precision of an amount in printf.
const printedMax = 1000

// printAmounts takes the arguments of a printf, and returns its format with the amounts already
// printed into it. SQLite would read them as floats, or only up to the % of a fraction. Each
// printed amount leaves a directive that prints nothing, so that the later arguments keep their
// positions.
func printAmounts(c *types.Call, args []types.Value) (_ types.Value, err error) {
	if args[0].IsNull() {
		return args[0], nil
	}
	// next is the position of the next argument that a directive consumes. A * as the width or the
	// precision consumes one too.
	next := 1
	layout := directive.ReplaceAllStringFunc(args[0].Text, func(written string) string {
		parts := directive.FindStringSubmatch(written)
		verb := parts[4]
		if verb == "%" || verb == "n" || err != nil {
			return written
		}
		first := next
		// size returns a width or precision. For a * it consumes an argument, which is a text or an
		// integer.
		size := func(s string) int {
			if s == "*" && next < len(args) {
				s = args[next].Text
				if next++; s == "" {
					return int(args[next-1].Int)
				}
			}
			n, _ := strconv.Atoi(s) // zero if there is none
			return n
		}
		width, places := size(parts[2]), size(strings.TrimPrefix(parts[3], "."))
		at := next
		if next++; at >= len(args) || c.Args[at] != types.Numeric || args[at].IsNull() {
			return written
		}
		var d numbers.Decimal
		if d, err = numbers.Of(c.Env, args[at]); err != nil {
			return ""
		}
		// Amounts are printed here for %f, and for %d and %i without a precision. Any other verb is
		// left to SQLite.
		switch {
		case verb == "f" && parts[3] == "":
			places = 6
		case verb == "f":
		case (verb == "d" || verb == "i") && parts[3] == "":
			d = d.Trunc(0)
		default:
			err = checkApproximation(verb, args[at].Text, d)
			return written
		}
		if max(width, -width, places, -places) > printedMax {
			err = types.Errorf("22023", "printf: at most %d digits of an amount", printedMax)
			return ""
		}
		err = c.Work(printedMax + len(args[at].Text))
		return printAmount(d, parts[1], width, max(places, -places)) +
			strings.Repeat("%.0s", next-first)
	})
	return types.Str(layout), err
}

// checkApproximation refuses a number that SQLite would misread for a verb.
func checkApproximation(verb, text string, d numbers.Decimal) error {
	_, fits := d.Trunc(0).Int64()
	if strings.Contains("eEgG", verb) && strings.Contains(text, "%") ||
		strings.Contains("diuxXo", verb) && (!fits || strings.Contains(text, "%")) {
		err := types.Errorf("22023", "printf cannot print %s with %%%s", clip(text), verb)
		err.Hint = "use %f or %s, or approx(x)"
		return err
	}
	return nil
}

// printAmount formats an amount exactly, with the flags, the width and the decimal places of a
// directive. A negative width aligns it to the left.
func printAmount(d numbers.Decimal, flags string, width, places int) string {
	has := func(flag string) bool { return strings.Contains(flags, flag) }
	rounded := d.Round(places)
	digits, sign := rounded.Abs().Rat().FloatString(places), ""
	switch {
	case rounded.Sign() < 0:
		sign = "-"
	case has("+"):
		sign = "+"
	case has(" "):
		sign = " "
	}
	if has(",") {
		whole, _, _ := strings.Cut(digits, ".")
		var b strings.Builder
		for i := range len(whole) {
			if i > 0 && (len(whole)-i)%3 == 0 {
				b.WriteByte(',')
			}
			b.WriteByte(whole[i])
		}
		digits = b.String() + digits[len(whole):]
	}
	missing := max(0, max(width, -width)-len(sign)-len(digits))
	switch {
	case has("-") || width < 0:
		return sign + digits + strings.Repeat(" ", missing)
	case has("0"):
		return sign + strings.Repeat("0", missing) + digits
	}
	return strings.Repeat(" ", missing) + sign + digits
}

package execute

import (
	"math"
	"strings"
	"time"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file computes with short numbers, which have up to 18 digits, as integers. A decimal is an
// integer of units and a scale: 1.50 is 150 units at scale 2. Other numbers go to the function's
// general implementation, with few exceptions such as the remainder of two integers.

// unitsMax exceeds the units of every decimal value, so that no sum of two overflows.
const unitsMax = 1e18

var powersOfTen = [tagInteger]int64{
	1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
	1e18,
}

func isShort(units int64) bool { return -unitsMax < units && units < unitsMax }

// product returns a * b, and whether that is short. The test in floating point rules out an
// overflow, after which the integer product could look short.
func product(a, b int64) (_ int64, ok bool) {
	return a * b, math.Abs(float64(a)*float64(b)) < 2*unitsMax && isShort(a*b)
}

// parseDecimal converts the text of a numeric value. A fraction such as 1%3, or a number that is
// not short, stays a text.
func parseDecimal(s string) value {
	digits, negative := strings.CutPrefix(s, "-")
	units, scale := int64(0), 0
	for i := range len(digits) {
		switch c := digits[i]; {
		case c == '.':
			scale = len(digits) - i - 1
		case c-'0' > 9 || units >= unitsMax/10 || scale >= tagInteger:
			return text(s)
		default:
			units = 10*units + int64(c-'0')
		}
	}
	if negative {
		units = -units
	}
	return value{&tags[scale], units}
}

// trimmed returns a decimal without trailing zeros.
func trimmed(units int64, scale uintptr) value {
	for scale > 0 && units%10 == 0 {
		units, scale = units/10, scale-1
	}
	return value{&tags[scale], units}
}

// aligned returns the units of two decimals at the larger of their scales. ok is false if either
// value is not a decimal, or if the units would no longer be short.
func aligned(a, b value) (x, y int64, scale uintptr, ok bool) {
	switch s, t := a.tag(), b.tag(); {
	case max(s, t) >= tagInteger:
		return 0, 0, 0, false
	case s < t:
		x, ok = product(a.n, powersOfTen[t-s])
		return x, b.n, t, ok
	case s > t:
		y, ok = product(b.n, powersOfTen[s-t])
		return a.n, y, s, ok
	default:
		return a.n, b.n, s, true
	}
}

// shortcut computes a function of one or two arguments, or returns NULL if it cannot.
type shortcut func(a, b value) value

// add adds two integers or two decimals. Like all shortcuts, it returns NULL if it cannot.
func add(a, b value) value {
	if a.isInteger() && b.isInteger() && isShort(a.n) && isShort(b.n) {
		return integer(a.n + b.n)
	}
	if x, y, scale, ok := aligned(a, b); ok && isShort(x+y) {
		return value{&tags[scale], x + y}
	}
	return value{}
}

// negate is the shortcut for -a. It ignores its second argument.
func negate(a, _ value) value {
	if a.tag() > tagInteger || !isShort(a.n) {
		return value{}
	}
	return value{a.p, -a.n}
}

func multiply(a, b value) value {
	switch units, ok := product(a.n, b.n); {
	case !ok:
	case a.isInteger() && b.isInteger():
		return integer(units)
	case a.isDecimal() && b.isDecimal() && a.tag()+b.tag() < tagInteger:
		return value{&tags[a.tag()+b.tag()], units}
	}
	return value{}
}

func remainder(a, b value) value {
	if a.isInteger() && b.isInteger() && b.n > 0 {
		return integer(a.n % b.n)
	}
	if x, y, scale, ok := aligned(a, b); ok && y != 0 {
		return value{&tags[scale], x % y}
	}
	return value{}
}

// daysBetween is the shortcut for the difference of two dates, which are stored as YYYYMMDD.
func daysBetween(a, b value) value {
	if a.tag() != tagDate || b.tag() != tagDate {
		return value{}
	}
	seconds := func(date int) int64 {
		return time.Date(date/1e4, time.Month(date/100%100), date%100, 0, 0, 0, 0, time.UTC).Unix()
	}
	return integer((seconds(int(a.n)) - seconds(int(b.n))) / (24 * 60 * 60))
}

// shortcuts maps the name of a function to its shortcuts for one argument and for two.
var shortcuts = map[string][2]shortcut{
	"+":   {1: add},
	"-":   {negate, func(a, b value) value { return add(a, negate(b, b)) }},
	"*":   {1: multiply},
	"%":   {1: remainder},
	"abs": {func(a, _ value) value { return negate(value{a.p, min(a.n, -a.n)}, a) }},
}

// shortcutOf returns the shortcut of a call, or nil. Except for the difference of two dates, the
// arguments and the result must all have the same type: bigint, integer or numeric.
func (c *compiler) shortcutOf(e *tree.Expr) shortcut {
	if len(e.Args) == 0 || len(e.Args) > 2 || e.Func.Native != "" {
		return nil
	}
	f := shortcuts[e.Func.Name][len(e.Args)-1]
	switch {
	case e.Func.Name == "-" && e.Args[0].Type == types.Date && e.Type.Category() == 'N':
		return daysBetween
	case f == nil || e.Args[0].Type != e.Type || e.Args[len(e.Args)-1].Type != e.Type:
	case e.Type == types.Int8, e.Type == types.Numeric && !c.env.Profile.ExactNumbers:
		return f
	case e.Type == types.Int4:
		// A result beyond 32 bits is left to the general implementation, which reports the
		// overflow.
		return func(a, b value) value {
			if v := f(a, b); v.n == int64(int32(v.n)) {
				return v
			}
			return value{}
		}
	case e.Type == types.Numeric:
		// In a dialect with exact numbers, a result has no trailing zeros.
		return func(a, b value) value {
			if a = f(a, b); a.isDecimal() {
				return trimmed(a.n, a.tag())
			}
			return value{}
		}
	}
	return nil
}

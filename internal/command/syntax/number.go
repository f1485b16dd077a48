package syntax

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// ExponentMax bounds the exponent of a number. No amount has that many digits.
const ExponentMax = 200

// Errors of PlainNumber.
var (
	ErrNumber   = errors.New("not a decimal number")
	ErrExponent = fmt.Errorf("the exponent is outside -%d to %[1]d", ExponentMax)
)

// PlainNumber rewrites a number in the usual forms of PostgreSQL's numeric input, such as " +.50 "
// or "1.5E+3", exactly and with the fewest digits: "0.5", "1500".
func PlainNumber(text string) (string, error) {
	text = strings.TrimSpace(text)
	sign, exponent := "", 0
	if text != "" && (text[0] == '-' || text[0] == '+') {
		sign, text = strings.TrimPrefix(text[:1], "+"), text[1:]
	}
	var err error
	if i := strings.IndexFunc(text, func(c rune) bool { return c == 'e' || c == 'E' }); i >= 0 {
		exponent, err = strconv.Atoi(text[i+1:])
		text = text[:i]
	}
	whole, fraction, _ := strings.Cut(text, ".")
	if len(whole)+len(fraction) == 0 || !onlyDigits(whole) || !onlyDigits(fraction) ||
		errors.Is(err, strconv.ErrSyntax) {
		return "", ErrNumber
	}
	if exponent > ExponentMax || exponent < -ExponentMax {
		return "", ErrExponent
	}
	if exponent != 0 {
		digits, point := whole+fraction, len(whole)+exponent
		digits = strings.Repeat("0", max(-point, 0)) + digits +
			strings.Repeat("0", max(point-len(digits), 0))
		point = max(point, 0)
		whole, fraction = digits[:point], digits[point:]
	}
	whole, fraction = strings.TrimLeft(whole, "0"), strings.TrimRight(fraction, "0")
	if whole == "" {
		whole = "0"
	}
	if fraction == "" {
		return sign + whole, nil
	}
	return sign + whole + "." + fraction, nil
}

func onlyDigits(text string) bool {
	return !strings.ContainsFunc(text, func(c rune) bool { return c < '0' || c > '9' })
}

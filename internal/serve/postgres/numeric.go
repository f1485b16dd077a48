package postgres

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// PostgreSQL's binary numeric has digits in base 10,000. They follow a header of four words: the
// number of digits, the power of 10,000 of the first digit, the sign, and the number of decimal
// places to show.
const (
	// digitPlaces is the number of decimal digits in one such digit.
	digitPlaces     = 4
	numericNegative = 0x4000
)

// appendNumeric appends a decimal number such as -12.5 in PostgreSQL's binary form.
func appendNumeric(out []byte, text string) []byte {
	sign := uint16(0)
	if rest, negative := strings.CutPrefix(text, "-"); negative {
		text, sign = rest, numericNegative
	}
	whole, places, _ := strings.Cut(text, ".")
	whole = strings.TrimLeft(whole, "0")
	start := len(out)
	out = append(out, 0, 0, 0, 0, 0, 0, 0, 0)
	weight, count := -1, 0
	// add appends a digit. A leading zero is left out, and lowers the weight of the first digit.
	add := func(digit uint16) {
		if digit != 0 || count > 0 {
			out = binary.BigEndian.AppendUint16(out, digit)
			count++
		} else {
			weight--
		}
	}
	// The whole part is cut into groups of four decimal digits, counted from the point, so the
	// first group may be shorter. weight is the power of 10,000 of that group.
	if n := len(whole); n > 0 {
		weight = (n - 1) / digitPlaces
		first := n - weight*digitPlaces
		for at := 0; at < n; at, first = first, first+digitPlaces {
			add(decimal(whole[at:first]))
		}
	}
	for at := 0; at < len(places); at += digitPlaces {
		part := places[at:min(at+digitPlaces, len(places))]
		digit := decimal(part)
		for range digitPlaces - len(part) {
			digit *= 10
		}
		add(digit)
	}
	// Trailing zero digits are left out too.
	for count > 0 && out[len(out)-1] == 0 && out[len(out)-2] == 0 {
		out, count = out[:len(out)-2], count-1
	}
	if count == 0 {
		weight, sign = 0, 0
	}
	binary.BigEndian.PutUint16(out[start:], uint16(count))
	binary.BigEndian.PutUint16(out[start+2:], uint16(int16(weight)))
	binary.BigEndian.PutUint16(out[start+4:], sign)
	binary.BigEndian.PutUint16(out[start+6:], uint16(len(places)))
	return out
}

func decimal(digits string) (n uint16) {
	for i := range len(digits) {
		n = n*10 + uint16(digits[i]-'0')
	}
	return n
}

// numericDigitsMax bounds the decimal digits of an argument on each side of the point, because a
// few bytes can stand for a hundred thousand.
const numericDigitsMax = 1000

// readNumeric converts a numeric in binary format to its decimal text.
func readNumeric(data []byte) (string, error) {
	word := func(i int) int { return int(binary.BigEndian.Uint16(data[2*i:])) }
	if len(data) < 8 || len(data) != 8+2*word(0) {
		return "", badBinary(types.Numeric)
	}
	count, weight, sign, scale := word(0), int(int16(word(1))), word(2), word(3)
	if sign != 0 && sign != numericNegative {
		return "", fail("0A000", "NaN and infinite values of type numeric are not supported")
	}
	if max(scale, weight*digitPlaces) > numericDigitsMax {
		return "", fail("22003", "the argument has more than %d digits", numericDigitsMax)
	}
	// Each round emits the digit for one power of 10,000. Digits that are not stored are zero.
	var whole, places []byte
	for power := max(weight, 0); power >= 0 || len(places) < scale; power-- {
		digit := 0
		if i := weight - power; i >= 0 && i < count {
			digit = word(4 + i)
		}
		switch {
		case digit > 9999:
			return "", badBinary(types.Numeric)
		case power >= 0:
			whole = fmt.Appendf(whole, "%04d", digit)
		default:
			places = fmt.Appendf(places, "%04d", digit)
		}
	}
	text := cmp.Or(strings.TrimLeft(string(whole), "0"), "0")
	if scale > 0 {
		text += "." + string(places[:scale])
	}
	if sign != 0 {
		text = "-" + text
	}
	return text, nil
}

// decimalText returns a number as it is shown. A fraction, which the ledger can store, is rounded
// as PostgreSQL rounds a quotient.
func decimalText(text string) (string, error) {
	if strings.IndexByte(text, '%') < 0 {
		return text, nil
	}
	d, err := numbers.Parse(text)
	return d.Finite().String(), err
}

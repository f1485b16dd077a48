package explorer

import (
	"strings"

	"juno"
	"juno/internal/text/fraction"
)

// grouped adds thousands separators to a number. It works on the digits, so it rounds nothing. The
// exception is an exact fraction, such as 1%3 for a third, which becomes a decimal number with the
// mark ≈. A text that is not a number is returned as it is.
func grouped(number string) string {
	number = fraction.Readable(number)
	digits := strings.TrimLeft(number, fraction.Mark+"-")
	whole, _, _ := strings.Cut(digits, ".")
	if strings.Trim(whole, "0123456789") != "" {
		return number
	}
	var b strings.Builder
	b.WriteString(strings.TrimSuffix(number, digits))
	for i := range len(whole) {
		if i > 0 && (len(whole)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteByte(whole[i])
	}
	return b.String() + digits[len(whole):]
}

// padded appends zeros to a decimal number until it has scale decimal places.
func padded(number string, scale int) string {
	// places counts the decimal point too.
	have := max(places(number)-1, 0)
	if have >= scale || strings.Trim(number, "-.0123456789") != "" {
		return number
	}
	if have == 0 {
		number += "."
	}
	return number + strings.Repeat("0", scale-have)
}

// scale returns the decimal places of a currency, or 0 if the currency has no fixed number of them.
func (v *visit) scale(currency string) (int, error) {
	if scale, known := v.scales[currency]; known {
		return scale, nil
	}
	if v.scales == nil {
		v.scales = map[string]int{}
	}
	// The table is read in order of name, so one statement serves the following currencies, too.
	v.scales[currency] = 0
	err := v.each("SELECT name, scale FROM currencies WHERE name >= ? ORDER BY name LIMIT ?",
		func(row []juno.Value) { v.scales[row[0].Text] = int(row[1].Integer) },
		juno.TextValue(currency), juno.IntegerValue(partsMax))
	return v.scales[currency], err
}

// money returns an amount with thousands separators and the places of its currency.
func (v *visit) money(a juno.Amount, currency string) (string, error) {
	scale, err := v.scale(currency)
	return grouped(padded(a.String(), scale)), err
}

// amountOf returns the amount in a cell. NULL is zero.
func amountOf(v *juno.Value) (juno.Amount, error) {
	if v.Kind == juno.Null {
		return juno.Amount{}, nil
	}
	return juno.ParseAmount(plain(v))
}

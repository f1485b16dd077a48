package columns

import (
	"math/bits"
	"slices"

	"juno"
)

// unitBitsMax bounds an amount in minor units, such as 1250 for 12.50 at the scale 2, so that the
// difference of two such numbers fits an int64.
const unitBitsMax = 62

var powersOfTen = func() (p [juno.MinorScaleMax + 1]int64) {
	p[0] = 1
	for i := 1; i < len(p); i++ {
		p[i] = 10 * p[i-1]
	}
	return p
}()

// decimal is an amount as units / 10^places. A block has one scale, its number of decimal places,
// and stores the amounts that fit it in minor units. The amount fits a scale from places to
// scaleMax; above that, its units might exceed unitBitsMax.
type decimal struct {
	units            int64
	places, scaleMax int8
}

// noDecimal stands for an amount that fits no scale, such as 1/3. Its range of scales is empty.
var noDecimal = decimal{places: 1}

// decimalOf converts an amount to a decimal. It returns noDecimal if the amount needs more than
// juno.MinorScaleMax decimal places, or more than unitBitsMax bits.
func decimalOf(a juno.Amount) decimal {
	num, den, ok := a.Fraction()
	if !ok {
		return noDecimal
	}
	// A fraction in lowest terms has a decimal form if its denominator is 2^twos * 5^fives. It then
	// needs max(twos, fives) places.
	places := bits.TrailingZeros64(uint64(den))
	fives := 0
	for den >>= places; den%5 == 0; den /= 5 {
		fives++
	}
	twos := places
	if places = max(twos, fives); den != 1 || places > juno.MinorScaleMax {
		return noDecimal
	}
	// factor is 10^places divided by the denominator, that is, 5^(places-fives) * 2^(places-twos).
	// Shifting 10^n right by n bits gives 5^n.
	factor := powersOfTen[places-fives] >> (places - fives) << (places - twos)
	hi, lo := bits.Mul64(uint64(max(num, -num)), uint64(factor))
	spare := unitBitsMax - bits.Len64(lo)
	if hi != 0 || spare < 0 {
		return noDecimal
	}
	// Each further decimal place multiplies the units by 10, and ten spare bits allow three places.
	return decimal{num * factor, int8(places), int8(min(places+spare*3/10, juno.MinorScaleMax))}
}

// amount is the inverse of decimalOf.
func (d decimal) amount() juno.Amount { return amountOf(d.units, int(d.places)) }

func amountOf(units int64, scale int) juno.Amount {
	if scale == 0 {
		return juno.NewAmount(units)
	}
	a, _ := juno.NewRatio(units, powersOfTen[scale]) // the denominator is not 0
	return a
}

// At returns the amount of a row.
func (a *Amounts) At(row int) juno.Amount {
	if a.Units[row] == 0 {
		if i, found := slices.BinarySearch(a.ExactRows, uint32(row)); found {
			return a.Exact[i]
		}
	}
	return amountOf(a.Units[row], a.Scale)
}

// amountList collects a column of amounts.
type amountList struct {
	decimals []decimal
	others   []juno.Amount // the exact amounts of the rows whose decimal is noDecimal, in order
}

func (l *amountList) add(a juno.Amount) {
	d := decimalOf(a)
	if l.decimals = append(l.decimals, d); d == noDecimal {
		l.others = append(l.others, a)
	}
}

func (l *amountList) reset() { *l = amountList{decimals: l.decimals[:0]} }

// bestScale returns the scale at which most amounts fit in minor units, and the lowest such scale
// if there are several.
func bestScale(lists ...*amountList) (best int) {
	// change has, for each scale, how many more amounts fit it than fit the scale below.
	var change [juno.MinorScaleMax + 2]int
	for _, l := range lists {
		for _, d := range l.decimals {
			change[d.places]++
			change[d.scaleMax+1]--
		}
	}
	fit, most := 0, 0
	for scale := range juno.MinorScaleMax + 1 {
		if fit += change[scale]; fit > most {
			best, most = scale, fit
		}
	}
	return best
}

// scaled fills a with the amounts of the list at the given scale. Amounts that do not fit that
// scale go to a.Exact.
func (l *amountList) scaled(a *Amounts, scale int) {
	*a = Amounts{Scale: scale, Units: resize(a.Units, len(l.decimals))}
	others := l.others
	for i, d := range l.decimals {
		if int(d.places) <= scale && scale <= int(d.scaleMax) {
			a.Units[i] = d.units * powersOfTen[scale-int(d.places)]
			continue
		}
		a.Units[i], a.ExactRows = 0, append(a.ExactRows, uint32(i))
		if d == noDecimal {
			a.Exact, others = append(a.Exact, others[0]), others[1:]
		} else {
			a.Exact = append(a.Exact, d.amount())
		}
	}
}

// appendAmounts appends the units, and then the row and the text of each exact amount.
func (e *intEncoder) appendAmounts(b []byte, a *Amounts) []byte {
	b = e.append(b, a.Units)
	for i, row := range a.ExactRows {
		b = appendAmount(little.AppendUint32(b, row), a.Exact[i])
	}
	return b
}

func appendAmount(b []byte, a juno.Amount) []byte {
	text := a.Ratio()
	return append(little.AppendUint16(b, uint16(len(text))), text...)
}

// cutAmount reads an amount that appendAmount wrote, and returns the bytes after it.
func cutAmount(b []byte) (a juno.Amount, rest []byte, err error) {
	if len(b) < 2 || len(b)-2 < int(little.Uint16(b)) {
		return a, nil, errMalformed
	}
	end := 2 + int(little.Uint16(b))
	if a, err = juno.ParseAmount(string(b[2:end])); err != nil {
		return a, nil, errMalformed
	}
	return a, b[end:], nil
}

// decode fills a with the n amounts of the section b.
func (a *Amounts) decode(b []byte, n, scale int, scratch *[]int64) (err error) {
	*a = Amounts{scale, resize(a.Units, n), a.ExactRows[:0], a.Exact[:0]}
	b, err = decodeInts(a.Units, b, scratch)
	for next := uint32(0); err == nil && len(b) > 0; {
		if len(b) < 4 {
			return errMalformed
		}
		row := little.Uint32(b)
		if row < next || row >= uint32(n) || a.Units[row] != 0 {
			return errMalformed
		}
		var exact juno.Amount
		exact, b, err = cutAmount(b[4:])
		a.ExactRows, a.Exact, next = append(a.ExactRows, row), append(a.Exact, exact), row+1
	}
	return err
}

// exactBytes is an upper estimate of the memory that one exact amount takes.
const exactBytes = 256

func (a *Amounts) memory() int { return 8*cap(a.Units) + exactBytes*cap(a.Exact) }

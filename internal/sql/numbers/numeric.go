package numbers

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"math/bits"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/types"
)

// The SQLSTATEs that several functions return.
const (
	outOfRange    = "22003"
	invalidText   = "22P02"
	invalidOption = "22023"
	wrongType     = "42804"
)

// fractionBytesMax exceeds the length of the text of any valid fraction.
const fractionBytesMax = 512

func numericOverflow() error { return types.Errorf(outOfRange, "value overflows numeric format") }

// parseSmall is the fast path for a decimal such as -12.50 that has at most smallDigitsMax
// characters after its sign. It returns false for any other text, which may still be valid.
func parseSmall(s string) (d Decimal, ok bool) {
	digits, negative := strings.CutPrefix(s, "-")
	if len(digits) == 0 || len(digits) > smallDigitsMax {
		return Decimal{}, false
	}
	for i := range len(digits) {
		switch c := digits[i]; {
		case c-'0' <= 9:
			d.small = 10*d.small + int64(c-'0')
		case c == '.' && d.scale == 0 && i > 0 && i < len(digits)-1:
			d.scale = len(digits) - i - 1
		default:
			return Decimal{}, false
		}
	}
	if negative {
		d.small = -d.small
	}
	return d, true
}

func allDigits(s string) bool {
	for i := range len(s) {
		if s[i]-'0' > 9 {
			return false
		}
	}
	return true
}

func cutSign(s string) (rest string, negative bool) {
	if s != "" && (s[0] == '-' || s[0] == '+') {
		return s[1:], s[0] == '-'
	}
	return s, false
}

// spelling is a decimal as it is written, without leading zeros. For example, -012.50 has the whole
// part "12" and the places "50".
type spelling struct {
	negative      bool
	whole, places string
}

// spell splits a decimal without an exponent into its parts, or returns false.
func spell(s string) (p spelling, ok bool) {
	s, p.negative = cutSign(s)
	p.whole, p.places, _ = strings.Cut(s, ".")
	ok = len(p.whole)+len(p.places) > 0 && allDigits(p.whole) && allDigits(p.places)
	p.whole = strings.TrimLeft(p.whole, "0")
	return p, ok
}

// decimal returns the number × 10^exponent.
func (p spelling) decimal(exponent int) (Decimal, error) {
	digits, scale := strings.TrimLeft(p.whole+p.places, "0"), len(p.places)-exponent
	switch {
	case scale > scaleMax || digits != "" && len(digits)-scale > wholeDigitsMax:
		return Decimal{}, numericOverflow()
	case digits == "":
		return Decimal{scale: max(scale, 0)}, nil
	}
	n := parseDigits(digits)
	if p.negative {
		n.Neg(n)
	}
	return FromBig(n, scale), nil
}

// parseDigits reads long numbers by halves, to avoid quadratic time. Most quotients come here, and
// big.Int.SetString is several times slower for their 20 to 40 digits.
func parseDigits(digits string) *big.Int {
	if half := len(digits) / 2; half > 1000 {
		n := shifted(parseDigits(digits[:half]), len(digits)-half)
		return n.Add(n, parseDigits(digits[half:]))
	}
	// Multiply the number so far by a power of ten and add the next digits. A step takes up to
	// wordDigits of them, which fit a word.
	const wordDigits = 9 * bits.UintSize / 32
	words := make([]big.Word, 0, 1+len(digits)/wordDigits)
	for digits != "" {
		carry, factor := uint(0), uint(1)
		for n := 0; n < wordDigits && digits != ""; n++ {
			carry, factor, digits = 10*carry+uint(digits[0]-'0'), 10*factor, digits[1:]
		}
		for i, word := range words {
			high, low := bits.Mul(uint(word), factor)
			low, overflow := bits.Add(low, carry, 0)
			words[i], carry = big.Word(low), high+overflow
		}
		words = append(words, big.Word(carry))
	}
	return new(big.Int).SetBits(words)
}

// Parse parses the stored text of a numeric: a decimal such as "12.50" or a fraction such as "1%3".
func Parse(s string) (Decimal, error) {
	if d, ok := parseSmall(s); ok {
		return d, nil
	}
	if p, ok := spell(s); ok {
		return p.decimal(0)
	}
	switch {
	case s == "":
		return Decimal{}, types.Errorf(invalidText, "empty text is not an amount")
	case len(s) > fractionBytesMax:
		return Decimal{}, types.Errorf(invalidText, "%.40q… is not an amount", s)
	}
	a, err := juno.ParseAmount(s)
	if err != nil {
		return Decimal{}, types.Errorf(invalidText, "%v", err)
	}
	if num, den, ok := a.Fraction(); ok {
		if d, ok := smallRatio(num, den); ok {
			return d, nil
		}
	}
	return FromRat(a.Rat()), nil
}

// Of converts a value of type numeric or of an integer type to a Decimal. For a long number it
// charges the budget in e for the cost of computing with it.
func Of(e *types.Env, v types.Value) (Decimal, error) {
	switch v.Class {
	case types.Integer:
		return Decimal{small: v.Int}, nil
	case types.Float:
		return Decimal{}, floatForExact()
	case types.Blob:
		return Decimal{}, types.Errorf(invalidText, "a blob is not an amount")
	}
	if d, ok := parseSmall(v.Text); ok {
		return d, nil
	}
	if err := e.Work(cost(len(v.Text))); err != nil {
		return Decimal{}, err
	}
	return Parse(v.Text)
}

func floatForExact() error {
	err := types.Errorf(wrongType, "a floating-point number where an exact one is wanted")
	err.Hint = "approx(x) says that floating point is meant; from JSON, exact(x -> 'key') " +
		"reads a number as it is written"
	return err
}

// cost returns the work to charge for multiplying, dividing or printing numbers with the given
// number of digits.
func cost(digits int) int { return digits + (digits/64)*(digits/64) }

// String returns the stored text of d: a decimal with all places of its scale, or a fraction.
func (d Decimal) String() string {
	if d.den != nil {
		return d.unscaled().String() + "%" + d.den.String()
	}
	var digitBuffer, buffer [48]byte
	digits, b := d.appendDigits(digitBuffer[:0]), buffer[:0]
	if d.Sign() < 0 {
		b = append(b, '-')
	}
	whole := max(len(digits)-d.scale, 0)
	if b = append(b, digits[:whole]...); whole == 0 {
		b = append(b, '0')
	}
	if d.scale > 0 {
		b = append(b, '.')
		for range d.scale - len(digits) {
			b = append(b, '0')
		}
		b = append(b, digits[whole:]...)
	}
	return string(b)
}

// Value returns d as a value of type numeric, or an error if it is out of range. If the profile has
// ExactNumbers, trailing zeros are dropped.
func (d Decimal) Value(e *types.Env) (types.Value, error) {
	if e.Profile.ExactNumbers {
		d = d.Trim()
	}
	if d.large == nil && d.scale <= smallDigitsMax && (d.den == nil || d.den.IsInt64()) {
		return types.Str(d.String()), nil
	}
	if err := e.Work(cost(d.size())); err != nil {
		return types.Value{}, err
	}
	// A fraction, and any result with ExactNumbers, must fit into a juno.Amount. If it does not,
	// that is an error where quotients must be exact. Elsewhere the fraction is rounded.
	if e.Profile.ExactNumbers || d.den != nil {
		a, err := juno.AmountFromRat(d.Rat())
		switch {
		case err == nil:
			return types.Str(a.String()), nil
		case e.ExactQuotients:
			return types.Value{}, amountOutOfRange()
		}
		d = d.Finite()
	}
	if d.scale > scaleMax {
		d = d.Round(scaleMax)
	}
	s := d.String()
	if whole, _, _ := strings.Cut(strings.TrimPrefix(s, "-"), "."); len(whole) > wholeDigitsMax {
		return types.Value{}, numericOverflow()
	}
	return types.Str(s), nil
}

// ParseText reads PostgreSQL's text form of a numeric, which may have spaces and an exponent.
func ParseText(text string) (Decimal, error) {
	s := trimSpace(text)
	if d, ok := parseSmall(s); ok {
		return d, nil
	}
	if strings.EqualFold(s, "nan") || isInfinity(s) {
		return Decimal{}, types.Unsupported("the numeric value %q", s)
	}
	power := "0"
	if i := strings.IndexAny(s, "eE"); i >= 0 {
		s, power = s[:i], trimSpace(s[i+1:])
	}
	p, ok := spell(s)
	if digits, _ := cutSign(power); !ok || digits == "" || !allDigits(digits) {
		return Decimal{}, invalidInput(types.Numeric, text)
	}
	exponent, err := strconv.ParseInt(power, 10, 32)
	if err != nil || magnitude(exponent) >= 1<<30-1 {
		return Decimal{}, numericOverflow()
	}
	return p.decimal(int(exponent))
}

// inputNumeric reads PostgreSQL's text form. Where quotients are exact, it also reads a fraction.
func inputNumeric(e *types.Env, text string, _ types.Modifier) (types.Value, error) {
	d, err := ParseText(text)
	if q, ok := errors.AsType[*juno.QueryError](err); ok && q.Code == invalidText &&
		(e.Profile.ExactNumbers || e.ExactQuotients && strings.Contains(text, "%")) {
		d, err = Parse(text)
	}
	if err != nil {
		return types.Value{}, err
	}
	return d.Value(e)
}

func outputNumeric(e *types.Env, v types.Value) (string, error) {
	if v.Class == types.String && !e.Profile.ExactNumbers && !strings.Contains(v.Text, "%") {
		return v.Text, nil
	}
	d, err := Of(e, v)
	if err != nil {
		return "", err
	}
	if !e.ExactQuotients {
		d = d.Finite()
	}
	v, err = d.Value(e)
	return v.Text, err
}

// precisionMax bounds both arguments of numeric(p, s).
const precisionMax = 1000

// modifyNumeric applies the modifier of numeric(precision, scale). It rounds to the scale, and
// refuses a number with too many digits before the point.
func modifyNumeric(e *types.Env, v types.Value, m types.Modifier) (types.Value, error) {
	if len(m.Args) == 0 {
		return v, nil
	}
	precision, scale := m.Args[0], 0
	if len(m.Args) > 1 {
		scale = m.Args[1]
	}
	switch {
	case len(m.Args) > 2:
		return v, types.Errorf(invalidOption, "invalid NUMERIC type modifier")
	case precision < 1 || precision > precisionMax:
		return v, types.Errorf(invalidOption, "NUMERIC precision %d must be between 1 and %d",
			precision, precisionMax)
	case scale < -precisionMax || scale > precisionMax:
		return v, types.Errorf(invalidOption, "NUMERIC scale %d must be between %d and %d",
			scale, -precisionMax, precisionMax)
	}
	d, err := Of(e, v)
	if err != nil {
		return v, err
	}
	if d = d.Round(scale); d.Sign() != 0 && d.wholeDigits() > precision-scale {
		err := types.Errorf(outOfRange, "numeric field overflow")
		err.Hint = fmt.Sprintf("a field with precision %d and scale %d must round to an absolute "+
			"value less than 10^%d", precision, scale, precision-scale)
		return v, err
	}
	return d.Value(e)
}

// wholeDigits returns the n for which 10^(n-1) <= |d| < 10^n. d is neither zero nor a fraction.
func (d Decimal) wholeDigits() int {
	var buffer [24]byte
	return len(d.appendDigits(buffer[:0])) - d.scale
}

// Compare orders the stored texts of two numerics by their values. Texts that are not numbers come
// last, in byte order.
func Compare(a, b string) int {
	if x, ok := parseSmall(a); ok {
		if y, ok := parseSmall(b); ok {
			return x.Cmp(y)
		}
	}
	p, decimalA := spell(a)
	q, decimalB := spell(b)
	if decimalA && decimalB {
		return p.compare(q)
	}
	x, okA := againstFraction(a, p, decimalA)
	y, okB := againstFraction(b, q, decimalB)
	switch {
	case okA && okB:
		return x.Cmp(y)
	case okA:
		return -1
	case okB:
		return 1
	}
	return strings.Compare(a, b)
}

// againstFraction parses the stored text s for a comparison with a fraction. p and decimal are the
// results of spell(s). To bound the work, it cuts the whole part to fractionBytesMax digits, which
// still exceeds every fraction.
func againstFraction(s string, p spelling, decimal bool) (d Decimal, ok bool) {
	var err error
	if decimal {
		p.whole = p.whole[:min(len(p.whole), fractionBytesMax)]
		p.places = p.places[:min(len(p.places), scaleMax)]
		d, err = p.decimal(0)
	} else {
		d, err = Parse(s)
	}
	return d, err == nil
}

func (p spelling) compare(q spelling) int {
	p.places, q.places = strings.TrimRight(p.places, "0"), strings.TrimRight(q.places, "0")
	if p.sign() != q.sign() {
		return cmp.Compare(p.sign(), q.sign())
	}
	return p.sign() * cmp.Or(cmp.Compare(len(p.whole), len(q.whole)),
		strings.Compare(p.whole, q.whole), strings.Compare(p.places, q.places))
}

func (p spelling) sign() int {
	switch {
	case p.whole == "" && p.places == "":
		return 0
	case p.negative:
		return -1
	}
	return 1
}

// denominatorBitsMax limits the denominator of an intermediate sum of fractions, or of their
// squares.
const denominatorBitsMax = 2 * juno.AmountBitsMax

func amountOutOfRange() error { return types.Errorf(outOfRange, "%v", juno.ErrAmountRange) }

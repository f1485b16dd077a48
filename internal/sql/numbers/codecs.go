package numbers

import (
	"errors"
	"math"
	"math/big"
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

func codecs() []*types.Codec {
	list := []*types.Codec{{Type: types.Bool, Input: inputBool, Output: outputBool}, {
		Type: types.Numeric, Input: inputNumeric, Output: outputNumeric, Modify: modifyNumeric,
		Compare: func(_ *types.Env, a, b string) int { return Compare(a, b) },
	}, {Type: types.Oid, Input: inputOid, Output: outputInteger}}
	for _, t := range integerTypes {
		list = append(list, &types.Codec{Type: t, Input: inputInteger(t), Output: outputInteger})
	}
	for _, t := range floatTypes {
		list = append(list, &types.Codec{
			Type: t, Input: inputFloat(t),
			Output: func(_ *types.Env, v types.Value) (string, error) {
				return FormatFloat(floatOf(v), bitsOf(t)), nil
			},
		})
	}
	return list
}

var (
	integerTypes = []types.Type{types.Int2, types.Int4, types.Int8}
	floatTypes   = []types.Type{types.Float4, types.Float8}
)

// bitsOf returns the width of an integer or floating-point type.
func bitsOf(t types.Type) int {
	switch t {
	case types.Int2:
		return 16
	case types.Int4, types.Float4:
		return 32
	}
	return 64
}

// floatOf returns the value of a float argument, which the executor may have stored as an integer.
func floatOf(v types.Value) float64 {
	if v.Class == types.Integer {
		return float64(v.Int)
	}
	return v.Float
}

type inputFunc = func(*types.Env, string, types.Modifier) (types.Value, error)

func trimSpace(s string) string { return strings.Trim(s, " \t\n\v\f\r") }

func invalidInput(t types.Type, text string) error {
	return types.Errorf(invalidText, "invalid input syntax for type %s: %.200q", t, text)
}

func inputOutOfRange(t types.Type, text string) error {
	return types.Errorf(outOfRange, "value %.200q is out of range for type %s", text, t)
}

// inputBool accepts what PostgreSQL does, which includes the unambiguous prefixes of its words.
func inputBool(_ *types.Env, text string, _ types.Modifier) (types.Value, error) {
	switch strings.Map(lowerASCII, trimSpace(text)) {
	case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1":
		return types.Boolean(true), nil
	case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0":
		return types.Boolean(false), nil
	}
	return types.Value{}, invalidInput(types.Bool, text)
}

func lowerASCII(r rune) rune {
	if 'A' <= r && r <= 'Z' {
		return r + 'a' - 'A'
	}
	return r
}

func outputBool(_ *types.Env, v types.Value) (string, error) {
	if v.Int != 0 {
		return "t", nil
	}
	return "f", nil
}

func inputInteger(t types.Type) inputFunc {
	return func(_ *types.Env, text string, _ types.Modifier) (types.Value, error) {
		if n, err := strconv.ParseInt(text, 10, bitsOf(t)); err == nil {
			return types.Int(n), nil
		}
		// A number with too many digits is out of range, even if junk follows it.
		s := trimSpace(text)
		unsigned, _ := cutSign(s)
		junk := strings.TrimLeft(unsigned, "0123456789")
		n, err := strconv.ParseInt(s[:len(s)-len(junk)], 10, bitsOf(t))
		switch {
		case errors.Is(err, strconv.ErrRange):
			return types.Value{}, inputOutOfRange(t, text)
		case err != nil || junk != "":
			return types.Value{}, invalidInput(t, text)
		}
		return types.Int(n), nil
	}
}

func inputOid(_ *types.Env, text string, _ types.Modifier) (types.Value, error) {
	n, err := strconv.ParseInt(trimSpace(text), 10, 64)
	switch {
	case errors.Is(err, strconv.ErrSyntax):
		return types.Value{}, invalidInput(types.Oid, text)
	case n < math.MinInt32 || n > math.MaxUint32:
		return types.Value{}, inputOutOfRange(types.Oid, text)
	}
	return types.Int(int64(uint32(n))), nil
}

func outputInteger(_ *types.Env, v types.Value) (string, error) {
	return strconv.FormatInt(v.Int, 10), nil
}

func isInfinity(s string) bool {
	s, _ = cutSign(s)
	return strings.EqualFold(s, "inf") || strings.EqualFold(s, "infinity")
}

func notANumber() error { return types.Unsupported("the floating-point value NaN") }

func inputFloat(t types.Type) inputFunc {
	return func(_ *types.Env, text string, _ types.Modifier) (types.Value, error) {
		s := strings.Map(lowerASCII, trimSpace(text))
		switch unsigned, _ := cutSign(s); {
		case unsigned == "nan" || strings.HasPrefix(unsigned, "nan("):
			return types.Value{}, notANumber()
		case strings.HasPrefix(unsigned, "0x"):
			return types.Value{}, types.Unsupported("hexadecimal input of type %s", t)
		}
		x, err := strconv.ParseFloat(s, bitsOf(t))
		mantissa, _, _ := strings.Cut(s, "e")
		switch {
		// ParseFloat accepts underscores in some forms, and PostgreSQL in none.
		case errors.Is(err, strconv.ErrSyntax) || strings.Contains(s, "_"):
			return types.Value{}, invalidInput(t, text)
		// The number has overflowed, or has digits other than 0 and has underflowed to zero.
		case err != nil || x == 0 && strings.ContainsAny(mantissa, "123456789"):
			return types.Value{}, types.Errorf(outOfRange,
				"%.200q is out of range for type %s", text, t)
		}
		return types.Real(x), nil
	}
}

// FormatFloat returns PostgreSQL's text form of a float of 32 or 64 bits.
func FormatFloat(x float64, bits int) string {
	switch {
	case math.IsInf(x, 1):
		return "Infinity"
	case math.IsInf(x, -1):
		return "-Infinity"
	}
	// As in PostgreSQL, a float has no exponent if it is at least 0.0001 and below limit.
	limit := 1e15
	if bits == 32 {
		limit = 1e6
	}
	s := strconv.FormatFloat(x, 'e', -1, bits)
	if math.Abs(x) < limit {
		if _, power, small := strings.Cut(s, "e-"); !small || len(power) == 2 && power <= "04" {
			return strconv.FormatFloat(x, 'f', -1, bits)
		}
		return s
	}
	// The shortest form may lie exactly halfway between two floats. PostgreSQL never prints such a
	// form, so add digits until it does not.
	for places := max(strings.IndexByte(strings.TrimPrefix(s, "-"), 'e')-1, 1); ; places++ {
		if !halfway(s, x, bits) {
			return s
		}
		s = strconv.FormatFloat(x, 'e', places, bits)
	}
}

// halfway reports whether s lies exactly between x and one of its neighbors.
func halfway(s string, x float64, bits int) bool {
	other, ok := new(big.Rat).SetString(s)
	exact := new(big.Rat).SetFloat64(x)
	if !ok || exact == nil || other.Cmp(exact) == 0 {
		return false
	}
	// Mirror x at s. If the result is exactly a float, s lies halfway between the two.
	other.Sub(other.Add(other, other), exact)
	if bits == 32 {
		_, ok = other.Float32()
	} else {
		_, ok = other.Float64()
	}
	return ok
}

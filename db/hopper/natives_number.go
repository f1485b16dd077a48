package hopper

import "math/big"

// power returns x to the power of n. It checks and charges for the estimated size of the result
// before it computes it.
func (m *machine) power(pos Pos, x Rat, n Int) Rat {
	times, ok := n.Int64()
	// The powers of 0, 1 and -1 stay small, so any exponent is allowed for them.
	unit := x.large == nil && x.den == 1 && -1 <= x.num && x.num <= 1 // 0, 1 or -1
	switch {
	case unit && x.sign() < 0:
		if _, odd := divMod(n, NewInt(2)); odd.sign() == 0 {
			return Rat{num: 1, den: 1}
		}
		return x
	case unit:
		if n.sign() == 0 {
			return Rat{num: 1, den: 1}
		}
		return x
	}
	// A numerator or denominator of l bits is at least 2^(l-1), so its power has more than (l-1)·n
	// bits.
	length := max(x.Big().Num().BitLen(), x.Big().Denom().BitLen())
	if !ok || times > numberBitsMax || int64(length-1)*times > numberBitsMax {
		m.fail(pos, CodeNumSize, "%s to the power of %s needs more than %d bits", x.decimal(), n,
			numberBitsMax)
	}
	limbs := 1 + int64(length)*times/64
	m.charge(pos, limbs*limbs)
	exponent := big.NewInt(times)
	num := new(big.Int).Exp(x.Big().Num(), exponent, nil)
	den := new(big.Int).Exp(x.Big().Denom(), exponent, nil)
	v := ratOf(new(big.Rat).SetFrac(num, den))
	m.checkNumber(pos, v)
	return v
}

// placesMax bounds the decimal places of round.
const placesMax = 38

// roundNative implements round. It scales x by 10^places, takes the integer below (down), and adds
// 1 if the mode says so (up). The modes "down" and "up" round towards zero and away from it, so for
// a negative x they choose the opposite integer.
func roundNative(m *machine, pos Pos, _ context, args []Value) Value {
	x, mode := args[0].(Rat), string(args[2].(Text))
	places, ok := args[1].(Int).Int64()
	if !ok || places > placesMax {
		m.fail(pos, CodeRange, "%s decimal places, at most %d", args[1].(Int), placesMax)
	}
	m.chargeRat(pos, x, x)
	unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(places), nil)
	scaled := new(big.Rat).Mul(x.Big(), new(big.Rat).SetInt(unit))
	down := floorRat(ratOf(scaled)).big()
	rest := new(big.Rat).Sub(scaled, new(big.Rat).SetInt(down)) // in [0, 1)
	half := rest.Cmp(big.NewRat(1, 2))
	var up bool
	switch negative := x.sign() < 0; mode {
	case "floor":
	case "ceiling":
		up = true
	case "down":
		up = negative
	case "up":
		up = !negative
	case "half-even":
		up = half > 0 || half == 0 && down.Bit(0) == 1
	case "half-up":
		up = half > 0 || half == 0 && !negative
	default:
		m.fail(pos, CodeRange,
			"rounding mode %q, want down, up, floor, ceiling, half-even or half-up", mode)
	}
	if up && rest.Sign() != 0 {
		down = new(big.Int).Add(down, big.NewInt(1))
	}
	v := ratOf(new(big.Rat).SetFrac(down, unit))
	m.checkNumber(pos, v)
	return v
}

package state

import (
	"math/big"
	"slices"

	"juno"
)

// share is the debits or the credits of one account in an entry that prorata divides. Its numbers
// are units of the currency, such as cents.
//
// For example, a hold of 100.00 has a fee of 3.00, and 0.30 were captured, of which the fee got
// 0.01. The fee's share has the weight 300, and has taken 1.
type share struct {
	weight *big.Int
	// least is what the share has taken by earlier parts, and so must keep. most is what it may
	// have after this part, or nil if there is no such bound.
	least, most *big.Int

	units *big.Int // the result of apportion
	// lag is how far units is below the exact share, times the sum of all weights.
	lag *big.Int
}

// apportion divides a running total among shares in proportion to their weights, within their
// bounds. The bounds must admit the total, and some weight must be positive.
//
// Each exact share is first rounded down. The units that remain go to the shares that have lost
// most by that, one each, and to the earlier share in a tie.
//
// No later part can take a unit back. So if the shares that were rounded up are more than one unit
// ahead together, a later total may be too small to give every other share its due. That needs four
// or more shares. If plans is true, the remaining units then go to the shares whose next unit is
// due soonest, which is the earliest-deadline rule of scheduling. As long as every part has planned
// and no upper bound interferes, each share stays less than one unit from its exact value.
func apportion(total *big.Int, shares []*share, plans bool) {
	weights, spare := new(big.Int), new(big.Int).Set(total)
	for _, s := range shares {
		weights.Add(weights, s.weight)
	}
	var behind []*share // the shares that can be rounded up
	for _, s := range shares {
		s.lag = new(big.Int).Mul(total, s.weight)
		s.units = new(big.Int).Quo(s.lag, weights)
		if s.units.Cmp(s.least) < 0 {
			s.units.Set(s.least)
		} else if s.most != nil && s.units.Cmp(s.most) > 0 {
			s.units.Set(s.most)
		}
		s.lag.Sub(s.lag, new(big.Int).Mul(s.units, weights))
		spare.Sub(spare, s.units)
		if s.lag.Sign() > 0 && (s.most == nil || s.units.Cmp(s.most) < 0) {
			behind = append(behind, s)
		}
	}
	// A refund that came back, or an adjustment, can leave a share too far from its exact value for
	// one part to correct it.
	if spare.Sign() < 0 {
		spread(spare, shares, func(s *share) *big.Int { return s.least })
		return
	}
	if spare.Cmp(big.NewInt(int64(len(behind)))) > 0 {
		roundUp(behind)
		spare.Sub(spare, big.NewInt(int64(len(behind))))
		spread(spare, shares, func(s *share) *big.Int { return s.most })
		return
	}
	slices.SortStableFunc(behind, func(a, b *share) int { return b.lag.Cmp(a.lag) })
	n := int(spare.Int64())
	if plans && lead(shares, behind[:n], weights).Cmp(weights) > 0 {
		slices.SortStableFunc(behind, compareDue)
	}
	roundUp(behind[:n])
}

func roundUp(shares []*share) {
	for _, s := range shares {
		s.units.Add(s.units, big.NewInt(1))
	}
}

// lead returns how far the shares would be ahead of their exact values together, if some of them
// were rounded up. Like share.lag, it is multiplied by the sum of the weights.
func lead(shares, roundedUp []*share, weights *big.Int) *big.Int {
	sum := new(big.Int)
	for _, s := range shares {
		if s.lag.Sign() < 0 {
			sum.Sub(sum, s.lag)
		}
	}
	for _, s := range roundedUp {
		sum.Sub(sum.Add(sum, weights), s.lag)
	}
	return sum
}

// compareDue orders shares by the total at which their exact values reach their next unit.
func compareDue(a, b *share) int {
	due := func(s, other *share) *big.Int {
		next := new(big.Int).Add(s.units, big.NewInt(1))
		return next.Mul(next, other.weight)
	}
	return due(a, b).Cmp(due(b, a))
}

// spread adds some units to shares, or takes them away if units is negative. It moves each share
// towards a bound, in proportion to its distance from that bound.
func spread(units *big.Int, shares []*share, bound func(*share) *big.Int) {
	moves := make([]*share, len(shares))
	for i, s := range shares {
		distance := new(big.Int).Sub(bound(s), s.units)
		moves[i] = &share{weight: distance.Abs(distance), least: new(big.Int)}
	}
	apportion(new(big.Int).Abs(units), moves, false)
	for i, s := range shares {
		if units.Sign() < 0 {
			moves[i].units.Neg(moves[i].units)
		}
		s.units.Add(s.units, moves[i].units)
	}
}

// unitsPerWhole returns 10^scale. The scale of a currency is at most juno.MinorScaleMax.
func unitsPerWhole(scale uint8) int64 {
	n, _ := juno.NewAmount(1).Minor(scale)
	return n
}

// unitsOf returns an amount in units of 10^-scale. Products of units can exceed the range of a
// juno.Amount.
func unitsOf(a juno.Amount, scale uint8) *big.Int {
	if units, fits := a.Minor(scale); fits {
		return big.NewInt(units)
	}
	exact, z := a.Rat(), new(big.Int)
	return z.Quo(z.Mul(exact.Num(), big.NewInt(unitsPerWhole(scale))), exact.Denom())
}

// amountOfUnits is the inverse of unitsOf. It cannot fail for a share of an amount.
func amountOfUnits(units *big.Int, scale uint8) (a juno.Amount) {
	if units.IsInt64() {
		a, _ = juno.NewRatio(units.Int64(), unitsPerWhole(scale))
	} else {
		a, _ = juno.AmountFromRat(new(big.Rat).SetFrac(units, big.NewInt(unitsPerWhole(scale))))
	}
	return a
}

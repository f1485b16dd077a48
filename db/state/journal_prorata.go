package state

import (
	"math/big"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// prorated returns the result of partOf for an amount with the word prorata. The amount is divided
// among the entry's debits, and again among its credits. For example, 40 of "debit buyer 100,
// credit seller 96.80, credit fees 3.20" gives the amounts 40, 38.72 and 1.28.
func (r *run) prorated(of *earlierEntry, a *journal.Limit) ([]journal.Posting, error) {
	if err := r.checkSharesVisible(of, a.Currency); err != nil {
		return nil, err
	}
	name, whole, state := of.name, of.sides, of.state
	// A side of which nothing is left gets no share, so it does not matter for the checks.
	sides := journal.WithoutZeros(whole)
	if err := checkDivisible(name, sides, a.Currency); err != nil {
		return nil, err
	}
	c, err := r.readCurrency(a.Currency)
	if err != nil {
		return nil, err
	}
	if c.Scale == ScaleAny {
		return nil, refuse(juno.CodeAmount, "%s has no scale to which prorata could round the "+
			"shares: list the postings", a.Currency)
	}
	if err := r.currency(a.Currency, a.Amount, false); err != nil {
		return nil, err
	}
	var sum sums
	var total juno.Amount
	for _, p := range sides {
		if p.Debit {
			total = sum.add(total, p.Amount)
		}
	}
	switch exceeds := a.Amount.Cmp(total) > 0; {
	case sum.overflowed:
		return nil, refuseSum
	case exceeds && state != "":
		return nil, r.refuseTotal(name, sides, a, total, state)
	case exceeds && total.Sign() == 0 && !isPair(whole):
		return nil, refuse(juno.CodeAmount, "nothing of %q is pending, so prorata has no "+
			"proportions: list the postings", name)
	}
	r.cost += int64(scannedCost * len(whole))
	part := slices.Clone(whole)
	for _, debit := range []bool{true, false} {
		var side []*juno.Amount
		for i := range part {
			// A posting of zero can get a share only if there are no others.
			if part[i].Debit == debit && (part[i].Amount.Sign() != 0 || total.Sign() == 0) {
				side = append(side, &part[i].Amount)
			}
		}
		divide(a.Amount, side, total, uint8(c.Scale))
	}
	return part, nil
}

// checkDivisible refuses postings, one for each side, among which an amount in a currency cannot be
// divided. The refusals name no account, because the sender may not see all of them.
func checkDivisible(name string, sides []journal.Posting, currency string) error {
	accounts := make(map[string]bool, len(sides))
	for _, p := range sides {
		if p.Currency != sides[0].Currency {
			return refuse(juno.CodeAmount, "%q is in several currencies, so prorata cannot "+
				"divide an amount: list the postings", name)
		}
		accounts[p.Account] = true
	}
	if sides[0].Currency != currency {
		return refuse(juno.CodeCurrency, "%q is not in %s", name, currency)
	}
	// Money passes through such an account, so the debits add up to more than was paid.
	if len(accounts) < len(sides) {
		return refuse(juno.CodeAmount, "%q has an account on both sides, so prorata cannot "+
			"divide an amount: list the postings", name)
	}
	return nil
}

// refuseTotal returns the refusal of an amount that exceeds the total of some postings. It names
// the debited or the credited accounts, whichever are fewer and all in the sender's scope. If
// neither are, it names no account and no total.
func (r *run) refuseTotal(
	name string, sides []journal.Posting, a *journal.Limit, total juno.Amount, state string,
) error {
	var named []string
	namesDebits := false
	for _, debit := range []bool{true, false} {
		var accounts []string
		visible := true
		for _, p := range sides {
			if p.Debit == debit {
				accounts = append(accounts, p.Account)
				visible = visible && r.scope.Covers(p.Account)
			}
		}
		if visible && (named == nil || len(accounts) < len(named)) {
			named, namesDebits = accounts, debit
		}
	}
	if named == nil {
		return refuse(juno.CodeExcess, "the amount is more than is %s of %q", state, name)
	}
	excess := journal.Posting{
		Account: strings.Join(named, ", "), Debit: namesDebits, Amount: a.Amount,
		Currency: a.Currency,
	}
	return r.refuseExcess(name, &excess, true, total, state)
}

// divide replaces weights, whose sum is total, by their shares of an amount. All are whole numbers
// of units of 10^-scale. If total is zero, there must be only one weight or no amount.
//
// This is the largest remainder method. Each share is first rounded down. The units that remain go
// to the shares that have lost most by that, one each, and to the earlier share in a tie. A share
// is therefore less than a unit away from its exact value, and never exceeds its weight unless the
// amount exceeds the total.
func divide(amount juno.Amount, weights []*juno.Amount, total juno.Amount, scale uint8) {
	if len(weights) == 1 || amount.Sign() == 0 {
		for _, w := range weights {
			*w = amount
		}
		return
	}
	// The products can exceed the range of a juno.Amount.
	type share struct {
		units, lost big.Int
		of          *juno.Amount
	}
	var units, totalUnits, product big.Int
	setUnits(&units, amount, scale)
	setUnits(&totalUnits, total, scale)
	spare := new(big.Int).Set(&units)
	shares := make([]*share, len(weights))
	for i, w := range weights {
		s := &share{of: w}
		product.Mul(&units, setUnits(&s.units, *w, scale))
		s.units.QuoRem(&product, &totalUnits, &s.lost)
		shares[i] = s
		spare.Sub(spare, &s.units)
	}
	slices.SortStableFunc(shares, func(a, b *share) int { return b.lost.Cmp(&a.lost) })
	for i, s := range shares {
		if int64(i) < spare.Int64() {
			s.units.Add(&s.units, big.NewInt(1))
		}
		*s.of = amountOfUnits(&s.units, scale)
	}
}

// unitsPerWhole returns 10^scale. The scale of a currency is at most juno.MinorScaleMax.
func unitsPerWhole(scale uint8) int64 {
	n, _ := juno.NewAmount(1).Minor(scale)
	return n
}

// setUnits sets z to an amount in units of 10^-scale, and returns z.
func setUnits(z *big.Int, a juno.Amount, scale uint8) *big.Int {
	if units, fits := a.Minor(scale); fits {
		return z.SetInt64(units)
	}
	exact := a.Rat()
	return z.Quo(z.Mul(exact.Num(), big.NewInt(unitsPerWhole(scale))), exact.Denom())
}

// amountOfUnits is the inverse of setUnits. It cannot fail for a share of an amount.
func amountOfUnits(units *big.Int, scale uint8) (a juno.Amount) {
	if units.IsInt64() {
		a, _ = juno.NewRatio(units.Int64(), unitsPerWhole(scale))
	} else {
		a, _ = juno.AmountFromRat(new(big.Rat).SetFrac(units, big.NewInt(unitsPerWhole(scale))))
	}
	return a
}

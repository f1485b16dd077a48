package state

import (
	"math/big"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// proportions say how prorata divides an entry. They have an amount for each side.
type proportions struct {
	weights []juno.Amount // see internal/command/journal/weights.go
	taken   []juno.Amount // by the parts since the weights were set
}

// prorated returns the result of partOf for an amount with the word prorata. The amount is divided
// among the entry's debits, and again among its credits. For example, 40 of "debit buyer 100,
// credit seller 96.80, credit fees 3.20" gives the amounts 40, 38.72 and 1.28.
//
// If the entry has no proportions yet, prorated sets them from what is left.
func (r *run) prorated(of *earlierEntry, a *journal.Limit) ([]journal.Posting, error) {
	if err := r.checkSharesVisible(of, a.Currency); err != nil {
		return nil, err
	}
	name, whole, state := of.name, of.sides, of.state
	if of.weights == nil {
		of.taken = make([]juno.Amount, len(whole))
		for _, p := range whole {
			of.weights = append(of.weights, p.Amount)
		}
	}
	weighted := slices.Clone(whole)
	for i := range weighted {
		weighted[i].Amount = of.weights[i]
	}
	// A side without a weight gets no share, so it does not matter for the checks.
	if err := checkDivisible(name, journal.WithoutZeros(weighted), a.Currency); err != nil {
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
	for _, p := range whole {
		if p.Debit {
			total = sum.add(total, p.Amount)
		}
	}
	exceeds, weightless := a.Amount.Cmp(total) > 0, journal.AllZero(weighted)
	switch {
	case sum.overflowed:
		return nil, refuseSum
	case exceeds && state != "":
		return nil, r.refuseTotal(name, journal.WithoutZeros(whole), a, total, state)
	case exceeds && weightless && !isPair(whole):
		return nil, refuse(juno.CodeAmount, "nothing of %q is pending, so prorata has no "+
			"proportions: list the postings", name)
	}
	r.cost += int64(scannedCost * len(whole))
	part := slices.Clone(whole)
	if weightless {
		for i := range part {
			part[i].Amount = a.Amount
		}
	} else {
		plans := !of.adjusts && r.progress.follows(juno.RulesControls)
		of.divide(part, a.Amount, exceeds, plans, uint8(c.Scale))
	}
	// Earlier rules store no proportions, and a pair needs none.
	if weightless || isPair(whole) || !r.progress.follows(juno.RulesControls) {
		of.proportions = proportions{}
	}
	return part, nil
}

// divide replaces the amounts of part, a copy of of.sides, by their shares of an amount. It divides
// the running total of all parts, and subtracts what the earlier parts have taken.
//
// No share exceeds what is left of its side, or falls short of it if the amount exceeds the entry.
// So lowering a pending entry asks more of no payer, and raising it takes from no payee.
func (of *earlierEntry) divide(
	part []journal.Posting, amount juno.Amount, exceeds, plans bool, scale uint8,
) {
	for _, debit := range []bool{true, false} {
		var places []int
		var shares []*share
		total := unitsOf(amount, scale)
		for i, p := range part {
			if p.Debit != debit || of.weights[i].Sign() == 0 {
				continue
			}
			s := &share{weight: unitsOf(of.weights[i], scale), least: unitsOf(of.taken[i], scale)}
			total.Add(total, s.least)
			if all := new(big.Int).Add(s.least, unitsOf(p.Amount, scale)); exceeds {
				s.least = all
			} else {
				s.most = all
			}
			places, shares = append(places, i), append(shares, s)
		}
		apportion(total, shares, plans)
		for n, i := range places {
			units := shares[n].units
			part[i].Amount = amountOfUnits(units.Sub(units, unitsOf(of.taken[i], scale)), scale)
		}
	}
}

// proportions returns what earlier refunds with prorata have stored, given what is left of each
// side. It returns none if a refund from before them has come back, so that a side has more than
// its weight.
func (e *storedEntry) proportions(left []journal.Posting) proportions {
	if len(e.Weights) != len(left) {
		return proportions{}
	}
	taken := make([]juno.Amount, len(left))
	for i, weight := range e.Weights {
		if taken[i] = beyond(weight, left[i].Amount.Neg()); taken[i].Sign() < 0 {
			return proportions{}
		}
	}
	return proportions{e.Weights, taken}
}

// partOfPending returns the result of partOf for a pending entry, and keeps the entry's proportions
// for the next part.
func (r *run) partOfPending(p *pendingEntry, state string, st *journal.Statement) (
	[]journal.Posting, error,
) {
	of := r.earlier(p, state)
	of.adjusts = st.Verb == journal.Adjust
	part, err := r.partOf(of, &st.Entry)
	if err != nil {
		return nil, err
	}
	var sum sums
	for i := 0; i < len(of.taken) && !of.adjusts; i++ {
		of.taken[i] = sum.add(of.taken[i], part[i].Amount)
	}
	p.Weights, p.Shared = of.weights, of.taken
	return part, sum.err()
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

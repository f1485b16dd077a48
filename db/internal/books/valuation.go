package books

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// valuation sums values in the reporting currency by account, exactly. It keeps the first error.
type valuation struct {
	rates  *Rates
	values map[string]*valued
	err    error
}

// valued is the kind of an account, and the sum of its values so far.
type valued struct {
	kind  journal.Kind
	value big.Rat
}

func (r *Rates) valuation() *valuation { return &valuation{rates: r, values: map[string]*valued{}} }

// add adds an amount of an account at the rate of a day.
func (v *valuation) add(b Balance, day journal.Date) {
	value, err := v.rates.value(b.Stored.Rat(), b.Currency, day)
	if v.err = cmp.Or(v.err, err); err != nil {
		return
	}
	sum := v.values[b.Account]
	if sum == nil {
		sum = &valued{kind: b.Kind}
		v.values[b.Account] = sum
	}
	sum.value.Add(&sum.value, value)
}

func (v *valuation) total() *big.Rat {
	total := new(big.Rat)
	for _, sum := range v.values { // order: an exact sum
		total.Add(total, &sum.value)
	}
	return total
}

// rounded returns the value of each account in order of name, without those that round to zero.
func (v *valuation) rounded() (all []Balance, _ error) {
	for _, account := range slices.Sorted(maps.Keys(v.values)) {
		sum := v.values[account]
		amount, err := v.rates.round(&sum.value)
		if v.err = cmp.Or(v.err, err); amount.Sign() != 0 {
			all = append(all, Balance{account, v.rates.currency, sum.kind, amount})
		}
	}
	return all, v.err
}

// Convert returns the value of each account at the rates of a day.
func (r *Rates) Convert(balances []Balance, day journal.Date) ([]Balance, error) {
	v := r.valuation()
	for _, b := range balances {
		v.add(b, day)
	}
	return v.rounded()
}

// AtClosingRate reports whether accounts of a kind are valued at the closing rate, which is the
// price on the report's last day. That is so for assets, liabilities and accounts without a kind.
// All others are valued at the price of each posting's day. The value of a conversion account is
// therefore the gain or loss from exchanges that were made at other rates.
func AtClosingRate(k journal.Kind) bool { return !IsResult(k) && k != journal.Equity }

// IsResult reports whether a kind is income or expense.
func IsResult(k journal.Kind) bool { return k == journal.Income || k == journal.Expense }

func isResult(b Balance) bool { return IsResult(b.Kind) }

// movements returns the postings of a period to the accounts for which the function of is true.
// Postings in the reporting currency need no rate, and so are replaced by sums without a date.
func (r *Reporter) movements(p Period, of func(Balance) bool) (all []Movement, _ error) {
	changed, errChanges := changes(p, r.ledger.Balances)
	foreign, err := r.ledger.Foreign(p)
	for _, b := range changed {
		if of(b) && b.Currency == r.Rates.currency {
			all = append(all, Movement{Balance: b})
		}
	}
	for _, m := range foreign {
		if of(m.Balance) {
			all = append(all, m)
		}
	}
	return all, cmp.Or(errChanges, err)
}

// flow values the postings of a period, each at the rate of its day. The function of selects the
// accounts.
func (r *Reporter) flow(p Period, of func(Balance) bool) *valuation {
	v := r.Rates.valuation()
	all, err := r.movements(p, of)
	v.err = err
	for _, m := range all {
		v.add(m.Balance, m.Date)
	}
	return v
}

// result is flow without closing entries.
func (r *Reporter) result(p Period, of func(Balance) bool) *valuation {
	v := r.flow(p, of)
	closing, err := r.reopened(p, of)
	v.err = cmp.Or(v.err, err)
	for _, m := range closing {
		v.add(m.Balance, m.Date)
	}
	return v
}

// revaluation returns the gain from changes of the rates in a period, on the accounts that are
// valued at the closing rate. For example, if an account holds 100 EUR while the price of EUR rises
// from 1.10 to 1.20 USD, the gain is 10 USD.
func (r *Reporter) revaluation(p Period) (*big.Rat, error) {
	before, errBefore := r.ledger.Balances(p.eve())
	after, errAfter := r.ledger.Balances(p.To)
	foreign, err := r.ledger.Foreign(p)
	if err = cmp.Or(errBefore, errAfter, err); err != nil {
		return nil, err
	}
	// The amounts are netted by day and currency first, so that a transfer between two such
	// accounts needs no price.
	net := map[journal.BalanceDay]*big.Rat{}
	add := func(b Balance, day journal.Date, amount juno.Amount) {
		if at := (journal.BalanceDay{Date: day, Currency: b.Currency}); AtClosingRate(b.Kind) &&
			b.Currency != r.Rates.currency {
			sum := cmp.Or(net[at], new(big.Rat))
			net[at] = sum.Add(sum, amount.Rat())
		}
	}
	for _, b := range before {
		add(b, p.eve(), b.Stored)
	}
	for _, m := range foreign {
		add(m.Balance, m.Date, m.Stored)
	}
	for _, b := range after {
		add(b, p.To, b.Stored.Neg())
	}
	// Stored amounts are credits less debits, so the opening value plus the movements less the
	// closing value is positive for a gain.
	gain := new(big.Rat)
	for _, at := range slices.SortedFunc(maps.Keys(net), compareDays) {
		value, err := r.Rates.value(net[at], at.Currency, at.Date)
		if err != nil {
			return nil, err
		}
		gain.Add(gain, value)
	}
	return gain, nil
}

func compareDays(a, b journal.BalanceDay) int {
	return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Currency, b.Currency))
}

// convertedIncome returns the balances of an income statement in the reporting currency. Its
// exchange difference is the revaluation plus the margin of the completed exchanges.
func (r *Reporter) convertedIncome(p Period) ([]Balance, error) {
	all, errResult := r.result(p, isResult).rounded()
	margin, errMargin := r.margin(p)
	gain, err := r.revaluation(p)
	if err = cmp.Or(errResult, err, errMargin); err != nil {
		return nil, err
	}
	difference, err := r.Rates.round(gain.Add(gain, margin))
	return append(all, r.computed(kindExchange, difference)), err
}

// convertedSheet returns the balances of a balance sheet in the reporting currency, at the end of
// year.To. The exchange difference absorbs the rounding errors, so that the sheet balances.
func (r *Reporter) convertedSheet(year Period) ([]Balance, error) {
	ever := Period{To: year.To}
	// accounts collects the values of the accounts that the sheet lists, and earned the values of
	// all earnings so far: income, expenses and the margins on conversion accounts.
	accounts := r.flow(ever, r.isCapital)
	earned := r.flow(ever, func(b Balance) bool { return isResult(b) || r.isConversion(b) })
	open, err := r.openSides(year.To)
	if err != nil {
		return nil, err
	}
	// An open side keeps its value on the conversion account, and is not part of the earnings yet.
	for _, m := range open {
		accounts.add(m.Balance, m.Date)
		m.Stored = m.Stored.Neg()
		earned.add(m.Balance, m.Date)
	}
	// current is the result of this year without closing entries, and margin is this year's gain
	// from exchanges.
	current := r.result(year, isResult)
	margin, errMargin := r.margin(year)
	balances, errBalances := r.ledger.Balances(year.To)
	for _, b := range balances {
		if AtClosingRate(b.Kind) {
			accounts.add(b, year.To)
		}
	}
	all, errAccounts := accounts.rounded()
	results, errResults := current.rounded()
	// earlier begins as the revaluation before this year, and gain is the revaluation within it.
	earlier, errEarlier := r.revaluation(Period{To: year.eve()})
	gain, err := r.revaluation(year)
	err = cmp.Or(errBalances, earned.err, errResults, errAccounts, errEarlier, err, errMargin)
	if err != nil {
		return nil, err
	}
	earlier.Add(earlier, earned.total())
	// total is the exact sum of everything on the sheet. It is zero, unless the reader is limited
	// to some accounts.
	total := gain.Add(gain.Add(gain, earlier), accounts.total())
	// The retained earnings are all earnings and the revaluation of earlier years, less the margin
	// and the result of this year.
	earlier.Sub(earlier, margin)
	retained, errRetained := r.Rates.round(earlier.Sub(earlier, current.total()))
	difference, err := r.Rates.round(total)
	all = append(all, r.computed(journal.Income, retained), r.computed(kindYear, juno.Amount{}))
	for _, b := range results {
		all = append(all, r.computed(kindYear, b.Stored))
	}
	// The exchange difference is what the rounded lines lack of the total: this year's revaluation
	// and margin, and the rounding errors.
	for i := 0; i < len(all) && err == nil; i++ {
		difference, err = difference.Sub(all[i].Stored)
	}
	return append(all, r.computed(kindExchange, difference)), cmp.Or(errRetained, err)
}

// computed returns an amount in the reporting currency that belongs to no account.
func (r *Reporter) computed(kind journal.Kind, amount juno.Amount) Balance {
	return Balance{Currency: r.Rates.currency, Kind: kind, Stored: amount}
}

package books

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"

	"juno/internal/command/journal"
)

// A conversion account balances exchanges of currencies. Its name marks it, because a name never
// changes, and because an opening entry in two currencies has the same postings as an exchange
// (ADR 0092).
var conversionNames = []string{
	"conversion", "conversions", "exchange", "fx", "trade", "trades", "trading",
}

func isConversion(b Balance) bool {
	if b.Kind != journal.Equity {
		return false
	}
	for segment := range strings.SplitSeq(strings.ToLower(b.Account), Separator) {
		name := strings.TrimLeft(strings.TrimPrefix(segment, "currency"), " -_")
		if slices.Contains(conversionNames, name) {
			return true
		}
	}
	return false
}

func isCapital(b Balance) bool { return b.Kind == journal.Equity && !isConversion(b) }

// marginShare is the inverse of the largest margin at which two amounts look like an exchange.
const marginShare = 10

// UnmarkedConversions returns the other equity accounts whose debits in one currency and credits in
// another are worth nearly, but not exactly, the same in a period. The reporter must have rates.
func (r *Reporter) UnmarkedConversions(p Period) (accounts []string, _ error) {
	movements, err := r.movements(p, isCapital)
	values := map[string]map[string]*big.Rat{} // by account and currency
	for _, m := range movements {
		value, err := r.Rates.value(m.Stored.Rat(), m.Currency, m.Date)
		if err != nil {
			continue // an income statement needs no price for capital
		}
		if values[m.Account] == nil {
			values[m.Account] = map[string]*big.Rat{}
		}
		sum := cmp.Or(values[m.Account][m.Currency], new(big.Rat))
		values[m.Account][m.Currency] = sum.Add(sum, value)
	}
	for _, account := range slices.Sorted(maps.Keys(values)) {
		var net, credits big.Rat
		for _, value := range values[account] { // order: exact sums
			net.Add(&net, value)
			if value.Sign() > 0 {
				credits.Add(&credits, value)
			}
		}
		net.Mul(net.Abs(&net), big.NewRat(marginShare, 1))
		if net.Sign() != 0 && net.Cmp(&credits) < 0 {
			accounts = append(accounts, account)
		}
	}
	return accounts, err
}

// Conversions returns the conversion accounts that change in a period.
func (r *Reporter) Conversions(p Period) (accounts []string, _ error) {
	movements, err := r.movements(p, isConversion)
	for _, m := range movements {
		accounts = append(accounts, m.Account)
	}
	slices.Sort(accounts)
	return slices.Compact(accounts), err
}

// UnfinishedExchange returns the day of an exchange of which a period has only one side, or 0. The
// movements include those of the conversion accounts, each with its date.
func (r *Reporter) UnfinishedExchange(p Period, movements []Movement) (journal.Date, error) {
	closing, err := r.reopened(p, isConversion)
	values, currencies := map[journal.Date]*big.Rat{}, map[journal.Date][]string{}
	for _, m := range slices.Concat(movements, closing) {
		if !p.Covers(m.Date) || !isConversion(m.Balance) {
			continue
		}
		if value, err := r.Rates.value(m.Stored.Rat(), m.Currency, m.Date); err == nil {
			sum := cmp.Or(values[m.Date], new(big.Rat))
			values[m.Date] = sum.Add(sum, value)
			currencies[m.Date] = slices.Compact(append(currencies[m.Date], m.Currency))
		}
	}
	var net, oneSided big.Rat
	var days []journal.Date
	for _, day := range slices.Sorted(maps.Keys(values)) {
		net.Add(&net, values[day])
		if len(currencies[day]) == 1 && values[day].Sign() != 0 {
			oneSided.Add(&oneSided, values[day])
			days = append(days, day)
		}
	}
	// The two sides of a slow exchange cancel in oneSided, and a margin that is booked out in net.
	half := big.NewRat(1, 2)
	for _, day := range slices.Backward(days) {
		if new(big.Rat).Quo(&oneSided, values[day]).Cmp(half) > 0 &&
			new(big.Rat).Quo(&net, values[day]).Cmp(half) > 0 {
			return day, err
		}
	}
	return 0, err
}

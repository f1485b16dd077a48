package books

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"juno/internal/command/journal"
)

// IsConversion reports whether a balance is that of a conversion account.
func IsConversion(b Balance) bool {
	return b.Kind == journal.Equity && journal.IsConversionName(b.Account)
}

func isCapital(b Balance) bool { return b.Kind == journal.Equity && !IsConversion(b) }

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

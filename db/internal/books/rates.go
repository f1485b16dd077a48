package books

import (
	"fmt"
	"math/big"
	"sort"

	"juno"
	"juno/internal/command/journal"
)

// Rates converts amounts to a reporting currency.
type Rates struct {
	currency string
	// Only, if not empty, is the one currency that the report covers. Amounts in any other currency
	// have no value.
	Only string
	unit *big.Int // 10 to the power of its decimal places
	// The prices by the other currency, in order of date. direct prices are quoted in the reporting
	// currency, and inverse prices are prices of the reporting currency.
	direct, inverse map[string][]journal.Price
}

// NewRates returns rates without prices, for a currency with some decimal places.
func NewRates(currency string, places int) *Rates {
	return &Rates{
		currency: currency, unit: new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(places)), nil),
		direct: map[string][]journal.Price{}, inverse: map[string][]journal.Price{},
	}
}

// Currency returns the reporting currency.
func (r *Rates) Currency() string { return r.currency }

// Add keeps a price if it involves the reporting currency, and reports whether it does. The prices
// of one pair must be added in order of date.
func (r *Rates) Add(p journal.Price) bool {
	switch r.currency {
	case p.Quote:
		r.direct[p.Currency] = append(r.direct[p.Currency], p)
	case p.Currency:
		r.inverse[p.Quote] = append(r.inverse[p.Quote], p)
	default:
		return false
	}
	return true
}

// MissingRateError says that no price gives the value of a currency on a day.
type MissingRateError struct {
	Currency, Quote string
	Date            journal.Date
}

// Error names the pair and the day.
func (e *MissingRateError) Error() string {
	return fmt.Sprintf("no price of %s in %s on or before %s", e.Currency, e.Quote, e.Date)
}

// value returns the exact value of an amount on a day. It uses the latest price up to that day, in
// whichever direction that is quoted. If the latest prices of both directions have the same date,
// it uses the one quoted in the reporting currency.
func (r *Rates) value(amount *big.Rat, currency string, day journal.Date) (*big.Rat, error) {
	if r.Only != "" && currency != r.Only {
		return new(big.Rat), nil
	}
	if currency == r.currency || amount.Sign() == 0 {
		return amount, nil
	}
	direct, inverse := latest(r.direct[currency], day), latest(r.inverse[currency], day)
	switch {
	case direct != nil && (inverse == nil || direct.Date >= inverse.Date):
		return new(big.Rat).Mul(amount, direct.Rate.Rat()), nil
	case inverse != nil:
		return new(big.Rat).Quo(amount, inverse.Rate.Rat()), nil
	}
	return nil, &MissingRateError{currency, r.currency, day}
}

// latest returns the last price on or before a day, or nil.
func latest(prices []journal.Price, day journal.Date) *journal.Price {
	n := sort.Search(len(prices), func(i int) bool { return prices[i].Date > day })
	if n == 0 {
		return nil
	}
	return &prices[n-1]
}

// round rounds a value to the places of the reporting currency, half to even.
func (r *Rates) round(value *big.Rat) (juno.Amount, error) {
	units, rest := new(big.Int).Mul(value.Num(), r.unit), new(big.Int)
	units.DivMod(units, value.Denom(), rest)
	if c := rest.Lsh(rest, 1).Cmp(value.Denom()); c > 0 || c == 0 && units.Bit(0) == 1 {
		units.Add(units, big.NewInt(1))
	}
	return juno.AmountFromRat(new(big.Rat).SetFrac(units, r.unit))
}

package journal

import (
	"cmp"
	"slices"
)

// Sorted returns a copy of postings in a canonical order.
func Sorted(all []Posting) []Posting { return slices.SortedFunc(slices.Values(all), Compare) }

// Compare is the order of Sorted.
func Compare(a, b Posting) int {
	return cmp.Or(cmp.Compare(a.Account, b.Account), cmp.Compare(a.Currency, b.Currency),
		a.Change().Cmp(b.Change()), cmp.Compare(a.Computed, b.Computed))
}

// Side is the debit side or the credit side of an account in one currency.
type Side struct {
	Account, Currency string
	Debit             bool
}

// Side returns the side that the posting is on.
func (p *Posting) Side() Side { return Side{p.Account, p.Currency, p.Debit} }

// Summed returns one posting for each side, in the order of their first postings. The error reports
// a sum beyond juno.AmountBitsMax.
func Summed(all []Posting) (sums []Posting, err error) {
	places := make(map[Side]int, len(all))
	sums = slices.Grow(sums, len(all))
	for _, p := range all {
		at, seen := places[p.Side()]
		if !seen {
			places[p.Side()], sums = len(sums), append(sums, p)
		} else if sums[at].Amount, err = sums[at].Amount.Add(p.Amount); err != nil {
			return nil, err
		}
	}
	return sums, nil
}

// WithoutZeros returns the postings that have an amount, or all if none has.
func WithoutZeros(all []Posting) []Posting {
	if AllZero(all) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), isZero)
}

// AllZero reports whether no posting has an amount.
func AllZero(all []Posting) bool {
	return !slices.ContainsFunc(all, func(p Posting) bool { return !isZero(p) })
}

func isZero(p Posting) bool { return p.Amount.Sign() == 0 }

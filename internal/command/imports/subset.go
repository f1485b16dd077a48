package imports

import "juno"

// Subset tries every pair of the first pairCandidatesMax candidates, and every triple of the first
// tripleCandidatesMax. Each gives about 2,000 sums. With more, some sum would fit by chance too
// often.
const pairCandidatesMax, tripleCandidatesMax = 64, 24

// SubsetWork returns about how many additions Subset needs for n candidates.
func SubsetWork(n int) int {
	pairs, triples := min(n, pairCandidatesMax), min(n, tripleCandidatesMax)
	return 2*n + pairs*pairs/2 + triples*triples*triples/6
}

// Subset returns some candidates whose amounts add up to total, or nil. sizeMin, which is 1 or 2,
// is the least size of the result. The likeliest candidates must come first in all. Subset tries
// each candidate alone, then each prefix, then pairs, and then triples.
func Subset[T any](all []T, amountOf func(T) juno.Amount, total juno.Amount, sizeMin int) []T {
	for i := 0; sizeMin == 1 && i < len(all); i++ {
		if amountOf(all[i]).Equal(total) {
			return all[i : i+1]
		}
	}
	rest, err := total, error(nil)
	for i := 0; err == nil && i < len(all); i++ {
		rest, err = rest.Sub(amountOf(all[i]))
		if err == nil && i > 0 && rest.Sign() == 0 {
			return all[:i+1]
		}
	}
	if found := choose(all[:min(len(all), pairCandidatesMax)], amountOf, total, 2); found != nil {
		return found
	}
	return choose(all[:min(len(all), tripleCandidatesMax)], amountOf, total, 3)
}

// choose returns n candidates whose amounts add up to total, or nil. Of several such sets, it
// returns one whose last candidate comes earliest in all.
func choose[T any](all []T, amountOf func(T) juno.Amount, total juno.Amount, n int) []T {
	for i := n - 1; i < len(all); i++ {
		if n == 1 {
			if amountOf(all[i]).Equal(total) {
				return []T{all[i]}
			}
		} else if rest, err := total.Sub(amountOf(all[i])); err == nil {
			if found := choose(all[:i], amountOf, rest, n-1); found != nil {
				return append(found, all[i])
			}
		}
	}
	return nil
}

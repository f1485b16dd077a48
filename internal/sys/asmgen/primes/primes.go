// Package primes computes the constants of SHA-256.
package primes

import "math/big"

// Roots returns the first 32 bits of the fractional parts of the roots of the first count primes.
// Degree 2 gives the initial state of SHA-256, and degree 3 its round constants.
func Roots(degree, count int64) (all []uint32) {
	for p := int64(2); int64(len(all)) < count; p++ {
		if !big.NewInt(p).ProbablyPrime(0) {
			continue
		}
		// The integer root of scaled is the root of p times 2^32. It is found bit by bit.
		scaled, root := new(big.Int).Lsh(big.NewInt(p), uint(32*degree)), int64(0)
		for bit := int64(1) << 40; bit > 0; bit >>= 1 {
			if new(big.Int).Exp(big.NewInt(root|bit), big.NewInt(degree), nil).Cmp(scaled) <= 0 {
				root |= bit
			}
		}
		all = append(all, uint32(root))
	}
	return all
}

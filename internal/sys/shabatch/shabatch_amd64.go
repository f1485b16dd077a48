//go:build !purego

package shabatch

// sumEight hashes eight padded messages with AVX-512. blocks has the number of blocks of each, and
// most is the largest of these numbers.
//
//go:noescape
func sumEight(digests *[8][32]byte, messages *[8][512]byte, blocks *[8]uint32, most int)

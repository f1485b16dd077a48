//go:build !purego

package sha

// sumOne hashes a padded message of the given number of blocks with the SHA extensions.
//
//go:noescape
func sumOne(digest *[32]byte, message *[512]byte, blocks int)

// sumTwo is like sumOne for two messages with the same number of blocks.
//
//go:noescape
func sumTwo(digestA, digestB *[32]byte, messageA, messageB *[512]byte, blocks int)

// sumVector is like sumOne, but uses AVX-512.
//
//go:noescape
func sumVector(digest *[32]byte, message *[512]byte, blocks int)

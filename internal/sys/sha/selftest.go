package sha

import (
	"crypto/sha256"

	"juno/internal/sys/cpuid"
)

// These are true if the processor has the SHA extensions, or else AVX-512, and executes the
// assembly correctly. Some emulators report instructions that they execute wrongly, and a node
// would then compute different chain hashes.
var (
	useExtensions = cpuid.Has.SHA && agrees(sumOne, sumTwo)
	useVector     = cpuid.Has.AVX512 && !useExtensions && agrees(sumVector, sumVectorTwice)
)

func sumVectorTwice(digestA, digestB *Digest, a, b *padded, blocks int) {
	sumVector(digestA, a, blocks)
	sumVector(digestB, b, blocks)
}

// agrees reports whether the routines give the digests of crypto/sha256, for each number of blocks.
func agrees(one func(*Digest, *padded, int), two func(_, _ *Digest, _, _ *padded, _ int)) bool {
	var data [shortMax + 1]byte
	for i := range data {
		data[i] = byte(37*i + 11)
	}
	for n := shortMax; n > 0; n -= sha256.BlockSize {
		a, b := data[:n], data[1:n+1]
		var messageA, messageB padded
		blocks := pad(&messageA, nil, a)
		pad(&messageB, nil, b)
		var got [3]Digest
		one(&got[0], &messageA, blocks)
		two(&got[1], &got[2], &messageA, &messageB, blocks)
		if got != [3]Digest{sha256.Sum256(a), sha256.Sum256(a), sha256.Sum256(b)} {
			return false
		}
	}
	return true
}

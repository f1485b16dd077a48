//go:build !purego

package lanes

import (
	"crypto/aes"

	"golang.org/x/sys/cpu"
)

//go:generate go -C generate run . -out ../lanes_amd64.s

// featureVAES is a bit of extendedFeatures. Package cpu reports it only together with AVX-512,
// which many processors with VAES lack.
const featureVAES = 1 << 9

func detect() variant {
	switch {
	case !cpu.X86.HasAES || !cpu.X86.HasSSSE3:
		return portable
	case cpu.X86.HasAVX2 && extendedFeatures()&featureVAES != 0:
		return vaes
	}
	return aesni
}

// counters holds the blocks that are encrypted: 0 to 127, big-endian.
var counters = func() (blocks [Bytes]byte) {
	for i := range Bytes / aes.BlockSize {
		blocks[(i+1)*aes.BlockSize-1] = byte(i)
	}
	return blocks
}()

func (s *Sum) add(v variant, key *Key) {
	switch v {
	case vaes:
		addVAES(&s.Words, key, &counters)
	case aesni:
		addAESNI(&s.Words, key, &counters)
	default:
		s.addPortable(key)
	}
}

func (s *Sum) sub(v variant, key *Key) {
	switch v {
	case vaes:
		subVAES(&s.Words, key, &counters)
	case aesni:
		subAESNI(&s.Words, key, &counters)
	default:
		s.subPortable(key)
	}
}

//go:noescape
func addAESNI(lanes *[256]uint64, key *[32]byte, counters *[2048]byte)

//go:noescape
func subAESNI(lanes *[256]uint64, key *[32]byte, counters *[2048]byte)

//go:noescape
func addVAES(lanes *[256]uint64, key *[32]byte, counters *[2048]byte)

//go:noescape
func subVAES(lanes *[256]uint64, key *[32]byte, counters *[2048]byte)

// extendedFeatures returns ECX of CPUID's leaf 7, which every processor with AVX2 has.
func extendedFeatures() uint32

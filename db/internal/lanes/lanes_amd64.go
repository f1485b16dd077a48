//go:build !purego

package lanes

import (
	"crypto/aes"

	"juno/internal/sys/cpuid"
)

// detect returns the fastest variant that the CPU claims to support.
func detect() variant {
	switch {
	case cpuid.Has.VAES:
		return vaes
	case cpuid.Has.AES:
		return aesni
	}
	return portable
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

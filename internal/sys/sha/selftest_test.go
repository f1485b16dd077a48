package sha

import (
	"crypto/sha256"
	"encoding/binary"
	"testing"

	"juno/internal/sys/cpuid"
)

func TestSelfTestPasses(t *testing.T) {
	if got, want := useExtensions, cpuid.Has.SHA; got != want {
		t.Errorf("the SHA extensions are in use: %v, want %v", got, want)
	}
	if got, want := useVector, cpuid.Has.AVX512 && !cpuid.Has.SHA; got != want {
		t.Errorf("AVX-512 is in use: %v, want %v", got, want)
	}
}

// faulty returns a routine that gets one bit wrong for messages of so many blocks.
func faulty(wrong int) func(*Digest, *padded, int) {
	return func(digest *Digest, message *padded, blocks int) {
		bits := binary.BigEndian.Uint64(message[blocks*sha256.BlockSize-lengthBytes:])
		*digest = sha256.Sum256(message[:bits/8])
		if blocks == wrong {
			digest[len(digest)-1] ^= 1
		}
	}
}

func TestSelfTestFindsFaults(t *testing.T) {
	for routine := range 3 { // sumOne, and either half of sumTwo
		for blocks := range Blocks(shortMax) + 1 {
			var wrong [3]int
			wrong[routine] = blocks
			got := agrees(faulty(wrong[0]), func(x, y *Digest, a, b *padded, n int) {
				faulty(wrong[1])(x, a, n)
				faulty(wrong[2])(y, b, n)
			})
			if want := blocks == 0; got != want {
				t.Errorf("faults at %v blocks: agrees is %v, want %v", wrong, got, want)
			}
		}
	}
}

func TestFallback(t *testing.T) {
	defer func(a, b bool) { useExtensions, useVector = a, b }(useExtensions, useVector)
	useExtensions = false
	for _, useVector = range []bool{false, cpuid.Has.AVX512} {
		TestAgainstStandardLibrary(t)
	}
}

package sha

import (
	"crypto/sha256"
	"math/rand/v2"
	"slices"
	"testing"
)

// All lengths up to beyond shortMax, alone and in pairs, with prefixes of several lengths.
func TestAgainstStandardLibrary(t *testing.T) {
	source := rand.NewChaCha8([32]byte{})
	random := func(n int) []byte {
		b := make([]byte, n)
		_, _ = source.Read(b) // never fails
		return b
	}
	for _, prefix := range [][]byte{nil, {0}, random(13), random(shortMax)} {
		bodies, want := make([][]byte, shortMax+20), make([]Digest, shortMax+20)
		for n := range bodies {
			bodies[n] = random(n)
			want[n] = sha256.Sum256(slices.Concat(prefix, bodies[n]))
			if got := Sum(prefix, bodies[n]); got != want[n] {
				t.Fatalf("%d and %d bytes: got %x, want %x", len(prefix), n, got, want[n])
			}
		}
		for i, a := range bodies {
			for j := i % 61; j < len(bodies); j += 61 {
				if x, y := SumPair(prefix, a, bodies[j]); x != want[i] || y != want[j] {
					t.Fatalf("%d bytes before %d and %d: got %x and %x", len(prefix), i, j, x, y)
				}
			}
		}
	}
}

// The arrays are full of other bytes, as those of a queue are after longer messages.
func TestSumInPlace(t *testing.T) {
	var filled padded
	_, _ = rand.NewChaCha8([32]byte{}).Read(filled[:]) // never fails
	for i := range shortMax + 1 {
		for j := i % 7; j <= shortMax; j += 7 {
			if Blocks(i) != Blocks(j) {
				continue
			}
			a, b := filled, filled
			slices.Reverse(b[:])
			wantA, wantB := sha256.Sum256(a[:i]), sha256.Sum256(b[:j])
			var gotA, gotB Digest
			SumInPlace(&gotA, &gotB, &a, &b, i, j)
			if gotA != wantA || gotB != wantB {
				t.Fatalf("%d and %d bytes: got %x and %x", i, j, gotA, gotB)
			}
		}
	}
}

func TestNoAllocations(t *testing.T) {
	if n := testing.AllocsPerRun(10, func() {
		var b [1000]byte
		SumPair(b[:1], b[:70], b[:80])
		SumPair(b[:1], b[:70], b[:])
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func BenchmarkTwoMessages(b *testing.B) {
	m := make([]byte, 80)
	for name, hash := range map[string]func(){
		"standard": func() { sha256.Sum256(m); sha256.Sum256(m) },
		"Sum":      func() { Sum(nil, m); Sum(nil, m) },
		"SumPair":  func() { SumPair(nil, m, m) },
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				hash()
			}
		})
	}
}

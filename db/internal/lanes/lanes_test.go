package lanes

import (
	"math/rand/v2"
	"testing"
)

var names = [...]string{portable: "portable", aesni: "AES-NI", vaes: "VAES"}

// Every variant that this processor has gives the lanes of the portable one, and writes nothing
// beside them.
func TestVariantsAgree(t *testing.T) {
	for v := portable + 1; v <= vaes; v++ {
		t.Run(names[v], func(t *testing.T) {
			if v > detect() {
				t.Skip("not on this processor, or not in this build")
			}
			for seed := range 200 {
				agree(t, v, seed)
			}
		})
	}
}

func agree(t *testing.T, v variant, seed int) {
	source := rand.NewChaCha8([32]byte{byte(seed)})
	rng := rand.New(source)
	var want Sum
	for i := range want.Words { // with lanes that are about to overflow
		want.Words[i] = []uint64{0, tops, ^uint64(tops), ^uint64(0), rng.Uint64()}[rng.IntN(5)]
	}
	var got [2]Sum
	got[1].Words = want.Words
	for step := range 20 {
		var key Key
		if step > 0 {
			_, _ = source.Read(key[:]) // never fails
		}
		if rng.IntN(2) == 0 {
			want.add(portable, &key)
			got[1].add(v, &key)
		} else {
			want.sub(portable, &key)
			got[1].sub(v, &key)
		}
		if got != [2]Sum{1: {Words: want.Words}} {
			t.Fatalf("seed %d, step %d, key %x: got lanes %x…, want %x…", seed, step, key,
				got[1].Words[:4], want.Words[:4])
		}
	}
}

func TestAssemblyAllocatesNothing(t *testing.T) {
	s := new(Sum)
	for v := portable + 1; v <= fastest; v++ {
		if n := testing.AllocsPerRun(10, func() {
			var key Key
			s.add(v, &key)
			s.sub(v, &key)
		}); n != 0 {
			t.Errorf("%s: %v allocations", names[v], n)
		}
	}
}

func BenchmarkAdd(b *testing.B) {
	for v := portable; v <= fastest; v++ {
		b.Run(names[v], func(b *testing.B) {
			s, key := new(Sum), new(Key)
			b.ReportAllocs()
			for b.Loop() {
				s.add(v, key)
			}
		})
	}
}

package shabatch

import (
	"crypto/sha256"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"juno/internal/sys/cpuid"
	"juno/internal/sys/sha"
)

func TestQueueAgainstTheStandardLibrary(t *testing.T) {
	defer func(before bool) { useAssembly = before }(useAssembly)
	for _, useAssembly = range []bool{false, cpuid.Has.AVX512} {
		source := rand.NewChaCha8([32]byte{})
		r := rand.New(source)
		var q Queue
		var want []sha.Digest
		for _, n := range r.Perm(8 * (laneBytes + 20)) {
			message := make([]byte, n/8)
			_, _ = source.Read(message)
			cut := r.IntN(len(message) + 1)
			q.Add(message[:cut], message[cut:])
			want = append(want, sha256.Sum256(message))
			if r.IntN(20) == 0 {
				want = want[:len(want)-r.IntN(2)]
				q.Truncate(len(want))
			}
		}
		if !slices.Equal(q.Sums(), want) {
			t.Errorf("other digests; with assembly: %v", useAssembly)
		}
	}
}

// treeHash is the definition in RFC 6962 §2.1.
func treeHash(leaves []sha.Digest) sha.Digest {
	if len(leaves) == 1 {
		return leaves[0]
	}
	split := 1 << (bits.Len(uint(len(leaves)-1)) - 1)
	left, right := treeHash(leaves[:split]), treeHash(leaves[split:])
	return sha256.Sum256(slices.Concat([]byte{1}, left[:], right[:]))
}

func TestMerkleRoot(t *testing.T) {
	var q Queue
	var leaves []sha.Digest
	for n := range 140 {
		data := make([]byte, 5*n)
		q.AddLeaf(data)
		leaves = append(leaves, sha256.Sum256(append([]byte{0}, data...)))
		if got, want := q.MerkleRoot(), treeHash(leaves); got != want {
			t.Fatalf("%d leaves have the root %x, want %x", len(leaves), got, want)
		}
	}
}

func BenchmarkQueue(b *testing.B) {
	for _, lengths := range [][]int{{160}, {40, 160}} {
		b.Run(fmt.Sprint(lengths), func(b *testing.B) {
			var q Queue
			message := make([]byte, slices.Max(lengths))
			for b.Loop() {
				q.Add(message[:lengths[q.Len()&(len(lengths)-1)]])
				if q.Len() == 1024 {
					q.Truncate(0)
				}
			}
		})
	}
}

func TestEach(t *testing.T) {
	var list [][]byte
	for n := range 3 * lanes {
		next := 0
		for i, got := range Each(list, func(m *[]byte) []byte { return *m }) {
			if want := sha256.Sum256(list[next]); i != next || got != want {
				t.Fatalf("item %d of %d: got %d and %x, want %x", next, n, i, got, want)
			}
			next++
		}
		if next != n {
			t.Fatalf("got %d of %d items", next, n)
		}
		list = append(list, make([]byte, 30*n))
	}
}

package state

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"testing"

	"juno/db/internal/sethash"
)

// Values grow, shrink, become empty and come back, also under keys that share a fingerprint.
func TestChangesGiveTheHashOfTheState(t *testing.T) {
	keys := [][]byte{[]byte("a"), []byte("b"), bytes.Repeat([]byte("long"), 50)}
	for _, first := range []string{"one key ", "another ", "a third "} {
		key := append([]byte(first), make([]byte, 8)...)
		binary.LittleEndian.PutUint64(key[8:], fingerprint(key))
		if fingerprint(key) != 0 {
			t.Fatalf("key %q does not collide with the others", key)
		}
		keys = append(keys, key)
	}
	var changes Changes
	for seed := range uint64(200) {
		rng := rand.New(rand.NewPCG(seed, 0))
		view, hash := memory{}, &SetHash{}
		for range 60 {
			key := keys[rng.IntN(len(keys))]
			value := bytes.Repeat([]byte{byte(rng.IntN(2))}, rng.IntN(1<<rng.IntN(9)))
			changes.Fold(&Effects{Writes: []Write{{key, view[string(key)], value}}})
			view[string(key)] = value
			if rng.IntN(20) == 0 {
				changes.Flush(hash)
			}
		}
		changes.Flush(hash)
		if want := setHashOf(view); !hash.Equal(want) {
			t.Fatalf("seed %d: state hash %s, of the elements %s", seed, hash.Hash(), want.Hash())
		}
	}
}

// Changes fill up with elements or with bytes, but not with writes to the same element.
func TestChangesAreBounded(t *testing.T) {
	var changes Changes
	fx := &Effects{Writes: []Write{{Key: make([]byte, 4), After: make([]byte, 1<<20)}}}
	for range 20 {
		changes.Fold(fx)
	}
	if changes.Full() || changes.Len() != 1 {
		t.Errorf("one element: full %v, with %d", changes.Full(), changes.Len())
	}
	for size, want := range map[int]int{1: changesElementsMax, 1 << 20: changesBytesMax >> 20} {
		changes, fx.Writes[0].After = Changes{}, make([]byte, size)
		for i := 0; !changes.Full() && i <= want; i++ {
			binary.BigEndian.PutUint32(fx.Writes[0].Key, uint32(i))
			changes.Fold(fx)
		}
		if changes.Len() != want {
			t.Errorf("values of %d bytes: full with %d, want %d", size, changes.Len(), want)
		}
	}
}

func TestElementDigestAllocatesNothing(t *testing.T) {
	for _, size := range []int{10, 1000} {
		value := make([]byte, size)
		if n := testing.AllocsPerRun(10, func() { sethash.Digest(value[:5], value) }); n != 0 {
			t.Errorf("%d bytes: %v allocations", size, n)
		}
	}
}

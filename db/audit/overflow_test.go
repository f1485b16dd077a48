package audit

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"testing"
)

func TestLongValuesLeaveTheHeap(t *testing.T) {
	m, model, dice := NewMemory(0), map[string][]byte{}, rand.New(rand.NewPCG(1, 2))
	m.used = overflowAfterBytes
	for range 2000 {
		key := fmt.Sprint("r", dice.IntN(200))
		value := bytes.Repeat([]byte{byte(252 + dice.IntN(4))}, 1+dice.IntN(1<<dice.IntN(16)))
		if err := m.Put([]byte(key), value); err != nil {
			t.Fatal(err)
		}
		model[key] = value
		if got, err := m.Get([]byte(key)); err != nil || !bytes.Equal(got, value) {
			t.Fatalf("%s: %d bytes, %v; want %d", key, len(got), err, len(value))
		}
	}
	seen := 0
	err := m.Scan([]byte("r"), nil, func(key, value []byte) bool {
		if seen++; !bytes.Equal(value, model[string(key)]) {
			t.Errorf("scan: %s has %d bytes, want %d", key, len(value), len(model[string(key)]))
		}
		return true
	})
	if err != nil || seen != len(model) {
		t.Errorf("scanned %d of %d elements: %v", seen, len(model), err)
	}
	heap := 0
	for _, b := range m.blocks {
		heap += len(b)
	}
	if heap > 200<<10 {
		t.Errorf("%d bytes are in memory", heap)
	}
}

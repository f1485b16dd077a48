package audit

import (
	"bytes"
	"fmt"
	"math/rand"
	"runtime"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestMemoryAgainstMap compares a state in memory, on top of another one, with a map.
func TestMemoryAgainstMap(t *testing.T) {
	testenv.Slow(t)
	for seed := range int64(10) {
		rng := rand.New(rand.NewSource(seed))
		below, m, want := NewMemory(0), NewMemory(0), make(map[string]string)
		if seed%2 == 1 {
			m.below = below
		}
		for range 20_000 {
			key := fmt.Sprintf("%c%d", "abp"[rng.Intn(3)], rng.Intn(3000))
			value := bytes.Repeat([]byte{byte(rng.Intn(256))}, 1+rng.Intn(20))
			if rng.Intn(2000) == 0 { // the membership of a thousand nodes
				value = bytes.Repeat(value, 70_000)
			}
			switch n := rng.Intn(100); {
			case n < 50:
				m.Put([]byte(key), value)
				want[key] = string(value)
			case n < 60 && m.below != nil && want[key] == "":
				below.Put([]byte(key), value)
				want[key] = string(value)
			case n == 99:
				compareScan(t, m, want, key[:1+rng.Intn(2)], rng.Intn(4000))
			default:
				if got, err := m.Get([]byte(key)); err != nil || string(got) != want[key] {
					t.Fatalf("seed %d: %s is %x, %v, want %x", seed, key, got, err, want[key])
				}
			}
		}
		compareScan(t, m, want, "", 1<<20)
	}
}

func compareScan(t *testing.T, m *Memory, want map[string]string, prefix string, most int) {
	t.Helper()
	var keys []string
	for key := range want {
		if strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	keys = keys[:min(len(keys), most)]
	n := 0
	err := m.Scan([]byte(prefix), nil, func(key, value []byte) bool {
		if n == len(keys) {
			return false
		}
		if string(key) != keys[n] || string(value) != want[keys[n]] {
			t.Fatalf("element %d under %q is %q %x, want %q %x", n, prefix, key, value, keys[n],
				want[keys[n]])
		}
		n++
		return true
	})
	if err != nil || n != len(keys) {
		t.Fatalf("%d elements under %q, %v, want %d", n, prefix, err, len(keys))
	}
}

// Each deadline scans the queue of deadlines, which grows like the other elements. Sorting
// allocates what it copies, so allocated bytes measure its work.
func TestScansBetweenPutsAreNotQuadratic(t *testing.T) {
	work := func(holds int) uint64 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		m := NewMemory(0)
		for i := range holds {
			deadline := fmt.Sprintf("q%06d", i*7919%holds)
			m.Put([]byte(deadline), []byte("hold"))
			m.Put(fmt.Appendf(nil, "r%d", i), []byte("reference"))
			compareScan(t, m, map[string]string{deadline: "hold"}, deadline, 1)
		}
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if few, many := work(1000), work(10_000); many > 15*few {
		t.Errorf("%d bytes for 1,000 holds and %d for 10,000, want at most 15 times", few, many)
	}
}

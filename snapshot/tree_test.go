package snapshot

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/test/testenv"
)

// stateBytes returns the state file of so many elements.
func stateBytes(t testing.TB, n int) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "state")
	if _, err := fill(t.Context(), path, pageBytes, elements(n)); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// checkTree reads a file that may be anything, and wants an end, and each key once.
func checkTree(t *testing.T, file []byte) error {
	t.Helper()
	var last []byte
	err := readTree(bytes.NewReader(file), uint64(len(file)), func(e Element) error {
		if last != nil && bytes.Compare(e.Key, last) <= 0 {
			t.Fatalf("element %x after %x", e.Key, last)
		}
		last = bytes.Clone(e.Key)
		return nil
	})
	if err != nil && !errors.Is(err, ErrCorrupt) {
		t.Fatalf("got %v, want %v", err, ErrCorrupt)
	}
	return err
}

// TestHostileTrees reads state files that a lying node has made and signed.
func TestHostileTrees(t *testing.T) {
	testenv.Slow(t)
	rng := rand.New(rand.NewPCG(1, 2))
	refused := 0
	for _, n := range []int{0, 1, 5, 3000} {
		sound := stateBytes(t, n)
		if err := checkTree(t, sound); err != nil {
			t.Fatalf("%d elements: %v", n, err)
		}
		for range 3000 {
			file := bytes.Clone(sound)
			for range 1 + rng.IntN(3) { // numbers of pages and lengths are at their beginnings
				page := rng.IntN(len(file)/pageBytes) * pageBytes
				file[page+rng.IntN(80)] = byte(rng.IntN(4) * rng.IntN(86))
			}
			if checkTree(t, file) != nil {
				refused++
			}
		}
	}
	if refused < 3000 {
		t.Errorf("%d of 12,000 files refused: the changes miss what matters", refused)
	}
}

// TestTreeThatLeadsBack reads trees in which a page leads to itself, or twice to another.
func TestTreeThatLeadsBack(t *testing.T) {
	sound := stateBytes(t, 3000)
	branch := 0
	for at := 0; at < len(sound); at += pageBytes {
		if order.Uint16(sound[at+8:]) == pageBranch {
			branch = at
		}
	}
	first := sound[branch+pageHeadBytes+8:]
	for name, leadsTo := range map[string]uint64{
		"itself": order.Uint64(sound[branch:]), "outside": 1 << 50,
		"the second page twice": order.Uint64(first[pageElementBytes:]),
	} {
		order.PutUint64(first, leadsTo)
		if checkTree(t, sound) == nil {
			t.Errorf("%s: not refused", name)
		}
	}
}

// FuzzTree reads anything as a state file.
func FuzzTree(f *testing.F) {
	f.Add(stateBytes(f, 0))
	f.Add(stateBytes(f, 300))
	f.Fuzz(func(t *testing.T, file []byte) { _ = checkTree(t, file) })
}

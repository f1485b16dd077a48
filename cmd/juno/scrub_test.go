package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// Opening a ledger reads only a part of a large state, so the pass is the first to find the damage.
// The command must wait for the rebuild, although the state reports the damage until then.
func TestScrubAwaitsTheRebuildOfALargeState(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("books")
	s.run("shell", "books", "-c", `
		INSERT INTO transfers (source, target, amount, currency, reference)
		SELECT 'cash', 'shop', 1, 'USD', 'order-' || n FROM generate_series(1, 40000) AS g(n)`)

	files, err := filepath.Glob(s.path("books/state/*.ref"))
	s.must(err)
	newest := files[len(files)-1]
	content, err := os.ReadFile(newest)
	s.must(err)
	content[len(content)/2] ^= 1
	s.must(os.WriteFile(newest, content, 0o600))

	if out := s.run("scrub", "books"); !strings.HasPrefix(out, "books: repaired;") {
		t.Errorf("the first scrub printed %q", out)
	}
	if out := s.run("scrub", "books"); !strings.HasPrefix(out, "books: intact,") {
		t.Errorf("the second scrub printed %q", out)
	}
}

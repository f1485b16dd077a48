package db

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
)

func TestMemTableSize(t *testing.T) {
	const smallHeapBytes = 1 << 30
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, c := range []struct{ limit, left, want int64 }{
		{smallHeapBytes, 0, memTableBytes},
		{smallHeapBytes - 1, 0, smallMemTableBytes},
		{smallHeapBytes - 1, 2 * smallMemTableBytes, smallMemTableBytes},
		{smallHeapBytes - 1, 2 * memTableBytes, memTableBytes},
		{smallHeapBytes - 1, 100, memTableBytes},
	} {
		dir := t.TempDir()
		if name := filepath.Join(dir, "00001"+memTableSuffix); c.left > 0 {
			if err := os.WriteFile(name, nil, 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Truncate(name, c.left); err != nil {
				t.Fatal(err)
			}
		}
		debug.SetMemoryLimit(c.limit)
		if got := memTableFor(dir); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
